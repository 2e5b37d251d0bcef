// The words for a job's attempts.
import { unix } from "./format.js";
import { countsOwnTries, mostAttempts } from "./payload.js";
import { finished } from "./steps.js";
import { partException } from "./trace.js";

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

/** @type {Map<string, [string, import("./parts/layout.js").Tone]>} */
const endings = new Map([
	["acked", ["succeeded", "good"]],
	["failed", ["failed", "bad"]],
	["error", ["threw an error", "bad"]],
	["timed_out", ["timed out", "bad"]],
	["crashed", ["crashed its process", "bad"]],
	["released", ["was released", "warn"]],
	["unsettled", ["ended without completing the job", "warn"]],
	["interrupted", ["was interrupted", "warn"]],
	["stopped", ["was stopped", "warn"]],
]);

/** @param {Api.Attempt} attempt @returns {[string, import("./parts/layout.js").Tone]} what follows "Attempt 2" */
export const endingOf = ({ outcome }) => endings.get(outcome) ?? [outcome, "calm"];

/**
 * A job has more of its last attempt's texts than its history has.
 * @param {Pick<Api.Job, "history" | "reason" | "output">} job
 * @returns {Api.Attempt[]}
 */
export function attemptsInFull({ history, reason, output }) {
	const last = history.at(-1);
	if (!last) return [];

	const isSame = !!last.reason && reason.startsWith(last.reason.slice(0, 200));
	return history.with(-1, { ...last, reason: isSame ? reason : last.reason, output: output || last.output });
}

/**
 * How many attempts are missing before one that is kept. A postponed one has the number of the next.
 * @param {Pick<Api.Attempt, "attempt" | "outcome">[]} history
 * @param {number} i its place, or the length of the history for those after the last
 * @param {number} [spent] all attempts of the job
 * @returns {number}
 */
export function missingBefore(history, i, spent = 0) {
	const before = history[i - 1];
	const known = before ? before.attempt - Number(before.outcome === "postponed") : 0;
	return Math.max(0, (history[i] ? history[i].attempt - 1 : spent) - known);
}

/** @param {string} reason @returns {boolean} */
const hasTrace = (reason) => reason.includes("\nStack trace:");

/**
 * Takes an attempt's stack trace from its output. The reason of an uncaught exception is one line, and a release by
 * Laravel's package of 0.7 has none.
 * @param {Api.Attempt} attempt
 * @returns {Api.Attempt & {kept: string}} kept is the reason as it was
 */
export function explained(attempt) {
	const { outcome, reason } = attempt;
	const { output, exception } = partException(attempt.output);
	const place = / in (?!.* in ).*:\d+$/.exec(reason)?.[0];

	// The job may have logged an exception that it has caught.
	const isCause = reason ? !!place && exception.includes(`${place}\nStack trace:`) : outcome === "released";
	const texts = exception && isCause && !hasTrace(reason) ? { reason: exception, output } : { reason };
	const hasThrown = outcome === "released" && hasTrace(texts.reason);
	return { ...attempt, ...texts, outcome: hasThrown ? "error" : outcome, kept: reason };
}

/**
 * Why a job is delayed that neither sleeps nor waits.
 * @param {Pick<Api.Job, "history">} job
 * @returns {string} what stands before its time
 */
export function delayOf({ history }) {
	const last = history.at(-1);
	if (!last) return "Scheduled for";
	return last.outcome === "postponed" ? "Postponed until" : `Backs off after attempt ${last.attempt}, until`;
}
