// What a job's state is called.
import { stateNames } from "./format.js";
import { tryOf } from "./steps.js";

/**
 * Whether a job is delayed without a due time: it waits for a paused class, or for its predecessor.
 * @param {Pick<Api.FoundJob, "state" | "waits_for">} job
 * @returns {boolean}
 */
export const isSetAside = ({ state, waits_for: wait }) => state === "delayed" && !!wait;

/**
 * The name of a job's state. That of a delayed job says why it is delayed.
 * @param {Pick<Api.FoundJob, "state" | "attempts" | "awaits" | "last_attempt" | "waits_for">
 *     & {history?: Api.Attempt[]}} job
 * @returns {string}
 */
export function stateOf({ state, attempts, awaits, last_attempt: listed, history, waits_for: wait }) {
	if (state !== "delayed") return stateNames[state];
	if (wait) return wait === "name_pause" ? "Paused" : "Waiting";
	if (awaits && tryOf(awaits)) return "Backing off";
	if (awaits) return awaits.kind === "sleep" ? "Sleeping" : "Waiting";

	const last = listed ?? history?.at(-1);
	if (last?.outcome === "postponed") return "Waiting";
	return last || attempts > 0 ? "Backing off" : "Scheduled";
}
