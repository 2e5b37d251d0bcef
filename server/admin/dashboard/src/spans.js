// From when to when each step of a job went on. A step's record has only its end, so its beginning is worked out.
import { unix } from "./format.js";
import { timeOf, tryOf } from "./steps.js";

/**
 * @typedef {object} Span
 * @property {string} key
 * @property {"step" | "children" | "sleep" | "signal" | "backoff" | "running" | "broken"} kind
 * broken is the end of an attempt that went wrong
 * @property {string} name "" where the node does not know the step
 * @property {number} from unix seconds
 * @property {number} to
 * @property {boolean} [open] it goes on
 * @property {boolean} [unsure] it may have begun later, because its attempt is not kept
 * @property {boolean} [failed]
 * @property {Api.Step} [step]
 * @property {Api.Attempt} [attempt]
 */

/** @typedef {{from: number, to: number}} Interval */

/** @param {Span} span @returns {boolean} whether the job or its children had work to do */
export const isWork = ({ kind }) => kind !== "sleep" && kind !== "signal" && kind !== "backoff";

/** @param {Interval} interval @returns {number} seconds */
export const lengthOf = ({ from, to }) => Math.round((to - from) * 1000) / 1000;

/**
 * @param {Api.Job} job
 * @param {number} now unix seconds
 * @returns {Span[]} in the order of their beginnings; none for a job without steps
 */
export function spansOf(job, now) {
	const { steps = [], trail = [], history } = job;
	const began = Math.min(...steps.map((step) => unix(step.started_at ?? timeOf(step))));
	// A retry from the start has dropped the steps of the attempts before it.
	const attempts = [
		...trail.flatMap((earlier) => earlier.history).filter((a) => unix(a.ended_at) >= began),
		...history,
	];
	if (steps.length === 0 && !attempts.some((a) => a.failed_step)) return [];

	const runs = attempts.map((a) => ({ from: unix(a.started_at), to: unix(a.ended_at) }));
	const runsSince = job.state === "reserved" && job.reserved_at ? unix(job.reserved_at) : undefined;
	if (runsSince) runs.push({ from: runsSince, to: Infinity });

	const pushes = [...trail, job].map(({ pushed_at: at }) => unix(at));
	const spans = ofSteps(steps, runs, pushes, job.ended_at ? unix(job.ended_at) : now);
	/** @param {number} from @param {number} to @returns {Interval} the part of an attempt after its last step */
	const rest = (from, to) => ({
		from: Math.max(from, ...spans.filter((span) => isWork(span) && span.to <= to).map((span) => span.to)),
		to,
	});

	/** @type {Span[]} */
	const unfinished = attempts.filter(wentWrong).map((attempt) => ({
		...rest(unix(attempt.started_at), unix(attempt.ended_at)),
		key: `broken ${attempt.attempt} ${attempt.ended_at}`,
		kind: "broken",
		name: attempt.failed_step ?? "",
		failed: true,
		attempt,
	}));
	if (runsSince) {
		const { from } = rest(runsSince, Infinity);
		unfinished.push({ key: "running", kind: "running", name: "", from, to: Math.max(from, now), open: true });
	}

	return [...spans.map((span) => ({ ...span, open: span.open && !job.ended_at })), ...unfinished]
		.map((span) => ({ ...span, to: Math.max(span.from, span.to) })) // the clock may have been set back
		.sort((a, b) => a.from - b.from);
}

/** @param {Api.Attempt} attempt @returns {boolean} */
function wentWrong({ outcome, failed_step: step, reason }) {
	return outcome === "released" ? !!(step || reason) : outcome !== "acked" && outcome !== "postponed";
}

/**
 * @param {Api.Step[]} steps
 * @param {Interval[]} runs the attempts that are kept
 * @param {number[]} pushes when the job and its retries were pushed
 * @param {number} end of what has not ended
 * @returns {Span[]}
 */
function ofSteps(steps, runs, pushes, end) {
	/** @type {Span[]} */
	const spans = [];
	/** @type {Span | undefined} */
	let before;

	for (const step of [...steps].sort((a, b) => unix(timeOf(a)) - unix(timeOf(b)))) {
		const tried = tryOf(step);
		const kind = /** @type {Span["kind"]} */ (tried && step.kind === "sleep" ? "backoff" : step.kind);
		const at = unix(step.started_at ?? timeOf(step));
		const to = step.ended_at ? unix(step.ended_at) : Math.max(end, at);
		const failed = kind === "step" ? !!tried : !!(step.children?.failed || step.children?.cancelled);

		const span = {
			...(kind === "step" ? beginningOf(step, before, runs, pushes) : { from: at }),
			...{ key: `${step.kind} ${step.name}`, kind, name: tried?.step ?? step.name },
			...{ to, open: !step.ended_at, failed, step },
		};
		spans.push(span);
		// A signal may come while a step runs.
		if (kind !== "signal" || step.started_at) before = span;
	}
	return spans;
}

/**
 * A step begins where the one before it has ended, or with its attempt.
 * @param {Api.Step} step
 * @param {Span | undefined} before
 * @param {Interval[]} runs
 * @param {number[]} pushes
 * @returns {{from: number, unsure: boolean}}
 */
function beginningOf(step, before, runs, pushes) {
	const ended = unix(timeOf(step));
	const previous = before && before.to <= ended ? before.to : -Infinity;
	const run = runs.find(({ from, to }) => from <= ended && ended <= to);
	if (run) return { from: Math.max(run.from, previous), unsure: false };

	const known = [previous, ...pushes, ...runs.map(({ to }) => to)].filter((time) => time <= ended);
	const from = Math.max(...known);
	if (from === -Infinity) return { from: ended, unsure: true };

	const followsWork = from === previous && before?.kind === "step" && before.step?.attempt === step.attempt;
	return { from, unsure: !followsWork };
}

/** @param {Span[]} spans @returns {Span[]} those of work, the longest first */
export const longestFirst = (spans) => spans.filter(isWork).sort((a, b) => lengthOf(b) - lengthOf(a));

/** So many spans are all shown. */
const mostUnfolded = 16;

/**
 * Of many spans, the first, the last, the longest and the latest failures stand alone. The others are joined.
 * @param {Span[]} spans
 * @returns {Span[][]}
 */
export function inFolds(spans) {
	if (spans.length <= mostUnfolded) return spans.map((span) => [span]);

	const failures = spans.filter(({ failed }) => failed).slice(-3);
	const alone = new Set([spans[0], ...spans.slice(-3), ...longestFirst(spans).slice(0, 3), ...failures]);

	/** @type {Span[][]} */
	const folds = [];
	for (const [i, span] of spans.entries()) {
		if (alone.has(span) || alone.has(spans[i - 1])) folds.push([span]);
		else folds[folds.length - 1].push(span);
	}
	return folds;
}
