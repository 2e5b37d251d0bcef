// What the jobs are that a dialog is about to change.
import { count, headline } from "../format.js";
import { html } from "../parts/html.js";

/** @typedef {Record<(typeof kinds)[number], Map<string, number>>} Contents jobs by each text */

const kinds = /** @type {const} */ (["reasons", "messages", "names", "queues"]);
const mostKept = 1000;
const mostShown = 5;

/** @returns {Contents} */
export const noContents = () => ({ reasons: new Map(), messages: new Map(), names: new Map(), queues: new Map() });

/**
 * Adds what one request of a count has found.
 * @param {Contents} all
 * @param {Api.JobContents} some
 * @returns {void}
 */
export function addContents(all, some) {
	for (const kind of kinds) {
		const shares = all[kind];
		for (const { text, count: n } of some[kind]) {
			if (shares.has(text) || shares.size < mostKept) shares.set(text, (shares.get(text) ?? 0) + n);
		}
	}
}

/**
 * What the reasons of one group share. Unlike the label in a list, it holds for just the jobs that were counted.
 * @param {Contents} contents
 * @returns {string} "": none was counted
 */
export function sharedReason({ messages, reasons }) {
	const [text = ""] = (messages.size === 1 ? messages : reasons).keys();
	return headline(text);
}

/**
 * @param {{contents: Contents, total: number, ofGroup: boolean}} props
 * ofGroup: the jobs have one reason, so their messages say more
 * @returns {Drawn}
 */
export function Contained({ contents, total, ofGroup }) {
	/** @param {string} text @returns {string} */
	const reason = (text) => headline(text) || "No reason was given";
	const [title, shares] = ofGroup ? ["Messages", contents.messages] : ["Reasons", contents.reasons];

	return html`<div class="contents" tabindex="0" role="group" aria-label="What these jobs are">
		<${Shares} title="Queues" shares=${contents.queues} total=${total} show=${String} />
		<${Shares} title="Job classes" shares=${contents.names} total=${total}
			show=${(/** @type {string} */ name) => name || "No class"} />
		<${Shares} title=${title} shares=${shares} total=${total} show=${reason} />
	</div>`;
}

/**
 * @param {{title: string, shares: Map<string, number>, total: number, show: (text: string) => string}} props
 * @returns {Drawn}
 */
function Shares({ title, shares, total, show }) {
	if (shares.size === 0) return null;

	const largest = [...shares].sort((a, b) => b[1] - a[1]).slice(0, mostShown);
	const rest = largest.reduce((left, [, n]) => left - n, total);
	return html`<h3>${title}</h3>
		<ul>
			${largest.map(([text, n]) => html`<li><b>${count(n)}</b> <bdi>${show(text)}</bdi></li>`)}
			${rest > 0 && html`<li class="muted"><b>${count(rest)}</b> <span>more</span></li>`}
		</ul>`;
}
