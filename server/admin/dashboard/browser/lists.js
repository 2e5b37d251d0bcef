// The lists of jobs and queues answer within three steps from the overview, and change only the jobs that they show.

import assert from "node:assert/strict";
import { checkAnswer } from "./questions.js";

const button = (within, name) => within.getByRole("button", { name, exact: true });
const rowsOf = (page, table = "Jobs") => page.getByRole("table", { name: table, exact: true }).locator("tbody tr");
const menuOf = (page) => page.getByRole("navigation", { name: "Views" });
const dialogOf = (page) => page.locator("dialog[open]");

export async function lists(visit, { views: [{ view: overview }], screenshots }) {
	const answers = (name, answer) => checkAnswer(visit, name, answer, screenshots);

	for (const width of [390, 1400]) {
		await visit.page.setViewportSize({ width, height: 900 });
		for (const ask of [whatRanJustNow, whichQueueIsBehind, whyIsItDelayed, whereAreTheNotices]) {
			await visit.open(overview);
			await ask(visit, answers);
		}
	}
	for (const width of [390, 1400]) {
		await visit.page.setViewportSize({ width, height: 900 });
		await visit.open(overview);
		await retryTheseThree(visit, answers);
	}

	await visit.page.setViewportSize({ width: 390, height: 900 });
	for (const check of [answerIsLost, oneHasMovedOn, deleteThePage, noticesAreSpared, waitsAreSpared]) {
		await check(visit, answers);
	}
	await menuIsShort(visit);
}

async function whatRanJustNow({ page }, answers) {
	await menuOf(page).getByRole("link", { name: "Jobs" }).click();
	const newest = rowsOf(page).first().filter({ hasText: "RenderInvoice" }).filter({ hasText: "Completed" });
	await answers("newest", newest.getByText(/\b([3-9]\d\d ms|[\d.]+ s)$/).filter({ visible: true }));
}

async function whichQueueIsBehind({ page }, answers) {
	const first = rowsOf(page, "Queues").first().filter({ hasText: "exports" });
	await answers("behind", first.getByRole("cell", { name: /^\d+ (s|min)/ }));

	await page.getByRole("link", { name: "All queues" }).click();
	await page.getByRole("heading", { name: "Queues", exact: true }).waitFor();
	await answers("all-behind", first.getByRole("cell", { name: /^\d+ (s|min)/ }));
}

async function whyIsItDelayed(visit, answers) {
	await visit.open("#/jobs?state=delayed");
	const badge = (hasText, state) => rowsOf(visit.page).filter({ hasText }).getByText(state, { exact: true });
	await badge("Remind", "Scheduled").waitFor();
	await badge("Deliver", "Backing off").waitFor();
	await badge("FollowUp", "Sleeping").waitFor();
	await answers("delayed", badge("Approve", "Waiting"));
	assert.equal(await visit.page.locator(".heading .primary").count(), 0);
}

async function whereAreTheNotices(visit, answers) {
	const { page } = visit;
	const notices = rowsOf(page).filter({ hasText: "notice of a failed job" });
	await visit.open("#/jobs");
	assert.equal(await notices.count(), 0);

	await page.getByRole("link", { name: "Show the failure notices" }).click();
	await answers("notices", notices.nth(9).getByRole("link").first());
	assert.equal(await rowsOf(page).count(), 10);
}

async function tick(page, count) {
	for (let i = 0; i < count; i++) {
		await rowsOf(page).nth(i).getByRole("checkbox").check();
	}
}

async function retryTheseThree({ page }, answers) {
	await page.locator("a.figure", { hasText: "more a minute" }).click();
	await tick(page, 3);
	await answers("selected", button(page, "Retry 3 jobs"));
	await button(page, "Retry 3 jobs").click();
	await page.getByRole("status").getByText("Retried 3 jobs.").waitFor();
	await page.getByRole("group", { name: "Selected jobs" }).waitFor({ state: "detached" });
}

/** A load balancer gives up on the first request. The jobs that were not tried keep their ticks. */
async function answerIsLost(visit) {
	const { page } = visit;
	await visit.open("#/jobs?state=failed");
	await tick(page, 3);
	visit.expectedStatus = 504;
	await page.route("**/api/v1/jobs/retry", (route) => route.fulfill({ status: 504, body: "Late" }), { times: 1 });

	await button(page, "Retry 3 jobs").click();
	await dialogOf(page).getByText("It ended before the other 2 jobs.").waitFor();
	await button(dialogOf(page), "Close").click();
	await button(page, "Retry 2 jobs").waitFor();
	await button(page, "Clear").click();
}

/** Somebody else retries one of two selected jobs. Its new job must not be touched. */
async function oneHasMovedOn(visit, answers) {
	const { page } = visit;
	await visit.open("#/jobs?state=failed");
	await tick(page, 2);
	const id = (await rowsOf(page).first().getByRole("checkbox").getAttribute("aria-label")).split(" ").at(-1);
	await page.request.post(`${visit.url}api/v1/queues/payments/failed/${id}/retry`, {
		data: {},
		failOnStatusCode: true,
	});

	await button(page, "Retry 2 jobs").click();
	await dialogOf(page).getByText("Retried 1 of 2 jobs").waitFor();
	await answers("partly", dialogOf(page).getByRole("listitem").filter({ hasText: id }).getByText("no longer among"));
	await button(dialogOf(page), "Close").click();
}

async function deleteThePage(visit, answers) {
	const { page } = visit;
	const all = page.getByLabel("Select all jobs on this page");
	await visit.open("#/jobs?state=failed");
	await all.check();

	// Another list drops the selection, even if it has the same jobs.
	await page.getByRole("link", { name: "24 hours" }).click();
	await page.getByRole("group", { name: "Selected jobs" }).waitFor({ state: "detached" });
	await all.check();
	await button(page, "Delete…").click();
	await answers("delete", button(dialogOf(page), "Delete 2 jobs"));
	await button(dialogOf(page), "Delete 2 jobs").click();
	await page.getByRole("status").getByText("Deleted 2 jobs.").waitFor();
}

async function noticesAreSpared(visit, answers) {
	const { page } = visit;
	await visit.open("#/jobs?state=ready&queue=failures");
	await answers("only-notices", page.getByText("Only failure notices"));
	await button(page, "Delete all…").click();
	await dialogOf(page).getByText("No job matches").waitFor();
}

async function waitsAreSpared(visit, answers) {
	const { page } = visit;
	const dialog = dialogOf(page);
	await page.request.post(`${visit.url}api/v1/queues/mail/pause`, { data: {}, failOnStatusCode: true });
	await visit.open("#/jobs?state=delayed");
	await button(page, "Run all now…").click();

	await dialog.getByLabel("Also time out").click();
	await answers("time-out", button(dialog, "Run 4 jobs"));
	await dialog.getByLabel("Also time out").click();
	await answers("run", button(dialog, "Run 4 jobs"));
	await button(dialog, "Run 4 jobs").click();
	await dialog.getByText("Made ready 3 jobs").waitFor();
}

async function menuIsShort(visit) {
	const entries = async () => (await menuOf(visit.page).getByRole("listitem").allInnerTexts()).join(", ");
	await visit.open("#/");
	assert.equal(await entries(), "Overview, Pages, Queues, Jobs, Job classes, Workers, Cluster");

	await visit.open("#/channels");
	await visit.shows("No WebSocket app");
	assert.match(await entries(), /Channels/);
}
