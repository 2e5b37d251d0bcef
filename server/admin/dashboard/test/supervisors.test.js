import assert from "node:assert/strict";
import test from "node:test";
import { supervisorOf } from "../src/parts/remote.js";
import { fateOfJobs, sizeOf, stateOf, troubleOf } from "../src/supervisors.js";

test("the name of a worker tells its supervisor", () => {
	assert.equal(supervisorOf("pod-1/work-9f3a1c2b-60s/7"), "pod-1/work-9f3a1c2b-60s");
	assert.equal(supervisorOf("pod-1/work-9f3a1c2b/7:host:12"), "pod-1/work-9f3a1c2b");
	for (const name of [undefined, "pod-1:12", "pod-1/work-9f3a1c2b", "pod-1/work-late/7", "pod/work-9f3a1c2b/7th"]) {
		assert.equal(supervisorOf(name), undefined, name);
	}
});

test("a silent supervisor's jobs are freed soon, by now, or never", () => {
	const heard_at = new Date(Date.now() - 30_000).toISOString();
	assert.match(fateOfJobs({ heard_at, free_jobs_after: 60 }), /freed in \d\d s at the earliest/);
	assert.match(fateOfJobs({ heard_at, free_jobs_after: 20 }), /freed after 20 s of silence/);
	assert.match(fateOfJobs({ heard_at, free_jobs_after: 0 }), /until they time out/);
});

test("a command's size has its range, or the number that it falls short of", () => {
	assert.equal(sizeOf({ running: [{}], processes: 1, max_processes: 1 }), "1 process");
	assert.equal(sizeOf({ running: [], processes: 2, max_processes: 2 }), "0 processes, of 2");
	assert.equal(sizeOf({ running: [{}, {}], processes: 1, max_processes: 5 }), "2 processes, of 1 to 5");
});

test("what a silent supervisor has said last is not taken for the present", () => {
	assert.equal(stateOf({ job: {}, stopping: true }, { silent: false }), "Stopping");
	assert.equal(stateOf({ job: null }, { silent: true }), "Unknown");
	assert.equal(troubleOf({ silent: true, commands: [{ failing: true }] }), "Silent");
	assert.equal(troubleOf({ silent: false, commands: [{ crashes: 3 }] }), undefined);
});
