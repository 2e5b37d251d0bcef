import assert from "node:assert/strict";
import test from "node:test";
import { amount, bytes, duration, percent, sentence, shortHeadline, span } from "../src/format.js";

test("figures read as people write them", () => {
	const cases = [
		[
			duration,
			[
				[null, "–"],
				[0.0004, "<1 ms"],
				[0.0014, "1.4 ms"],
				[0.25, "250 ms"],
				[0.9999, "1 s"],
				[59.99, "1 min"],
				[90, "1 min 30 s"],
			],
		],
		[
			percent,
			[
				[0, "0%"],
				[0.0001, "<1%"],
				[0.29, "29%"],
				[0.999, "99%"],
				[1, "100%"],
			],
		],
		[
			span,
			[
				[-1, "0 s"],
				[700, "11 min"],
				[3660, "1 h 1 min"],
				[90_000, "1 d 1 h"],
			],
		],
		[
			amount,
			[
				[0, "0"],
				[0.001, "<0.01"],
				[0.333, "0.33"],
				[12.34, "12.3"],
				[1234.5, "1,235"],
			],
		],
		[
			bytes,
			[
				[0, "0 B"],
				[1536, "1.5 KiB"],
				[2 ** 30, "1 GiB"],
			],
		],
		[
			sentence,
			[
				["the disk is full", "The disk is full."],
				["max_jobs is reached", "max_jobs is reached."],
				["", ""],
			],
		],
	];
	for (const [format, pairs] of cases) {
		for (const [given, want] of pairs) assert.equal(format(given), want);
	}
});

test("a row names an exception without its namespace, and leaves the message whole", () => {
	const cases = [
		[
			"Laravel: Illuminate\\Database\\Eloquent\\ModelNotFoundException: No [App\\Order] in /app/Builder.php:657\n#0",
			"ModelNotFoundException: No [App\\Order] in Builder.php:657",
		],
		["App\\Exceptions\\Declined in /app/Charge.php:7", "Declined in Charge.php:7"],
		["RuntimeException: App\\Jobs\\Slow: late", "RuntimeException: App\\Jobs\\Slow: late"],
		["App\\Jobs\\Slow has timed out.", "App\\Jobs\\Slow has timed out."],
		["", ""],
	];
	for (const [given, want] of cases) assert.equal(shortHeadline(given), want);
});
