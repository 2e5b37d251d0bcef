// What is special about a job that a remote worker holds.
import { pathOf, send } from "../api.js";
import { Action } from "./action.js";
import { html } from "./html.js";

/** @param {string} [worker] of a job or an attempt @returns {string | undefined} its name, if it is a remote one */
export const remoteName = (worker = "") => /^remote\/(.+)$/s.exec(worker)?.[1];

/** @param {string} [worker] of a job @returns {boolean} whether a remote worker has yet to accept the job */
export const isOffer = (worker = "") => worker.startsWith("offer/");

/** Follows the question whether to stop jobs. */
export const stopsLate = "A remote worker hears of it only at its next touch or step, and may finish its job first.";

/**
 * @param {{job: {queue: string, id: string}, worker: string, inRow?: boolean}} props worker is the remote one's name
 * @returns {Drawn}
 */
export function FreeButton({ job: { queue, id }, worker, inRow }) {
	// The job may change hands while the question is open. The name keeps the next worker from losing it.
	const act = async () => {
		await send("POST", pathOf("queues", queue, "jobs", id, "free"), { worker });
		return { text: "Freed the job." };
	};

	const effect = html`Do this only if <b><bdi>${worker}</bdi></b> has vanished. The attempt ends, and another
		worker can take the job. A worker that still lives is not stopped, so the job may run twice. Laravel counts
		the try, so it fails a job that has no try left.`;
	return html`<${Action} verb="Free job" of=${inRow ? id : undefined} style=${inRow ? "small" : ""} act=${act}
		ask=${[`Free job ${id}?`, effect, "Cancel"]} />`;
}
