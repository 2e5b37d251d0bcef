// What waits in the applications' outboxes, as their sweepers have reported it.
import { count, none, span } from "../format.js";
import { html } from "../parts/html.js";
import { Badge, Card } from "../parts/layout.js";

const troubleNames = /** @type {Record<string, string>} */ ({ piled_up: "Rows pile up", unswept: "Nobody sweeps it" });

/** @param {{list: Api.OutboxList}} props @returns {Drawn} */
export function Outboxes({ list }) {
	if (!list.total) return null;

	const { outboxes, total } = list;
	return html`<${Card} title=${total === 1 ? "Outbox" : "Outboxes"} aside="Jobs that wait in a database">
		<ul class="outboxes">${outboxes.map((outbox) => html`<${Outbox} key=${outbox.name} outbox=${outbox} />`)}</ul>
		${total > outboxes.length && html`<footer>
			<span>${count(outboxes.length)} of ${count(total)}. <code>pogod outbox ls</code> lists all.</span>
		</footer>`}
	<//>`;
}

/** @param {{outbox: Api.Outbox}} props @returns {Drawn} */
function Outbox({ outbox }) {
	const { name, waiting, refused, refusal, oldest_age: oldest, swept_ago: ago, stale, receipts, trouble } = outbox;
	const figures = [
		[stale ? "Were waiting" : "Waiting", ago === null ? none : count(waiting)],
		["Refused", ago === null ? none : count(refused)],
		["Oldest row", oldest === null ? none : span(oldest)],
		["Receipts", count(receipts)],
	];

	return html`<li>
		<div>
			<div class="name">
				<bdi>${name}</bdi>
				${trouble && html`<${Badge} tone="warn">${troubleNames[trouble] ?? trouble}<//>`}
			</div>
			<p class="muted"><${Swept} outbox=${outbox} /></p>
		</div>
		<dl>${figures.map(([label, value]) => html`<div><dt>${label}</dt><dd>${value}</dd></div>`)}</dl>
		${refusal && html`<p class="refusal"><span class="muted">Refused:</span> <bdi>${refusal}</bdi></p>`}
	</li>`;
}

/** @param {{outbox: Api.Outbox}} props @returns {Drawn} */
function Swept({ outbox: { swept_ago: ago, stale, sweeper } }) {
	if (ago === null) return html`<b>Never swept</b>`;
	if (stale) return html`<b>Not swept for ${span(ago)}</b>, last by <bdi>${sweeper}</bdi>`;
	return html`Swept ${span(ago)} ago by <bdi>${sweeper}</bdi>`;
}
