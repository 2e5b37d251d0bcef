// Which limits of the WebSocket hub have refused or dropped something?
import { count, sentence } from "../format.js";
import { calmly, usePoll } from "../poll.js";
import { html } from "../parts/html.js";
import { Card, When } from "../parts/layout.js";
import { Table } from "../parts/table.js";
import { titleOf } from "./cluster.js";

/** @typedef {Api.HubLimit & {node: Api.NodeView}} Row */

/** @param {Row} row @returns {Drawn} */
function describe({ effect, key, app, subject, node }) {
	const last = [`node ${titleOf(node)}`, `app ${app}`, subject].filter(Boolean).join(" · ");
	return html`<p class="remark">${sentence(effect)} ${key && html`Raise <code>${key}</code>.`}</p>
		<p class="muted"><bdi>${last}</bdi></p>`;
}

/** @type {import("../parts/table.js").Column<Row>[]} */
const columns = [
	{ title: "What happened", cell: describe },
	{ title: "Times", style: "number w6", cell: (row) => count(row.count) },
	{ title: "Last", style: "w7 small", cell: (row) => html`<${When} at=${row.last_at} />` },
];

/** @returns {Drawn} nothing while no limit was reached */
export function HubLimits() {
	/** @type {import("../poll.js").Polled<{nodes: Api.NodeView[]}>} */
	const { data } = usePoll("nodes", calmly);
	const rows = (data?.nodes ?? [])
		.flatMap((node) => (node.report?.hub?.limits ?? []).map((limit) => ({ ...limit, node })))
		.sort((a, b) => Date.parse(b.last_at) - Date.parse(a.last_at));

	return rows.length > 0 && html`<${Card} title="Limits reached" aside="since each node started">
		<${Table} label="Limits reached" columns=${columns} rows=${rows}
			id=${(/** @type {Row} */ row) => `${row.node.id} ${row.name}`} />
	<//>`;
}
