// What is special about a job that a remote worker holds.
import { pathOf, send } from "../api.js";
import { Action } from "./action.js";
import { html } from "./html.js";

/** @param {string} [worker] of a job or an attempt @returns {string | undefined} its name, if it is a remote one */
export const remoteName = (worker = "") => /^remote\/(.+)$/s.exec(worker)?.[1];

/** @param {string} [worker] of a job @returns {boolean} whether a remote worker has yet to accept the job */
export const isOffer = (worker = "") => worker.startsWith("offer/");

/**
 * The form of the names is that of server/api/supervisorname.go.
 * @param {string} [name] of a remote worker
 * @returns {string | undefined} the name of its supervisor, if it has one
 */
export const supervisorOf = (name = "") => /^(.{0,63}?\/work-[\da-f]{8}(?:-\d+s)?)\/\d+(?::|$)/s.exec(name)?.[1];

const hearsLate = "hears of it only at its next step or call of touch(), and may finish its job first.";

/** Follows the question whether to stop jobs of any workers. */
export const stopsLate = `A remote worker without a supervisor ${hearsLate}`;

/** @param {string} name of a remote worker @returns {string} follows the question whether to stop its job */
export function howItStops(name) {
	if (supervisorOf(name)) return "Its supervisor kills its process, unless the job ends first.";
	return `A remote worker ${hearsLate}`;
}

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

	const ifAlive = supervisorOf(worker)
		? "A worker that still lives is ended only when its supervisor hears of this"
		: "A worker that still lives is not stopped";
	const effect = html`Do this only if <b><bdi>${worker}</bdi></b> has vanished. The attempt ends, and another
		worker can take the job. ${ifAlive}, so the job may run twice. Laravel counts
		the try, so it fails a job that has no try left.`;
	return html`<${Action} verb="Free job" of=${inRow ? id : undefined} style=${inRow ? "small" : ""} act=${act}
		ask=${[`Free job ${id}?`, effect, "Cancel"]} />`;
}
