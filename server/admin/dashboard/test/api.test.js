import assert from "node:assert/strict";
import test from "node:test";
import { get, send } from "../src/api.js";

test("reads ask tracers not to sample them, and changes do not", async (t) => {
	const sent = [];
	t.mock.method(globalThis, "fetch", async (_, { headers }) => {
		sent.push([headers.get("traceparent"), headers.get("sentry-trace")]);
		return new Response("{}");
	});

	await get("status");
	await get("status");
	await send("POST", "queues/default/pause");

	const [first, second, change] = sent;
	assert.match(first[0], /^00-[0-9a-f]{32}-[0-9a-f]{16}-00$/);
	assert.match(first[1], /^[0-9a-f]{32}-[0-9a-f]{16}-0$/);
	assert.notDeepEqual(second, first);
	assert.deepEqual(change, [null, null]);
});

test("a proxy's own error leaves a change in doubt, but not a read", async (t) => {
	t.mock.method(globalThis, "fetch", async () => new Response("<h1>Gateway Time-out</h1>", { status: 504 }));

	await assert.rejects(send("POST", "jobs/retry"), /The change may have been made/);
	await assert.rejects(get("status"), /is not one of pogod's\.$/);
});

test("a gateway's error in JSON leaves a change in doubt, but the node's own does not", async (t) => {
	let doc = { message: "Endpoint request timed out" };
	t.mock.method(globalThis, "fetch", async () => Response.json(doc, { status: 504 }));
	await assert.rejects(send("POST", "jobs/retry"), /timed out\. The change may have been made/);
	await assert.rejects(get("status"), /timed out$/);

	doc = { detail: "no leader", message: "no leader" };
	await assert.rejects(send("POST", "jobs/retry"), /no leader$/);
});
