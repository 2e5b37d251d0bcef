// The words for a job's children, and for what an action does to them.
import { count, plural } from "./format.js";

/** @typedef {Pick<Api.Job, "steps" | "step_count" | "children">} Parent a job in a list has no steps */

/** @param {Api.Family} family @returns {string} as in "412 of 500, 2 failed" */
export function tallyOf({ total, completed, failed, cancelled }) {
	const parts = [`${count(completed)} of ${count(total)}`];
	if (failed) parts.push(`${count(failed)} failed`);
	if (cancelled) parts.push(`${count(cancelled)} cancelled`);
	return parts.join(", ");
}

/** @param {number} n @param {string} kind @returns {string} */
export const childCount = (n, kind) => plural(n, `${kind} child`, `${kind} children`);

/** @param {Api.Step[]} steps @param {keyof Api.Family} state @returns {number} */
const sum = (steps, state) => steps.reduce((n, step) => n + (step.children?.[state] ?? 0), 0);

/** @param {Parent} job @returns {number} how many children its retry is known to run again */
export const retriedWith = ({ steps = [] }) => sum(steps, "failed") + sum(steps, "cancelled");

/** @param {Parent} job @returns {number} how many of its children are known to be open */
const openOf = ({ steps, children }) => (steps ? sum(steps, "open") : (children?.open ?? 0));

/** @param {Parent & Pick<Api.Job, "state">} job @returns {number} how many children its deletion is known to cancel */
export const cancelledWith = (job) => (job.state === "failed" ? 0 : openOf(job));

/** @param {Parent} job @returns {string} */
export function childrenOfRetry(job) {
	if (!job.steps) return "If it has children, only the failed and the cancelled ones run again.";
	if (!retriedWith(job)) return "";

	const again = childCount(retriedWith(job), sum(job.steps, "cancelled") ? "failed or cancelled" : "failed");
	return `It runs ${again} again, and keeps the results of ${childCount(sum(job.steps, "completed"), "completed")}.`;
}

/** @param {Parent & Pick<Api.Job, "parent" | "state">} job @returns {string} */
export function relativesOfDelete(job) {
	const open = openOf(job);
	if (job.state === "failed") return open ? `It leaves ${childCount(open, "unfinished")} to go on.` : "";

	const isUnknown = !job.steps && !job.children && !!job.step_count;
	const sentences = [
		open > 0 && `It cancels ${childCount(open, "unfinished")}, and any unfinished descendants.`,
		!open && retriedWith(job) > 0 && "If it has unfinished descendants, they are cancelled.",
		isUnknown && "If it has unfinished children, they are cancelled.",
		job.parent && "Its parent counts it as cancelled.",
	];
	return sentences.filter(Boolean).join(" ");
}
