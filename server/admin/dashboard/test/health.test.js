import assert from "node:assert/strict";
import test from "node:test";
import { ofDoctor } from "../src/views/health.js";

const slow = (time) => `the disk of node "b" is slow: a sync takes ${time}`;

test("a note stays when its figure changes", () => {
	const repeated = { check: "node", level: "warning", text: slow("301ms"), advice: "do what the line says" };
	assert.deepEqual(
		[...ofDoctor([slow("302ms")], [repeated])].map((finding) => finding.advice),
		["A sync takes 302ms."],
	);
});

test("doctor's own advice replaces a note", () => {
	const own = { check: "node", level: "warning", text: slow("301ms"), advice: "use a faster disk" };
	assert.deepEqual(
		[...ofDoctor([slow("302ms")], [own])].map((finding) => finding.advice),
		["Use a faster disk."],
	);
});
