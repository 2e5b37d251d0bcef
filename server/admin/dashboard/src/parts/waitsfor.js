import { to, toJob } from "../address.js";
import { html } from "./html.js";
import { Note } from "./layout.js";
import { causeOf } from "./waits.js";

/** @typedef {Pick<Api.FoundJob, "queue" | "waits_for" | "predecessor">} Waiting */

/** @param {Waiting} job @returns {Drawn} */
const predecessorOf = ({ queue, predecessor: id = "" }) => html`<a href=${toJob({ queue, id })}>${id}</a>`;

/** @param {{job: Waiting}} props @returns {Drawn} what keeps a job that is due from starting */
export function WaitsFor({ job }) {
	if (job.waits_for !== "predecessor") return `Waits for ${causeOf(job.waits_for)}`;
	return html`Waits for the end of job ${predecessorOf(job)}`;
}

/** @param {{job: Waiting}} props @returns {Drawn} nothing unless a job has a paused class or a predecessor */
export function SetAsideNote({ job }) {
	if (job.waits_for === "name_pause") {
		return html`<${Note} tone="warn">
			Its class is paused in <a href=${to("queue", { name: job.queue })}>${job.queue}</a>.
			It keeps its place, and spends no attempt.
		<//>`;
	}

	return job.predecessor && html`<${Note} tone="calm">
		It starts only after job ${predecessorOf(job)}, which had its unique key.
	<//>`;
}
