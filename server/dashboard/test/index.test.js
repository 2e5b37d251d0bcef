import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import test from "node:test";

// A module that is missing there still loads, but a round trip later.
test("index.html names every module and style sheet", () => {
	const files = new URL("../files/", import.meta.url);
	const present = readdirSync(files, { recursive: true }).filter((name) => /\.(js|css)$/.test(name));
	const index = readFileSync(new URL("index.html", files), "utf8");
	const named = [...index.matchAll(/"assets\/VERSION\/([^"]+\.(?:js|css))"/g)].map(([, name]) => name);
	assert.deepEqual(named.sort(), present.sort());
});
