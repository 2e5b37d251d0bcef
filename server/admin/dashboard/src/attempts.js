// The words for a job's attempts.
import { unix } from "./format.js";
import { countsOwnTries, mostAttempts } from "./payload.js";
import { finished } from "./steps.js";

/** @typedef {Pick<Api.Job, "payload" | "attempts" | "max_attempts" | "uncounted_attempts">} Counted */

/**
 * How many attempts a job has spent of its limit, and how many more did not count. Laravel counts them all.
 * @param {Counted} job
 * @returns {{spent: number, most: number, uncounted: number}} most is 0 if no limit is known
 */
function tally(job) {
	const most = mostAttempts(job);
	const uncounted = most && !countsOwnTries(job.payload) ? (job.uncounted_attempts ?? 0) : 0;
	return { spent: job.attempts - uncounted, most, uncounted };
}

/** @param {Counted} job @returns {string} */
export function attemptsOf(job) {
	const { spent, most, uncounted } = tally(job);
	if (!most) return `${spent}`;
	if (!uncounted) return `${spent} of ${most}`;
	return `${spent} of ${most}, and ${uncounted} that ${uncounted === 1 ? "does" : "do"} not count`;
}

/** @param {Counted} job @returns {string} short enough for a column */
export function attemptsInBrief(job) {
	const { spent, most, uncounted } = tally(job);
	if (!most) return `${spent}`;
	return uncounted ? `${spent}/${most} +${uncounted}` : `${spent}/${most}`;
}

/**
 * The seconds between a job's attempts. After its last try, a job of Laravel has a wait of 0, and is then only failed.
 * @param {Pick<Api.Job, "payload" | "backoff" | "max_attempts">} job
 * @returns {number[]}
 */
export function backoffOf({ payload, backoff, max_attempts: most }) {
	const waits = backoff ?? [];
	const hasOnePerTry = countsOwnTries(payload) && waits.length + 1 === most;
	return hasOnePerTry && waits.at(-1) === 0 ? waits.slice(0, -1) : waits;
}

/**
 * The title of what has spent no attempt. It has no number, because the next attempt would have the same.
 * @param {Api.Attempt} postponed
 * @param {Api.Step[]} steps
 * @returns {string}
 */
export function howPostponed({ ended_at: ended }, steps) {
	const begun = steps.find((step) => step.started_at === ended);
	if (!begun) return "Postponed";
	return begun.kind === "sleep" ? "Went to sleep" : "Began to wait";
}

/**
 * The last step that a job had finished when an attempt ended.
 * @param {Api.Attempt} attempt
 * @param {Api.Step[]} steps in the order in which they were kept
 * @returns {Api.Step | undefined}
 */
export function lastFinished({ ended_at: ended }, steps) {
	const work = finished(steps).filter((step) => step.kind === "step" || step.kind === "children");
	return work.findLast((step) => !!step.ended_at && unix(step.ended_at) <= unix(ended));
}
