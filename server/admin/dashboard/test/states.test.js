import assert from "node:assert/strict";
import { test } from "node:test";
import { stateOf } from "../src/states.js";

test("a delayed job says why it is delayed", () => {
	for (const [want, job] of [
		["Scheduled", {}],
		["Backing off", { attempts: 1 }],
		["Backing off", { attempts: 1, last_attempt: { outcome: "released" } }],
		["Backing off", { awaits: { kind: "sleep", name: "fetch: back-off 1 of job 1-2" } }],
		["Sleeping", { attempts: 1, awaits: { kind: "sleep", name: "cool" } }],
		["Waiting", { awaits: { kind: "signal", name: "paid" } }],
		["Waiting", { awaits: { kind: "children", name: "resize" } }],
		["Waiting", { attempts: 1, history: [{ outcome: "error" }, { outcome: "postponed" }] }],
		["Paused", { attempts: 1, waits_for: "name_pause" }],
		["Waiting", { waits_for: "predecessor" }],
		["Running", { state: "reserved", attempts: 1 }],
	]) {
		assert.equal(stateOf({ state: "delayed", attempts: 0, awaits: null, ...job }), want, JSON.stringify(job));
	}
});
