import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { ownData, summary } from "../src/jobdata.js";
import { hidden, mostAttempts, parse, withoutSecrets } from "../src/payload.js";

/** A tree in few characters. */
function shape({ kind, text, members }) {
	if (!members) return kind === "string" ? JSON.stringify(text) : text;
	return `${text}(${members.map(([key, value]) => `${key}=${shape(value)}`).join(" ")})`;
}

const laravel = (command) => JSON.stringify({ uuid: "1", data: { commandName: "App\\Jobs\\Mail", command } });
const user =
	'O:45:"Illuminate\\Contracts\\Database\\ModelIdentifier":2:{s:5:"class";s:15:"App\\Models\\User";s:2:"id";i:7;}';

test("PHP's serialized form becomes a tree", () => {
	const cases = [
		['a:3:{i:0;N;i:1;b:1;s:1:"k";d:-0.5;}', "(0=null 1=true k=-0.5)"],
		['a:1:{i:0;s:9:"Zoë";}";";}', '(0="Zoë\\";}\\";")'],
		['O:3:"Job":2:{s:6:"\0Job\0a";i:1;s:4:"\0*\0b";r:1;}', "Job(a=1 b=the same as value 1)"],
		['a:2:{i:0;E:11:"Suit:Hearts";i:1;C:3:"Old":2:{{}}}', '(0=Suit::Hearts 1=Old(data="{}"))'],
		["a:1:{i:0;i:9223372036854775807;}", "(0=9223372036854775807)"],
	];
	for (const [text, want] of cases) assert.equal(shape(parse(text)), want);
});

test("what is cut off, too deep or neither form stays one text", () => {
	const whole = `a:1:{s:4:"user";${user}}`;
	const cut = [...whole].map((_, end) => whole.slice(0, end));
	const deep = "a:1:{i:0;".repeat(10_000) + "N;" + "}".repeat(10_000);
	for (const text of [...cut, `${whole} `, deep, "a:999999999:{", 's:99:"a";', '{"a":', "12", "<b>"]) {
		assert.deepEqual(parse(text), { kind: "string", text });
	}
});

test("a key of JSON is only a text", () => {
	assert.equal(shape(parse('{"__proto__":{"members":1},"kind":[]}')), "(__proto__=(members=1) kind=())");
});

test("a row shows the arguments of a job", () => {
	assert.equal(summary('{"to":"ada","cc":null,"items":[1,{"sku":"x"}]}'), "to: ada, items: [1, {sku: x}]");
	assert.equal(summary(laravel(`O:4:"Mail":2:{s:4:"user";${user}s:5:"queue";s:1:"q";}`)), "user: User 7");
	assert.equal(summary(laravel("eyJpdiI6ImVuY3J5cHRlZCJ9")), "encrypted");
	assert.equal(summary("plain words"), "plain words");
});

test("a job's own data is found as on the command line, wherever the payload is cut", () => {
	const file = new URL("../../../cli/jobdata/testdata/payloads.json", import.meta.url);
	for (const { payload, tags, line } of JSON.parse(readFileSync(file, "utf8"))) {
		assert.equal(summary(payload, tags), line);
		for (let end = 0; end < payload.length; end++) assert.doesNotThrow(() => ownData(payload.slice(0, end)));
	}
});

test("a row shows no secret, however the payload is written or cut", () => {
	const payloads = [
		'{"password":"hunter2"}',
		'{"a":{"apiKey":"hunter2"}}',
		'{"access_token":{"value":"hunter2"}}',
		'{"url":"https://example.org/reset?token=hunter2"}',
		'{"dsn":"mysql://root:hunter2@db/shop"}',
		JSON.stringify({ inner: '{"secret":"hunter2"}' }),
		laravel('O:4:"Mail":1:{s:11:"\0*\0password";s:7:"hunter2";}'),
		"user=ada&pass=hunter2",
	];
	for (const payload of payloads) {
		for (const text of [payload, payload.slice(0, -1)]) {
			assert.ok(!summary(text).includes("hunter") && summary(text).includes(hidden), summary(text));
		}
	}
	assert.equal(withoutSecrets("a passenger: shipping to Spain"), "a passenger: shipping to Spain");
});

test("a job of Laravel has as many attempts as tries", () => {
	const payload = JSON.stringify({ uuid: "1", displayName: "Mail", job: "a@call", maxTries: 2, data: {} });
	assert.equal(mostAttempts({ payload, attempts: 2, max_attempts: 3 }), 2);
	assert.equal(mostAttempts({ payload, attempts: 3, max_attempts: 3 }), 3);
	assert.equal(mostAttempts({ payload, attempts: 1, max_attempts: 0 }), 0);
	assert.equal(mostAttempts({ payload: '{"maxTries":2,"a":1}', attempts: 1, max_attempts: 3 }), 3);
});

test("a row shows the message of Messenger without its envelope", () => {
	const php = 'O:1:"E":2:{s:9:"\0E\0stamps";a:0:{}s:10:"\0E\0message";O:1:"M":2:{s:2:"to";s:3:"ada";s:5:"token";i:1;}}';
	const native = JSON.stringify({ messenger: 1, php, copy: ["failed", "1-0"] });
	const json = JSON.stringify({ messenger: 1, body: '{"to":"ada","token":1}', headers: { type: "M" } });
	for (const payload of [native, json, json.slice(0, -8)]) assert.equal(summary(payload), `to: ada, token: ${hidden}`);
	for (const payload of [native.slice(0, 60), '{"messenger":1,"base64":"/w=="}']) assert.equal(summary(payload), "");
});
