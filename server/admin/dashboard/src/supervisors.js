// The words for supervisors and their processes.
import { now, plural, span, unix } from "./format.js";

/**
 * What becomes of a silent supervisor's jobs. A new leader counts the silence anew.
 * @param {Pick<Api.Supervisor, "heard_at" | "free_jobs_after">} supervisor
 * @returns {string}
 */
export function fateOfJobs({ heard_at: heard, free_jobs_after: after }) {
	if (!after) return "Its jobs wait until they time out, unless you free them.";

	const left = unix(heard) + after - now();
	if (left > 0) return `Its jobs are freed in ${span(Math.ceil(left))} at the earliest.`;
	return `Its jobs are freed after ${span(after)} of silence.`;
}

/** @param {Api.SupervisedCommand} command @returns {string} */
export function sizeOf({ running, processes: least, max_processes: most }) {
	const size = plural(running.length, "process", "processes");
	if (most > least) return `${size}, of ${least} to ${most}`;
	return running.length === least ? size : `${size}, of ${least}`;
}

/** @param {Api.SupervisedCommand} command @returns {string} */
export function crashesOf({ crashes, last_exit: exit }) {
	return `${plural(crashes, "crash", "crashes")}, ${crashes === 1 ? "by" : "the last by"} ${exit}.`;
}

const holds = new Map([
	["memory", "memory is short"],
	["failures", "its processes keep crashing"],
	["budget", "its budget is used up"],
	["processor", "pages need the processors"],
]);

/** @param {string} held @returns {string} */
export const whyHeld = (held) => `Jobs wait, but no process is added: ${holds.get(held) ?? held}.`;

/** @param {Api.SupervisedProcess} process @param {Pick<Api.Supervisor, "silent">} supervisor @returns {string} */
export function stateOf({ stopping, job }, { silent }) {
	if (silent) return "Unknown";
	if (stopping) return "Stopping";
	return job ? "Running" : "Idle";
}

/** @param {Api.Supervisor} supervisor @returns {"Silent" | "Failing" | "Short of memory" | undefined} the worst */
export function troubleOf({ silent, commands }) {
	if (silent) return "Silent";
	if (commands.some(({ failing }) => failing)) return "Failing";
	return commands.some(({ held }) => held === "memory") ? "Short of memory" : undefined;
}
