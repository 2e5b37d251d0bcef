import assert from "node:assert/strict";
import test from "node:test";
import { finished, inGaps, namesOf, waitsForever } from "../src/steps.js";

const at = (seconds) => new Date(seconds * 1000).toISOString();
const step = (kind, name, ended, more) => ({ kind, name, ended_at: ended ? at(ended) : null, ...more });
const names = (steps) => steps.map(({ name }) => name);

test("steps stand where they have ended", () => {
	const steps = [
		step("signal", "awaited", 30, { started_at: at(5) }),
		step("signal", "early", 15),
		step("step", "work", 10),
		step("sleep", "cut off", 0, { started_at: at(20) }),
	];
	assert.deepEqual(inGaps(steps, [-Infinity, 10, 20]).map(names), [[], ["work"], ["early"], ["cut off", "awaited"]]);
});

test("a retry from the start repeats all that has ended, except signals", () => {
	const steps = [
		step("step", "work", 1),
		step("signal", "came", 2),
		step("signal", "timed out", 3, { timed_out: true }),
		step("sleep", "goes on", 0),
	];
	assert.equal(namesOf(finished(steps)), "“work” and “timed out”");
	assert.match(namesOf(Array(1005).fill(steps[0])), /“work” and 1,000 more$/);
});

test("only a wait of ten years has no time-out", () => {
	const job = (kind, years) => ({ awaits: { kind }, pushed_at: at(0), due_at: at(years * 365 * 86_400) });
	assert.deepEqual([job("signal", 10), job("signal", 9), job("sleep", 10)].map(waitsForever), [true, false, false]);
});

test("failed tries and failed children are not finished", () => {
	const steps = [
		step("step", "a\nb: try 1 of job 1-2 failed", 1),
		step("sleep", "a\nb: back-off 1 of job 1-2", 2),
		step("children", "some", 3, { children: { total: 2, completed: 1 } }),
		step("children", "all", 4, { children: { total: 2, completed: 2 } }),
	];
	assert.deepEqual(names(finished(steps)), ["all"]);
});
