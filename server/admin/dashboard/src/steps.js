// What follows from the steps, sleeps and signals of a job.
import { count, unix } from "./format.js";

/** In seconds. A wait without a time-out is due after so long. */
const forever = 10 * 365 * 86_400;

/**
 * Whether a job waits without a time-out. Its due_at means nothing to a reader then.
 * @param {Pick<Api.FoundJob, "awaits" | "due_at" | "pushed_at">} job
 * @returns {boolean}
 */
export function waitsForever({ awaits, due_at: due, pushed_at: pushed }) {
	return !!awaits && awaits.kind !== "sleep" && !!due && unix(due) - unix(pushed) >= forever;
}

/**
 * What a retry skips, and a retry from the start does again. A signal is kept by both.
 * @param {Api.Step[]} steps
 * @returns {Api.Step[]}
 */
export function finished(steps) {
	return steps.filter((step) => {
		if (!step.ended_at || tryOf(step)) return false;
		if (step.children) return step.children.completed === step.children.total;
		return step.kind !== "signal" || step.timed_out;
	});
}

/** php/src/Steps/Record.php makes these names. */
const tryNames = new Map([
	["step", /^(.*): try (\d+) of job \d+-\d+ failed$/s],
	["sleep", /^(.*): back-off (\d+) of job \d+-\d+$/s],
]);

/**
 * A step with tries of its own keeps each failure as a step, and the back-off after it as a sleep.
 * @param {Api.Awaited} record
 * @returns {{step: string, number: number} | undefined} the try that has failed, if it is such a record
 */
export function tryOf({ kind, name }) {
	const parts = tryNames.get(kind)?.exec(name);
	return parts ? { step: parts[1], number: Number(parts[2]) } : undefined;
}

/**
 * The first few names, for a sentence.
 * @param {Api.Step[]} steps
 * @returns {string}
 */
export function namesOf(steps) {
	const most = 5;
	const names = steps.slice(0, most).map(({ name }) => `“${name}”`);
	if (steps.length > most) names.push(`${count(steps.length - most)} more`);
	return new Intl.ListFormat("en-GB").format(names);
}

/**
 * A step stands on the time line where it has ended.
 * @param {Api.Step} step
 * @returns {string}
 */
export const timeOf = (step) => step.ended_at ?? step.started_at ?? "";

/**
 * Shares steps out among the gaps of a time line.
 * @param {Api.Step[]} steps
 * @param {number[]} times of the other entries, in unix seconds
 * @returns {Api.Step[][]} the steps before each entry, and then those after the last
 */
export function inGaps(steps, times) {
	/** @type {Api.Step[][]} */
	const gaps = Array.from({ length: times.length + 1 }, () => []);

	for (const step of [...steps].sort((a, b) => unix(timeOf(a)) - unix(timeOf(b)))) {
		// Within one millisecond, a step ends before its attempt does, and a sleep or a wait begins after that.
		const at = unix(timeOf(step));
		const next = times.findIndex((time) => (step.ended_at ? time >= at : time > at));
		gaps[next < 0 ? times.length : next].push(step);
	}
	return gaps;
}
