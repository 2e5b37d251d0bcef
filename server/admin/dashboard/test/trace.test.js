import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import test from "node:test";
import { explained } from "../src/attempts.js";
import { inRuns, ownLine, partException, readTrace } from "../src/trace.js";

// The files are the reasons and outputs of real jobs, with Debian's frameworks and a linked package of pogod.
const folder = new URL("traces/", import.meta.url);
const kept = (name) => readFileSync(new URL(`${name}.txt`, folder), "utf8");
const exceptionOf = (name) => (/^plain|released/.test(name) ? partException(kept(name)).exception : kept(name));

const placeOf = (frame) => frame && `${frame.file}:${frame.line} ${frame.within}`.trim();
const lineOf = (text) => placeOf(ownLine(readTrace(text)));
const namesOf = (text) => readTrace(text).chain.map(({ name }) => name.split("\\").at(-1));
const thrownIn = (file, ...calls) =>
	`Error: no in ${file}:1\nStack trace:\n${[...calls, "{main}"].map((call, i) => `#${i} ${call}`).join("\n")}`;

const query = "app/Billing/Gateway.php:5 App\\Billing\\Gateway->charge()";
const real = [
	["laravel-query", query, "QueryException", "PDOException"],
	[
		"laravel-wrapped",
		"app/Jobs/Charge.php:10 App\\Jobs\\Charge->handle()",
		"DomainException",
		"QueryException",
		"PDOException",
	],
	["laravel-internal", "app/Jobs/Charge.php:11 App\\Jobs\\Charge->{closure}", "DivisionByZeroError"],
	["laravel-type", "app/Billing/Gateway.php:4 App\\Billing\\Gateway->charge()", "TypeError"],
	["laravel-time-out", "app/Jobs/Charge.php:16 App\\Jobs\\Charge->handle()", "TimeoutExceededException"],
	[
		"laravel-queued-closure",
		'queued closure:2 throw new \\RuntimeException("in a queued closure");',
		"RuntimeException",
	],
	["laravel-spent", undefined, "MaxAttemptsExceededException"],
	["laravel-released", "app/Jobs/Charge.php:10", "DomainException", "QueryException", "PDOException"],
	["symfony-wrapped", "src/ChargeHandler.php:8 App\\ChargeHandler->__invoke()", "DomainException", "ParseException"],
	["symfony-vendor", "src/ChargeHandler.php:6 App\\ChargeHandler->__invoke()", "ParseException"],
	["plain-uncaught", "app/Jobs/Charge.php:12 {closure}", "RuntimeException", "LogicException"],
	["plain-http", "app/Jobs/Charge.php:6 {closure}", "ServerException"],
];

for (const [name, line, ...classes] of real) {
	test(`${name} has its own line, and its last exception first`, () => {
		assert.equal(lineOf(exceptionOf(name)), line);
		assert.deepEqual(namesOf(exceptionOf(name)), classes);
	});
}

