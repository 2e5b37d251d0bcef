import assert from "node:assert/strict";
import test from "node:test";
import { attemptsInBrief, attemptsOf, backoffOf, howPostponed, lastFinished, missingBefore } from "../src/attempts.js";

const at = (seconds) => new Date(seconds * 1000).toISOString();

test("attempts are missing after the first error, and a postponed one is none", () => {
	const history = [
		[3, "error"],
		[20, "postponed"],
		[20, "error"],
		[21, "failed"],
	].map(([attempt, outcome]) => ({ attempt, outcome }));
	assert.deepEqual(
		[0, 1, 2, 3, 4].map((i) => missingBefore(history, i, 21)),
		[2, 16, 0, 0, 0],
	);
	assert.equal(missingBefore(history.slice(0, 1), 1, 21), 18);
	assert.equal(missingBefore([], 0, 21), 21);
});

test("crashes stand beside the attempts that count against the limit", () => {
	const job = { payload: "{}", attempts: 3, max_attempts: 2, uncounted_attempts: 2 };
	assert.equal(attemptsOf(job), "1 of 2, and 2 that do not count");
	assert.equal(attemptsInBrief(job), "1/2 +2");
	assert.equal(attemptsOf({ ...job, uncounted_attempts: 1 }), "2 of 2, and 1 that does not count");
	assert.equal(attemptsOf({ ...job, max_attempts: undefined }), "3");
	assert.equal(attemptsOf({ payload: "{}", attempts: 1, max_attempts: 5 }), "1 of 5");
});

test("Laravel counts a crash as a try", () => {
	const payload = '{"uuid":"1","maxTries":5,"data":{}}';
	assert.equal(attemptsOf({ payload, attempts: 3, max_attempts: 6, uncounted_attempts: 2 }), "3 of 5");
});

test("no wait follows Laravel's last try", () => {
	const laravel = (tries) => `{"uuid":"1","maxTries":${tries},"data":{}}`;
	assert.deepEqual(backoffOf({ payload: laravel(3), max_attempts: 4, backoff: [1, 1, 0] }), [1, 1]);
	assert.deepEqual(backoffOf({ payload: laravel(0), max_attempts: 0, backoff: [5, 0] }), [5, 0]);
	assert.deepEqual(backoffOf({ payload: "{}", backoff: [1, 0] }), [1, 0]);
	assert.deepEqual(backoffOf({ payload: "{}" }), []);
});

test("what spends no attempt has no number", () => {
	const steps = [
		{ kind: "signal", started_at: at(1) },
		{ kind: "sleep", started_at: at(2) },
	];
	const titles = [1, 2, 3].map((ended) => howPostponed({ attempt: 2, ended_at: at(ended) }, steps));
	assert.deepEqual(titles, ["Began to wait", "Went to sleep", "Postponed"]);
});

test("the last finished step is none of a later attempt", () => {
	const steps = [
		{ kind: "step", name: "pack", ended_at: at(2) },
		{ kind: "signal", name: "early", ended_at: at(3) },
		{ kind: "step", name: "charge", ended_at: at(5) },
	];
	const names = [1, 2, 4, 5].map((ended) => lastFinished({ ended_at: at(ended) }, steps)?.name);
	assert.deepEqual(names, [undefined, "pack", "pack", "charge"]);
});
