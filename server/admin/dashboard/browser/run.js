// Checks a running dashboard in Chromium. The tests in cluster_test/node start the nodes, and look at them afterwards.

import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { foreign, link, roles, signedOut } from "./access.js";
import { back } from "./back.js";
import { children } from "./children.js";
import { demo } from "./demo.js";
import { figures } from "./figures.js";
import { free } from "./free.js";
import { gestures } from "./gestures.js";
import { knows } from "./knows.js";
import { limits } from "./limits.js";
import { lists } from "./lists.js";
import { locks } from "./locks.js";
import { namePause } from "./namepause.js";
import { frozenSession, outage } from "./outage.js";
import { pictures } from "./pictures.js";
import { progress } from "./progress.js";
import { questions } from "./questions.js";
import { retry } from "./retry.js";
import { scheduled } from "./scheduled.js";
import { shown } from "./shown.js";
import { steady } from "./steady.js";
import { steps } from "./steps.js";
import { fleet, supervised } from "./supervisors.js";
import { timing } from "./timing.js";
import { trail } from "./trail.js";
import { views } from "./views.js";
import { launch, Visit } from "./visit.js";
import { words } from "./words.js";

const usage = `usage: node run.js CHECK --url URL [--token-file FILE] [--header 'NAME: VALUE']... [--cookie NAME=VALUE]...

  retry       --reason TEXT --count N
  back        VIEW --count N
  trail       --job ID
  steps       VIEW VIEW VIEW VIEW
  children    VIEW [--screenshots DIRECTORY]
  timing      VIEW... [--screenshots DIRECTORY]
  progress    VIEW... --route PATH
  demo        --origin DASHBOARD
  pictures    --screenshots DIRECTORY
  figures     VIEW
  free        VIEW... --worker NAME --job ID
  supervised  VIEW... --job ID
  fleet       VIEW... --worker NAME
  locks       --lock NAME
  limits      --queue NAME --group NAME
  name-pause  --queue NAME --name NAME --job ID [--screenshots DIRECTORY]
  scheduled   --task NAME --reason TEXT
  questions   VIEW --queue NAME [--screenshots DIRECTORY]
  lists       VIEW [--screenshots DIRECTORY]
  gestures    --name double-click | double-tap | held-enter
  steady      [--screenshots DIRECTORY]
  shown       [--screenshots DIRECTORY]
  knows       [--screenshots DIRECTORY]
  words       [--screenshots DIRECTORY]
  outage      [--screenshots DIRECTORY]
  frozen-session  [--screenshots DIRECTORY]
  views       VIEW... [--all] [--screenshots DIRECTORY]
  signed-out  VIEW... --secret TEXT
  link        VIEW --link LINK
  roles       VIEW... --reader-token-file FILE
  foreign     --origin URL... --route PATH

A VIEW is --view '#/queues' [--shows TEXT]...`;

const checks = {
	retry,
	back,
	trail,
	steps,
	children,
	timing,
	progress,
	demo,
	pictures,
	figures,
	free,
	supervised,
	fleet,
	locks,
	limits,
	"name-pause": namePause,
	scheduled,
	questions,
	lists,
	gestures,
	steady,
	shown,
	knows,
	words,
	outage,
	"frozen-session": frozenSession,
	views,
	"signed-out": signedOut,
	link,
	roles,
	foreign,
};

function readArguments() {
	const one = { type: "string" };
	const many = { type: "string", multiple: true };
	const { values, positionals, tokens } = parseArgs({
		allowPositionals: true,
		tokens: true,
		options: {
			url: one,
			"token-file": one,
			header: many,
			cookie: many,
			reason: one,
			count: one,
			job: one,
			lock: one,
			task: one,
			worker: one,
			queue: one,
			group: one,
			name: one,
			view: many,
			shows: many,
			all: { type: "boolean" },
			screenshots: one,
			secret: one,
			link: one,
			"reader-token-file": one,
			origin: many,
			route: one,
		},
	});

	const views = [];
	for (const { name, value } of tokens) {
		if (name === "view") {
			views.push({ view: value, shows: [] });
		} else if (name === "shows") {
			views.at(-1).shows.push(value);
		}
	}

	const pairs = (list = []) => list.map((pair) => pair.match(/^([^:=]+)[:=] *(.*)$/).slice(1));
	const read = (file) => file && readFileSync(file, "utf8").trim();
	return {
		...values,
		checkName: positionals[0],
		check: checks[positionals[0]],
		views,
		origins: values.origin,
		token: read(values["token-file"]),
		readerToken: read(values["reader-token-file"]),
		headers: Object.fromEntries(pairs(values.header)),
		cookies: pairs(values.cookie).map(([name, value]) => ({ name, value })),
	};
}

/** Runs a check, and returns the faults of all its visits. */
async function run(browser, options) {
	const visits = [];
	const begin = async () => {
		visits.push(await Visit.begin(browser, options));
		return visits.at(-1);
	};

	const visit = await begin();
	try {
		if (options.token) {
			await visit.signIn(options.token);
		}
		await options.check(visit, options, begin);
	} catch (error) {
		const text = await visits
			.at(-1)
			.page.evaluate(() => document.body.innerText)
			.catch(String);
		visits.at(-1).fault(`${error.stack}\nThe page says:\n${text.replace(/\s+/g, " ").slice(0, 2000)}`);
	}
	return visits.flatMap(({ faults }) => [...faults.values()]);
}

const options = readArguments();
const needsView = new RegExp(`^  ${options.checkName} +VIEW`, "m").test(usage);
if (!options.check || !options.url || (needsView && options.views.length === 0)) {
	console.error(usage);
	process.exit(2);
}

const browser = await launch();
try {
	const faults = await run(browser, options);
	faults.forEach((fault) => console.error(fault));
	process.exitCode = faults.length > 0 ? 1 : 0;
} finally {
	await browser.close();
}