test("the line is the same wherever the application and its packages are", () => {
	for (const root of ["/app", "/usr/src/app", "/srv/vendor/my shop (old)", "/srv/shop/releases/12"]) {
		for (const pogod of [`${root}/vendor/pogod/pogod`, `${root}/pogod-packages/pogod`, "/opt/pogod"]) {
			const text = kept("laravel-query")
				.replaceAll("/srv/shop", root)
				.replaceAll("/usr/share/php", `${root}/vendor/laravel/framework/src`)
				.replaceAll("/opt/pogod", pogod);
			const { chain, root: found } = readTrace(text);

			assert.deepEqual([found, lineOf(text)], [root, query]);
			assert.match(chain[0].frames[0].file, /^vendor\/laravel\//);
			assert.deepEqual(
				inRuns(chain[0].frames).map(([{ own }]) => own),
				[false, true, true, false],
			);
		}
	}
});

test("a library is none of the application's, even below its directory", () => {
	const text = exceptionOf("plain-http").replaceAll("/usr/share/php", "/srv/shop/debian/share/php");
	assert.equal(lineOf(text), "app/Jobs/Charge.php:6 {closure}");
});

test("published views are the application's, and Symfony's cache and archives are not", () => {
	const view = "resources/views/vendor/mail/html.php";
	assert.equal(lineOf(thrownIn(`/a/${view}`, "/a/vendor/b/c/d.php(2): e()")), `${view}:1 e()`);
	for (const file of ["/a/var/cache/prod/Container.php", "phar:///a/tool.phar/src/Run.php"]) {
		assert.equal(lineOf(thrownIn(file, "/a/src/B.php(2): c()", "/a/w.php(3): d()")), "src/B.php:2 d()");
	}
});

test("functions lose their arguments and their paths", () => {
	const within = (call) => readTrace(thrownIn("/a/b.php", `/a/c.php(2): ${call}`)).chain[0].frames[0].within;
	assert.equal(within("A->b('x(1): {closure}', Object(C))"), "A->b()");
	assert.equal(within("A\\B->{closure:A\\B::c():12}(1)"), "A\\B->{closure}");
	assert.equal(within("{closure:/a/b.php:3}()"), "{closure}");
	assert.equal(within("Job@anonymous\0/a/b.php:3$1f->handle()"), "Job@anonymous->handle()");
});

test("other forms of a place are read", () => {
	const fatal = "Allowed memory size of 9 bytes exhausted (tried to allocate 8 bytes) in /srv/shop/app/Jobs/A.php:14";
	assert.deepEqual([lineOf(fatal), ...namesOf(fatal)], ["app/Jobs/A.php:14", ""]);
	assert.equal(lineOf("Error: no\n/srv/shop/task.php:3\n#0 {main}"), "task.php:3 {main}");
	assert.equal(
		lineOf(thrownIn("C:\\shop\\vendor\\a\\b.php", "C:\\shop\\app\\C.php(2): d()", "C:\\shop\\w.php(3): e()")),
		"app/C.php:2 e()",
	);

	const head = "Laravel: Illuminate\\Database\\QueryException: b in /c.php:1";
	const child = `${head}\nCaused by these, from the first on:\n${kept("laravel-query").slice(9)}`;
	assert.deepEqual(namesOf(child), ["QueryException", "PDOException"]);
});

test("a message keeps its lines, and has relative paths", () => {
	const messageOf = (name) => readTrace(exceptionOf(name)).chain[0].message;
	assert.match(messageOf("plain-http"), /response:\n\{\n {2}"error": "bad gateway"\n\}/);
	assert.match(messageOf("laravel-type"), /called in app\/Jobs\/Charge\.php on line 12/);
	assert.equal(lineOf(thrownIn("/a/b.php").replace("no", "steps:\n#1 cut\n\nNext time")), "b.php:1 {main}");
});

test("what names no PHP file is left as it is", () => {
	for (const text of [
		"",
		"PHP ended by SIGKILL",
		"timed out after 1m30s",
		"Laravel: the job was marked as failed",
		'Traceback (most recent call last):\n  File "/app/w.py", line 3, in <module>\nKeyError: 1',
		"Error: no\n    at run (/app/w.js:3:9)",
		"panic: no in /app/main.go:12",
		"java.lang.Error: no\n\tat A.b(A.java:3)\nCaused by: java.io.IOException",
	]) {
		assert.equal(readTrace(text), undefined, text);
	}
});

test("a trace may be cut off anywhere", () => {
	for (const file of readdirSync(folder)) {
		const text = exceptionOf(file.replace(".txt", ""));
		const own = (trace) => trace?.chain.flatMap(({ frames }) => frames.filter((frame) => frame.own)) ?? [];
		// Without {main} after it, the worker's script looks like any other file of the application.
		const files = ["queue-worker.php", ...own(readTrace(text)).map((frame) => frame.file.split("/").at(-1))];

		for (let end = text.indexOf("\n#0 "); end < text.length; end += 13) {
			const trace = readTrace(text.slice(0, end));
			assert.ok(trace, `${file} up to ${end}`);
			for (const { file: path } of own(trace)) {
				assert.ok(files.includes(path.split("/").at(-1)), `${file} up to ${end} blames ${path}`);
			}
		}
	}
	assert.equal(readTrace(kept("laravel-query")).chain[0].cut, true);
	assert.equal(readTrace(kept("laravel-type")).chain[0].cut, false);
});

test("an output is parted from its exception", () => {
	assert.equal(partException(kept("plain-http")).output, "Note: calling the bank\n");
	assert.equal(partException(`Note: sending\n${kept("laravel-released")}`).output, "Note: sending\n");
	assert.equal(partException("Note: see a in /b.php:1\n").exception, "");
	assert.match(partException(kept("plain-uncaught").slice(200)).exception, /^RuntimeException: The card/);
});

test("an attempt gets only the trace of its own reason", () => {
	const output = kept("plain-uncaught");
	const reason = /^Next (.*)/m.exec(output)[1];
	assert.match(explained({ outcome: "error", reason, output }).reason, /^LogicException[^]*\nNext /);
	assert.equal(explained({ outcome: "released", reason: "", output }).outcome, "error");

	assert.equal(explained({ outcome: "released", reason: kept("symfony-vendor"), output: "" }).outcome, "error");

	for (const other of [
		{ outcome: "error", reason: "Error: no in /a.php:1", output },
		{ outcome: "timed_out", reason: "timed out after 1s", output },
		{ outcome: "acked", reason: "", output },
	]) {
		assert.deepEqual(explained(other), { ...other, kept: other.reason });
	}
});

test("a text that is made to be slow is read at once", () => {
	const began = performance.now();
	for (const part of ["A: b\n", " in /a.php", "a", "\n/", "@anonymous", "\n\nNext A", "\n#1 (", " in /a.php:1\n"]) {
		const text = part.repeat(8192 / part.length);
		readTrace(text);
		readTrace(thrownIn("/a.php", `/b.php(1): ${text}`));
		partException(text);
	}
	assert.ok(performance.now() - began < 2000);
});

test("a message with a paragraph that begins with Next is one exception", () => {
	const message = "The card was declined.\n\nNext steps: ask the bank";
	const text = thrownIn("/srv/app/Pay.php").replace("no", message);
	assert.deepEqual(
		readTrace(text).chain.map((thrown) => [thrown.name, thrown.message]),
		[["Error", message]],
	);
	assert.deepEqual(namesOf(`${text}\n\nNext Type${text}`), ["TypeError", "Error"]);
});

test("a list or a time in a message does not make its Next an exception", () => {
	for (const message of ["steps:\n#1 cut\n\nNext time", "Closed at 12:30\n\nNext steps: wait"]) {
		const { chain } = readTrace(thrownIn("/a/b.php").replace("no", message));
		assert.deepEqual(
			chain.map((thrown) => [thrown.name, thrown.message, thrown.frames.length]),
			[["Error", message, 1]],
		);
	}
});

const connection = "/srv/shop/vendor/laravel/framework/src/Illuminate/Database/Connection.php";
const queryClass = "Illuminate\\Database\\QueryException";
const queryHeadline = `${queryClass}: no table in /srv/shop/db.sqlite (SQL: select 1) in ${connection}:857`;
const queryCalls = `\nStack trace:\n#0 /srv/shop/app/Pay.php(5): A->b()\n#1 /srv/shop/vendor/lara...`;
const wrapper = thrownIn("/srv/shop/app/Job.php");

test("a headline may be cut at its end or in its middle, with or without its trace", () => {
	const headlines = [];
	for (let end = queryClass.length + 2; end < queryHeadline.length; end++) {
		const start = queryHeadline.slice(0, end);
		headlines.push(start);
		for (let from = end + 1; from < queryHeadline.length; from += 7) {
			headlines.push(`${start}...${queryHeadline.slice(from)}`);
		}
	}

	for (const text of headlines.flatMap((headline) => [headline, headline + queryCalls])) {
		const { chain } = readTrace(`${text}\n\nNext ${text}\n\nNext ${wrapper}`);
		assert.deepEqual(
			chain.map(({ name }) => name),
			["Error", queryClass, queryClass],
			text,
		);
		for (const { message, frames } of chain) {
			assert.doesNotMatch(message, /Stack trace:|#\d/, text);
			assert.ok(!frames.some(({ file }) => file.includes("...")), text);
		}
		if (text.endsWith(queryCalls)) assert.match(chain[1].frames.at(-1).file, /Pay\.php$/, text);
	}
});

test("a child's reason has its last exception first, wherever the node cuts it", () => {
	const head = "Laravel: Error: no in /srv/shop/app/Job.php:1\nCaused by these, from the first on:\n";
	const text = `${head}${queryHeadline}${queryCalls}\n\nNext ${wrapper}`;
	for (let end = head.length + 1; end <= text.length; end++) {
		const { chain } = readTrace(text.slice(0, end));
		assert.equal(chain[0].name, "Error", `up to ${end}`);
		for (const { message } of chain) assert.doesNotMatch(message, /Stack trace:|#\d/, `up to ${end}`);
	}
});

test("a line of a message is not taken for the beginning of an exception", () => {
	for (const line of ["DETAIL:  Key (id)=(1) exists.", "\nNext steps: wait"]) {
		const text = thrownIn("/a/b.php").replace("Error: no", `PDOException: duplicate key\n${line}`);
		assert.deepEqual(partException(`Note: saving\n${text}`), { output: "Note: saving\n", exception: text });
	}
});
