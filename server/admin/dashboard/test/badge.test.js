import assert from "node:assert/strict";
import test from "node:test";
import { StateBadge } from "../src/views/jobactions.js";

test("a job is starting until its remote worker has accepted it", () => {
	const badge = (worker) => StateBadge({ job: { state: "reserved", worker } }).props.children;

	assert.equal(badge("offer/web1"), "Starting");
	assert.equal(badge("remote/web1"), "Running");
});
