// Finds every button of every screen, and of the dialogs that these open, and makes one gesture on each.

import { Hand } from "./hand.js";
import { Shop } from "./shop.js";

const gestureNames = { "double-click": "doubleClick", "double-tap": "doubleTap", "held-enter": "holdEnter" };

const confirmation = "dialog[open] :is(.primary, .danger)";

/**
 * The screens that need something on the node to have all their buttons. Each stocks it anew, and returns its address.
 * All names have a digit, which tells them from the other words of a button.
 */
function scenesOf(shop) {
	let serial = 0;
	const job = (kind, state) => async () => (await shop.worked(kind, state)).view;
	// A list gets a further row, for a second click to hit.
	const after = (view, step) => () =>
		step()
			.then(step)
			.then(() => view);
	const queue = (view, ...steps) =>
		after(view, async () => {
			await shop.push("idle1", "done", { group: `group${++serial}` });
			await shop.post("queues/idle1/resume");
			for (const step of steps) await step();
		});
	const hold = () => shop.post("queues/idle1/pause", { group: "held1", for: 3600 });
	const pauseClass = () => shop.post("queues/idle1/pause", { name: `Class${++serial % 3}` });
	const running = async () => {
		const pushed = await shop.push("remote1", "done");
		await shop.take(`worker${++serial}`);
		return pushed.view;
	};
	const task = async () => {
		await shop.post("schedules/daily1/tasks", { tasks: [{ key: "a", name: "Task1", rule: "daily" }] });
		return `#/scheduled-task?id=${(await shop.get("scheduled-tasks")).tasks[0].id}`;
	};

	return [
		after("#/", pauseClass),
		after("#/queues", () => shop.post("queues/idle1/pause")),
		queue("#/queue?name=idle1", hold, pauseClass, () => shop.post("queues/idle1/limits", { for: 600, rate: "1/s" })),
		queue("#/jobs?queue=idle1&group=held1", hold),
		queue("#/jobs?queue=idle1&state=ready"),
		after("#/jobs?state=failed", job("The card was declined", "failed")),
		after("#/jobs?queue=work1&state=failed", job("half done", "failed")),
		after("#/jobs?queue=idle2&state=delayed", () => shop.push("idle2", "done", { delay: 3600 })),
		after("#/jobs?queue=work1&state=delayed", job("order", "delayed")),
		after("#/jobs?queue=remote1&state=reserved", running),
		job("The card was declined", "failed"),
		job("half done", "failed"),
		job("order", "delayed"),
		job("nap", "delayed"),
		job("done", "completed"),
		async () => (await shop.until(await shop.push("work1", "parent"), (job) => job.children?.failed)).view,
		running,
		after("#/names", job("done", "completed")),
		after("#/name?name=Order1", job("done", "completed")),
		after("#/workers", running),
		after("#/locks", () => shop.post("locks/acquire", { name: `lock${++serial}`, owner: "test" })),
		task,
		() => "#/schedule?name=often1",
	];
}

/** A button may have paused the jobs that the next screen needs. */
function resumeAll(shop) {
	const resume = (queue) => [{}, { name: "Order1" }].map((what) => shop.post(`queues/${queue}/resume`, what));
	return Promise.all(["work1", "remote1"].flatMap(resume));
}

/** The changes that the buttons are known to ask for. If one is missing, the search for buttons has gone wrong. */
const expected = [
	/^POST queues\/\w+\/failed\/.*\/retry/,
	/^POST queues\/\w+\/jobs\/.*\/run /,
	/^POST .*\/children\/retry/,
	/^DELETE queues\/\w+\/jobs\//,
	/^POST jobs\/retry .*"id"/,
	/^POST jobs\/retry .*"until"/,
	...[/signals/, /rerun/, /free/, /limits/, /pause/, /resume/, /force-release/, /backfill-missed/],
	/^POST jobs\/delete/,
	/^POST jobs\/run/,
	/^POST schedules\/.*\/run/,
	/^DELETE scheduled-tasks/,
];

