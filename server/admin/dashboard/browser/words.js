// Figures say what they count, and messages say what has happened, in the words of the page.

import assert from "node:assert/strict";
import { Shop } from "./shop.js";
import { look } from "./views.js";

const button = (within, name) => within.getByRole("button", { name, exact: true });
const dialogOf = (page) => page.locator("dialog[open]");

/** The schedule often1 must have missed slots, and the node must have served a page. */
export async function words(visit, { screenshots }) {
	const shop = new Shop(visit);
	for (const check of [recentPages, served, backfill, reasonOfNoJob, runAgain, refusedForm, wayToACluster]) {
		await check(visit, shop);
		await look(visit, `words-${check.name}`, screenshots);
	}
}

async function recentPages(visit) {
	await visit.open("#/");
	await visit.page.getByRole("link", { name: "in the last 5 minutes" }).click();
	await visit.page.locator('.choice [aria-current="true"]', { hasText: "5 min" }).waitFor();
	await visit.page.getByRole("table", { name: "Routes" }).waitFor();
}

async function served(visit) {
	await visit.open("#/workers");
	await visit.shows("Served and failed count from the node's start");
}

/** Somebody else back-fills while the question is open. */
async function backfill(visit, shop) {
	const { page } = visit;
	await shop.post("schedules/often1/pause");
	const { slots } = await shop.get("schedules/often1/missed");
	await visit.open("#/schedule?name=often1");
	await page.getByRole("button", { name: "Back-fill" }).click();
	await shop.post(`schedules/often1/backfill-missed?${new URLSearchParams({ from: slots[0], to: slots.at(-1) })}`);

	await dialogOf(page).getByRole("button", { name: "Back-fill" }).click();
	await page.locator(".message.bad", { hasText: "Nothing was pushed" }).waitFor();
	await page.getByText(new RegExp(`For the slot of .*${slots.at(-1).slice(13, 19)}`)).waitFor();
	await visit.shows("Runs on schedule");
}

async function reasonOfNoJob(visit, shop) {
	const { page } = visit;
	await shop.worked("The card was declined", "failed");
	await visit.open("#/");
	await page.getByRole("table", { name: "Failures by reason" }).getByRole("link").click();
	await page.locator(".chip", { hasText: "The card was declined" }).waitFor();

	await shop.post("jobs/delete", { state: "failed" });
	await page.waitForResponse(async (r) => r.url().includes("/reasons") && (await r.json()).reasons.length === 0);
	await page.mouse.move(0, 0);
	await visit.shows("No job matches");
	assert.match(await page.locator(".chip").innerText(), /The card was declined/);
}

async function runAgain(visit, shop) {
	const { id, view } = await shop.worked("done", "completed");
	await shop.post(`queues/work1/jobs/${id}/rerun`);
	await visit.open(view);
	await visit.shows(`Job ${id} was run again`);
	assert.doesNotMatch(await visit.page.locator("main").innerText(), /retr/i);
}

async function refusedForm(visit) {
	const { page } = visit;
	visit.expectedStatus = 400;
	await visit.open("#/queue?name=idle1");
	await button(page, "Limit… idle1").click();
	await button(dialogOf(page), "Override").click();
	await dialogOf(page).getByRole("alert").getByText("group concurrency and group rate").waitFor();
}

async function wayToACluster(visit) {
	await visit.open("#/cluster");
	await visit.shows("To begin, stop this node");
}
