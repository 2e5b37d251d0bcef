// Laravel's batches. The application answers for them, not the node.
import { here, to } from "../address.js";
import { mayOperate, pathOf, send, session, withQuery } from "../api.js";
import { count } from "../format.js";
import { calmly, usePoll } from "../poll.js";
import { Action } from "../parts/action.js";
import { html } from "../parts/html.js";
import { Badge, Card, CountLink, Empty, Heading, Match, Missing, When } from "../parts/layout.js";
import { Table } from "../parts/table.js";

/** @param {Api.Batch} batch @returns {[string, import("../parts/layout.js").Tone]} */
function standing({ cancelled_at, finished_at, pending, failed }) {
	if (cancelled_at) return ["Cancelled", "warn"];
	if (failed > 0 && pending <= failed) return ["Failed", "bad"];
	return finished_at ? ["Finished", "good"] : ["Running", "accent"];
}

/** @param {{batch: Api.Batch}} props @returns {Drawn} */
function Cancel({ batch: { id, name, cancelled_at, finished_at } }) {
	const act = async () => {
		await send("POST", pathOf("batches", id, "cancel"));
		return { text: "Cancelled the batch." };
	};
	const ask = [`Cancel the batch ${name || id}?`, "Its jobs still start, and can see that it is cancelled."];

	return !cancelled_at && !finished_at && html`
		<${Action} verb="Cancel" of="the batch ${name || id}" style="small" act=${act} ask=${ask} />
	`;
}

/** @param {ViewProps} props @returns {Drawn} */
export function Batches({ params }) {
	/** @type {import("../poll.js").Polled<{batches: Api.Batch[], next_cursor: string | null}>} */
	const polled = usePoll(
		session.batches ? withQuery("batches", { match: params.match, cursor: params.from }) : "",
		calmly,
	);
	const { batches, next_cursor: next } = polled.data ?? {};

	/** @type {(import("../parts/table.js").Column<Api.Batch> | false)[]} */
	const columns = [
		{
			title: "Batch",
			cell: (b) => html`<div class="with-badge">
				<a class="row" href=${to("jobs", { tag: b.tag })}>${b.name || b.id}</a>
				<${Badge} tone=${standing(b)[1]}>${standing(b)[0]}<//>
			</div>`,
		},
		{
			title: "Progress",
			style: "w11 medium",
			cell: (b) => html`<progress aria-label="Progress" max="100" value=${b.progress}></progress>`,
		},
		{ title: "Completed", style: "number w8", cell: (b) => `${count(b.total - b.pending)} of ${count(b.total)}` },
		{
			title: "Failed",
			style: "number w5",
			cell: (b) => html`<${CountLink} n=${b.failed} tone="bad" label="failed"
				href=${to("jobs", { state: "failed", tag: b.tag })} />`,
		},
		{ title: "Created", style: "number w8 small muted", cell: (b) => html`<${When} at=${b.created_at} />` },
		mayOperate() && { title: "Actions", style: "buttons w7 small", cell: (b) => html`<${Cancel} batch=${b} />` },
	];

	if (!session.batches) {
		return html`<${Heading} title="Batches" />
			<${Card}>
				<${Empty} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;
	}

	const noBatches = params.match ? "No batch has such a name" : "No batches yet";
	return html`<${Heading} title="Batches"><${Match} label="Find a batch" value=${params.match} /><//>
		<${Card}>
			${!batches && html`<${Missing} of=${polled} />`}
			${batches?.length === 0 && html`<${Empty} title=${noBatches}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!batches?.length && html`
				<${Table} label="Batches" columns=${columns} rows=${batches}
					id=${(/** @type {Api.Batch} */ b) => b.id} />
			`}
			${(next || params.from) && html`<footer>
				<span></span>
				<div class="actions">
					${params.from && html`<a class="button" href=${here({ from: "" })}>Newest</a>`}
					${next && html`<a class="button" href=${here({ from: next })}>Older</a>`}
				</div>
			</footer>`}
		<//>`;
}