export async function gestures(visit, { name }) {
	const { page } = visit;
	const touch = name === "double-tap";
	const hand = await Hand.on(page, { touch });
	const gesture = (button) => hand[gestureNames[name]](button);
	await page.setViewportSize({ width: touch ? 390 : 1400, height: 900 });
	await page.addInitScript(noteQuestions, confirmation);
	visit.expectedStatus = 404; // a job's page asks once more for the job that it has deleted

	const shop = new Shop(visit);
	await shop.post("schedules/often1/pause");
	await visit.open("#/");
	await hand.devtools.send("Animation.setPlaybackRate", { playbackRate: 100 }); // new buttons take clicks at once
	const menu = await page.locator("nav li a").evaluateAll((links) => links.map(({ hash }) => hash));
	const tried = new Set();
	for (const scene of [...scenesOf(shop), ...menu.map((view) => () => view)]) {
		const stock = () => resumeAll(shop).then(scene);
		for (let button; (button = await nextButton(visit, hand, await stock(), tried));) {
			await tryButton(visit, hand, gesture, button);
		}
	}

	visit.place = "all screens";
	for (const change of expected.filter((pattern) => !hand.changes.some((made) => pattern.test(made)))) {
		visit.fault(`no button has asked for ${change}`);
	}
}

/** Runs in the page. A question that has come and gone has been asked all the same. */
function noteQuestions(selector) {
	const note = () => (window.hasAsked ||= !!document.querySelector(selector));
	new MutationObserver(note).observe(document, { subtree: true, childList: true, attributes: true });
}

/** Runs in the page. The way through another view drops all state, as a reload would in much more time. */
async function goAnew(view) {
	for (const hash of ["#/nowhere", view]) {
		location.hash = hash;
		await new Promise((done) => addEventListener("hashchange", () => setTimeout(done), { once: true }));
	}
	document.querySelector(".message button")?.click();
	window.hasAsked = false;
}

/** Opens a view, and finds a button of a kind that has not been tried there. The buttons of a selection come last. */
async function nextButton(visit, hand, view, tried) {
	const { page } = visit;
	const untried = async () => {
		await hand.rest();
		const buttons = await page.locator("main button:visible").elementHandles();
		const kinds = await page.evaluate(kindsOf, buttons);
		const index = kinds.findIndex((kind) => !tried.has(kind));
		tried.add(kinds[index]);
		visit.place = `${view}, ${kinds[index]}`;
		return buttons[index];
	};

	await page.evaluate(goAnew, view);
	await visit.settled();
	const tick = page.locator("tbody [type=checkbox]").first();
	return (await untried()) ?? ((await tick.count()) > 0 ? tick.check().then(untried) : undefined);
}

/** Runs in the page. Buttons are of one kind if they say the same in the same part of a view. */
function kindsOf(buttons) {
	return buttons.map((button) => {
		const part = button.closest("table, [role=group]")?.ariaLabel ?? location.hash.split("?")[0];
		const label = (button.title || button.textContent).trim().replace(/\d+ .*/, "N");
		const state = /all…|all now…/.test(label) ? new URLSearchParams(location.hash).get("state") : "";
		return [part, state, label].filter(Boolean).join(" ");
	});
}

/** Runs in the page. Returns the names that a button says, or else those of its selection or of its view. */
function namesShown(button) {
	const namesIn = (text) => text?.match(/\S*\d\S*/g);
	const ticked = button.closest(".selection") && document.querySelector("tbody :checked");
	return namesIn((ticked || button).ariaLabel) ?? [...new URLSearchParams(location.hash.split("?")[1]).values()];
}

async function tryButton(visit, hand, gesture, button) {
	const { page } = visit;
	const shown = await button.evaluate(namesShown);
	const before = hand.changes.length;
	await gesture(button);

	if (await page.evaluate(() => window.hasAsked)) {
		if (hand.changes.length > before || (await page.locator(confirmation).count()) === 0) {
			return visit.fault("the gesture that opened a question has also answered it");
		}
		for (const empty of await page.locator("dialog :is(input:invalid, [name=concurrency])").elementHandles()) {
			await empty.fill((await empty.getAttribute("name")) === "queue" ? "idle1" : "7");
		}
		await gesture(page.locator(confirmation));
	}

	const changes = hand.changes.slice(before);
	if (changes.length > 1) {
		visit.fault(`one gesture has asked for ${changes.join(", and ")}`);
	} else if (changes.length === 1 && !shown.every((name) => changes[0].includes(name))) {
		visit.fault(`it has shown ${shown}, and has asked for ${changes[0]}`);
	}
}
