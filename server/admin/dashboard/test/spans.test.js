import assert from "node:assert/strict";
import test from "node:test";
import { inFolds, lengthOf, longestFirst, spansOf } from "../src/spans.js";

const at = (seconds) => (seconds === undefined ? null : new Date(seconds * 1000).toISOString());
const step = (name, ended) => ({ kind: "step", name, attempt: 1, started_at: null, ended_at: at(ended) });
const wait = (kind, name, started, ended) => ({ kind, name, attempt: 1, started_at: at(started), ended_at: at(ended) });
const attempt = (outcome, from, to, more) => ({ attempt: 1, outcome, started_at: at(from), ended_at: at(to), ...more });
const job = (steps, history, more) => ({ pushed_at: at(1), steps, history, ...more });

const said = ({ name, kind, from, to, unsure, open }) =>
	`${name || kind} ${unsure ? "?" : ""}${from}-${to}${open ? "…" : ""}`;
const drawn = (of) => spansOf(of, 100).map(said);

test("a step begins with its attempt, or where the one before it has ended", () => {
	const steps = [step("a", 12), wait("signal", "early", undefined, 13), step("b", 15), step("c", 53)];
	const history = [attempt("error", 10, 17, { failed_step: "c" }), attempt("acked", 50, 54)];
	assert.deepEqual(drawn(job(steps, history)), ["a 10-12", "b 12-15", "early 13-13", "c 15-17", "c 50-53"]);
});

test("the first step of an attempt that is not kept may have begun later", () => {
	const steps = [step("a", 12), step("b", 15), wait("sleep", "nap", 15, 30), step("c", 33), wait("signal", "go", 33)];
	const spans = ["a ?1-12", "b 12-15", "nap 15-30", "c 31-33", "go 33-100…"];
	assert.deepEqual(drawn(job(steps, [attempt("postponed", 31, 33)])), spans);
});

test("what runs now, and what a crash has ended, has no name", () => {
	const running = job([step("a", 12)], [attempt("crashed", 10, 20)], { state: "reserved", reserved_at: at(30) });
	assert.deepEqual(drawn(running), ["a 10-12", "broken 12-20", "running 30-100…"]);
	assert.deepEqual(drawn({ ...running, steps: [] }), []);
});

test("a wait ends with its job", () => {
	assert.deepEqual(drawn(job([wait("signal", "go", 5)], [], { ended_at: at(9) })), ["go 5-9"]);
});

test("a retry from the start leaves the earlier attempts out", () => {
	const trail = [{ pushed_at: at(1), history: [attempt("error", 2, 3, { failed_step: "b" })] }];
	assert.deepEqual(drawn(job([step("a", 12)], [attempt("acked", 10, 13)], { trail })), ["a 10-12"]);
});

test("a failed try and its back-off have the name of their step, and a sleep is never the longest", () => {
	const steps = [step("pay: try 1 of job 1-2 failed", 12), wait("sleep", "pay: back-off 1 of job 1-2", 12, 90)];
	const spans = spansOf(job(steps, [attempt("postponed", 10, 12)]), 100);
	assert.deepEqual(
		spans.map(({ kind, name, failed }) => [kind, name, failed]),
		[
			["step", "pay", true],
			["backoff", "pay", false],
		],
	);
	assert.deepEqual(longestFirst(spans).map(lengthOf), [2]);
});

test("of 1,000 steps, the longest and the failed are not folded", () => {
	const spans = Array.from({ length: 1000 }, (_, i) => ({
		kind: "step",
		from: i,
		to: i + (i === 617 ? 1 : 0.1),
		failed: i === 40,
	}));
	const folds = inFolds(spans);
	assert.deepEqual(folds.flat(), spans);
	assert.ok(folds.length <= 16);
	assert.ok([40, 617].every((i) => folds.some((fold) => fold.length === 1 && fold[0] === spans[i])));
});

test("nothing ends before it begins, although the clock was set back", () => {
	const steps = [step("a", 12), wait("children", "parts", 40, 35), wait("sleep", "nap", 60, 50)];
	const history = [attempt("postponed", 10, 12), attempt("crashed", 80, 70)];
	assert.deepEqual(drawn(job(steps, history)), ["a 10-12", "parts 40-40", "nap 60-60", "broken 80-80"]);
});
