// A screen says what the node has said, and otherwise that it is old or unknown.

import assert from "node:assert/strict";
import { Shop } from "./shop.js";
import { look } from "./views.js";

const button = (within, name) => within.getByRole("button", { name, exact: true });
const dialogOf = (page) => page.locator("dialog[open]");

export async function knows(visit, { screenshots }, anotherVisit) {
	const shop = new Shop(visit);
	const see = (name, seen = visit) => look(seen, name, screenshots);
	await noVerdictYet(visit);
	await listHasItsAge(await anotherVisit(), shop, see);
	for (const check of [bulkIsClosed, answerIsLost, holdComesFromTheNode, pauseHasNoEnd]) {
		await check(visit, shop, see);
	}
}

/** Keeps the node's next answer from the page, until the function that it returns is called. */
async function delayAnswer(page, url) {
	const { promise: allowed, resolve: allow } = Promise.withResolvers();
	const { promise: answered, resolve: note } = Promise.withResolvers();
	const delay = async (route) => {
		const response = await route.fetch();
		note();
		await allowed;
		await route.fulfill({ response });
	};
	await page.route(url, delay, { times: 1 });
	return { answered, allow };
}

async function noVerdictYet(visit) {
	const { answered, allow } = await delayAnswer(visit.page, "**/api/v1/overview");
	await visit.load("#/");
	await answered;
	await visit.page.getByRole("navigation").waitFor();
	assert.equal(await visit.page.getByRole("region", { name: "Health" }).count(), 0);
	allow();
	await visit.page.getByRole("region", { name: "Health" }).waitFor();
}

async function listHasItsAge(visit, shop, see) {
	const { page } = visit;
	await shop.pushMany(120, "idle2", { delay: 3600 });
	await page.clock.install();
	await visit.open("#/jobs?state=delayed");
	await button(page, "Show more").click();
	await visit.shows("100 of 120");
	await shop.post("jobs/delete", { state: "delayed" });

	await page.clock.fastForward(10_000);
	await visit.shows("Delayed 0");
	const age = page.getByText(/This list is \d+ s old/);
	const { y } = await age.boundingBox();
	assert.ok(y >= 0 && y < page.viewportSize().height, "the age is out of sight");
	await see("old-list", visit);
	await button(page, "Refresh").click();
	await visit.shows("No job is delayed");
}

async function bulkIsClosed(visit, shop) {
	const { page } = visit;
	await shop.worked("The card was declined", "failed");
	await shop.worked("The card was declined", "failed");
	await visit.open("#/jobs?state=failed");
	const { answered, allow } = await delayAnswer(page, "**/api/v1/jobs/retry");
	await button(page, "Retry all…").click();
	await button(dialogOf(page), "Retry 2 jobs").click();
	await answered;

	await page.keyboard.press("Escape");
	await page.locator("dialog h2").waitFor({ state: "detached" });
	allow();
	await page.getByRole("status").getByText("Retried 2 jobs.").waitFor();
}

/** The node deletes at most 500 jobs for one request. */
async function answerIsLost(visit, shop, see) {
	const { page } = visit;
	visit.mayBeAway = true;
	let passes;
	await page.route("**/api/v1/jobs/delete", async (route) => {
		const response = await route.fetch();
		await (passes-- > 0 ? route.fulfill({ response }) : route.abort());
	});

	for (const [jobs, answers, outcome] of [
		[2, 0, /^Deleted an unknown number of jobs$/],
		[501, 1, /^Deleted at least [1-9]\d* jobs?$/],
	]) {
		passes = answers;
		await shop.pushMany(jobs, "idle2", { delay: 3600 });
		await visit.open("#/jobs?state=delayed");
		await button(page, "Delete all…").click();
		await button(dialogOf(page), `Delete ${jobs} jobs`).click();
		await dialogOf(page).getByRole("heading", { name: outcome }).waitFor();
	}
	await see("lost-answer");
}

async function holdComesFromTheNode(visit, shop, see) {
	const { page } = visit;
	const hold = (group) => shop.post("queues/idle1/pause", { group, for: 7 * 86_400 + 3000 });
	const groups = Array.from({ length: 113 }, (_, i) => `large${i}`);
	await Promise.all(groups.map((group) => shop.push("idle1", "done", { group })));
	await hold("small1");

	await visit.open("#/queue?name=idle1");
	await page.getByRole("row", { name: /small1 Held for 7 d/ }).scrollIntoViewIfNeeded();
	await see("held-first");
	await visit.open("#/jobs?queue=idle1&group=small1");
	await visit.shows("Held for 7 d");
	await button(page, "Resume the group small1").waitFor();
	assert.equal(await page.getByRole("button", { name: "Hold…" }).count(), 0);
	await see("held-group");

	await Promise.all(groups.map(hold));
	await visit.open("#/queue?name=idle1");
	await visit.shows("The backlog stays while held");
}

async function pauseHasNoEnd(visit, shop, see) {
	const { page } = visit;
	await shop.post("queues/idle1/pause");
	await visit.open("#/queue?name=idle1");
	await button(page, "Pause for… idle1").click();
	await dialogOf(page).getByText("Replace the pause of idle1?").waitFor();
	await dialogOf(page).getByText("It is paused without an end").waitFor();
	await see("replace-pause");
}
