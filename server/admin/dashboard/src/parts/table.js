import { useRef } from "preact/hooks";
import { here } from "../address.js";
import { count } from "../format.js";
import { inUse, rowsUpToHand } from "./hand.js";
import { html } from "./html.js";

/**
 * Columns have fixed widths, so that nothing moves when a number changes.
 * @template Row
 * @typedef {object} Column
 * @property {Drawn} title
 * @property {(row: Row) => Drawn} cell
 * @property {string} [style] classes: "number" and a width; "medium", "large" and "huge" hide it in less room
 * @property {string} [order] the value of the parameter order that sorts by it
 */

/**
 * While it is in use, its rows keep their order. One that has gone stays without its buttons, if its going would move
 * the row under the hand.
 * @template Row
 * @param {object} props
 * @param {string} props.label
 * @param {(Column<Row> | false)[]} props.columns
 * @param {Row[]} props.rows
 * @param {(row: Row) => string} props.id
 * @param {string} [props.order]
 * @returns {Drawn}
 */
export function Table({ label, columns, rows, id, order }) {
	const shown = columns.filter((column) => column !== false);
	const body = useRef(/** @type {Element | null} */ (null));
	const drawn = useRef(/** @type {[string, Row][]} */ ([]));

	const entries = rows.map((row) => /** @type {[string, Row]} */ ([id(row), row]));
	const present = new Map(entries);
	const gone = drawn.current.slice(0, rowsUpToHand(body.current)).filter(([key]) => !present.has(key));
	const places = new Map(drawn.current.map(([key], i) => [key, i]));
	/** @param {[string, Row]} entry @returns {number} */
	const place = ([key]) => places.get(key) ?? places.size;
	const ordered = inUse(body.current) ? [...entries, ...gone].sort((a, b) => place(a) - place(b)) : entries;
	drawn.current = ordered;

	const headings = shown.map((c) => html`
		<th scope="col" class=${c.style} aria-sort=${c.order && c.order === order ? "descending" : undefined}>
			${c.order ? html`<a href=${here({ order: c.order })}>${c.title}</a>` : html`<span>${c.title}</span>`}
		</th>
	`);

	return html`<table aria-label=${label}>
		<thead>
			<tr>${headings}</tr>
		</thead>
		<tbody ref=${body}>
			${ordered.map(([key, row]) => html`<tr key=${key} class=${present.has(key) ? undefined : "left"}>
				${shown.map((c) => html`<td class=${c.style}>${c.cell(row)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`;
}

/** Rows of one page. */
export const pageSize = 50;

/**
 * The first row of the page that an address asks for.
 * @param {Record<string, string>} params
 * @returns {number}
 */
export function firstRow(params) {
	return /^\d{1,9}$/.test(params.from ?? "") ? Number(params.from) : 0;
}

/**
 * @param {{from: number, total: number, param?: string, size?: number}} props param holds the first row
 * @returns {Drawn}
 */
export function Pages({ from, total, param = "from", size = pageSize }) {
	if (total <= size && from === 0) return null;

	const end = Math.min(from + size, total);
	return html`<footer>
		<span>${count(Math.min(from + 1, end))} to ${count(end)} of ${count(total)}</span>
		<div class="actions">
			${from > 0 && html`
				<a class="button" href=${here({ [param]: Math.max(from - size, 0) || "" })}>Previous</a>
			`}
			${end < total && html`<a class="button" href=${here({ [param]: end })}>Next</a>`}
		</div>
	</footer>`;
}
