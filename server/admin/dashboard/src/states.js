// What a job's state is called.
import { stateNames } from "./format.js";
import { tryOf } from "./steps.js";

/**
 * The name of a job's state. That of a delayed job says why it is delayed.
 * @param {Pick<Api.FoundJob, "state" | "attempts" | "awaits" | "last_attempt"> & {history?: Api.Attempt[]}} job
 * @returns {string}
 */
export function stateOf({ state, attempts, awaits, last_attempt: listed, history }) {
	if (state !== "delayed") return stateNames[state];
	if (awaits && tryOf(awaits)) return "Backing off";
	if (awaits) return awaits.kind === "sleep" ? "Sleeping" : "Waiting";

	const last = listed ?? history?.at(-1);
	if (last?.outcome === "postponed") return "Waiting";
	return last || attempts > 0 ? "Backing off" : "Scheduled";
}
