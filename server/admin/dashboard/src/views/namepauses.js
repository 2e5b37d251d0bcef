// The pauses of job classes. Each holds in one queue.
import { useRef } from "preact/hooks";
import { to } from "../address.js";
import { mayOperate, pathOf, send, withQuery } from "../api.js";
import { count, span } from "../format.js";
import { seldom, usePoll } from "../poll.js";
import { Action } from "../parts/action.js";
import { Field, FormButton, HowLong } from "../parts/form.js";
import { html } from "../parts/html.js";
import { Card, CountLink, Name, When } from "../parts/layout.js";
import { Table } from "../parts/table.js";

/** @param {Api.Queue} queue @returns {Api.NamePause[]} */
export const pausesOf = ({ queue, paused_names: all }) => all.map((pause) => ({ ...pause, queue }));

/**
 * The pauses of all queues, as far as the overview has them.
 * @param {{overview: Api.Overview, name?: string}} props name: only those of this class
 * @returns {Drawn}
 */
export function AllNamePauses({ overview: { queues }, name }) {
	const pauses = queues.paused_names.filter((pause) => !name || pause.name === name);
	return html`<${NamePauses} pauses=${pauses} more=${queues.paused_names_total - queues.paused_names.length} />`;
}

/**
 * Draws nothing without a pause.
 * @param {{pauses: Api.NamePause[], more?: number}} props more: how many are left out
 * @returns {Drawn}
 */
export function NamePauses({ pauses, more = 0 }) {
	if (pauses.length + more === 0) return null;

	/** @type {(import("../parts/table.js").Column<Api.NamePause> | false)[]} */
	const columns = [
		{
			title: "Job class",
			cell: ({ name, queue, until }) => html`<div class="with-badge">
					<a class="row" href=${to("name", { name })} title=${name}><${Name} name=${name} /></a>
				</div>
				<p class="remark muted">
					in <a href=${to("queue", { name: queue })}>${queue}</a>,${" "}
					${until ? html`resumes <${When} at=${until} />` : "until it is resumed"}
				</p>`,
		},
		{
			title: "Waiting",
			style: "number w6",
			cell: ({ name, queue, jobs }) => html`<${CountLink} n=${jobs} label="paused in ${queue}"
				href=${to("jobs", { queue, name, state: "delayed" })} />`,
		},
		mayOperate() && { title: "Actions", style: "buttons w7", cell: (pause) => html`<${Resume} ...${pause} />` },
	];

	const rest = more > 0 && html`<a href=${to("queues")}>${count(more)} more, with their queues</a>`;
	return html`<${Card} title="Paused classes" aside=${rest}>
		<${Table} label="Paused classes" columns=${columns} rows=${pauses}
			id=${(/** @type {Api.NamePause} */ pause) => JSON.stringify([pause.queue, pause.name])} />
	<//>`;
}

/** @param {Api.NamePause} props @returns {Drawn} */
function Resume({ name, queue }) {
	const act = async () => {
		await send("POST", pathOf("queues", queue, "resume"), { name });
		return { text: `Resumed ${name} in ${queue}.` };
	};
	return html`<${Action} verb="Resume" of="${name} in ${queue}" act=${act} style="small" />`;
}

/** @param {{name: string, style?: string}} props @returns {Drawn} */
export function PauseNameButton({ name, style }) {
	/** @param {Record<string, string>} values @returns {Promise<string>} */
	const act = async ({ queue, for: lasts }) => {
		const seconds = Number(lasts);
		await send("POST", pathOf("queues", queue, "pause"), { name, for: seconds });
		return `Paused ${name} in ${queue}${seconds ? ` for ${span(seconds)}` : ""}.`;
	};

	return html`<${FormButton} label="Pause…" of=${name} style=${style} verb="Pause" act=${act}
			title=${html`Pause <bdi>${name}</bdi>`}>
		<p>What runs now will finish. Its other jobs in this queue wait, and spend no attempt. Other classes go on.</p>
		<${QueueField} name=${name} />
		<${HowLong} endless />
	<//>`;
}

/**
 * The field "queue". It begins with that of the newest job of a class.
 * @param {{name: string}} props
 * @returns {Drawn}
 */
function QueueField({ name }) {
	const likely = useRef("");
	/** @type {import("../poll.js").Polled<Api.FoundJobs>} */
	const found = usePoll(likely.current ? "" : withQuery("jobs", { name, order: "newest", limit: 1 }), seldom);
	likely.current ||= found.data?.jobs[0]?.queue ?? "";

	/** @type {import("../poll.js").Polled<Api.QueueList>} */
	const offered = usePoll("queues?order=load&limit=100", seldom);

	return html`<${Field} label="Queue">
			<input name="queue" list="fullest" required autocomplete="off" defaultValue=${likely.current} />
		<//>
		<datalist id="fullest">${offered.data?.queues.map((q) => html`<option value=${q.queue}></option>`)}</datalist>`;
}
