import assert from "node:assert/strict";
import test from "node:test";
import { oldestFirst } from "../src/views/selection.js";

test("jobs of one millisecond are changed in the order of their pushes", () => {
	const listed = ["2000-11", "1000-10", "1000-9", "1000-8"].map((id) => ({
		id,
		pushed_at: new Date(parseInt(id, 10)).toISOString(),
	}));
	assert.deepEqual(
		oldestFirst(listed).map(({ id }) => id),
		["1000-8", "1000-9", "1000-10", "2000-11"],
	);
});
