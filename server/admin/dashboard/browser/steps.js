// Jobs with steps on a telephone. Its views are two jobs that wait, of which the second has 999 steps, and two that
// have failed.

import assert from "node:assert/strict";
import { choose } from "./retry.js";
import { checkWithAxe } from "./views.js";

export async function steps(visit, { views }, anotherVisit) {
	const [short, long, resumed, restarted] = views.map(({ view }) => view);
	await visit.page.setViewportSize({ width: 390, height: 900 });

	await signalAndWake(visit, short);
	await unfoldAndTimeOut(visit, long, anotherVisit);
	await retryInBothWays(visit, resumed, restarted);
}

const button = (within, name) => within.getByRole("button", { name });
const dialogOf = (page) => page.locator("dialog[open]");
const titlesOf = async (page) => (await page.locator(".timeline h3").allInnerTexts()).map((text) => text.split('"')[0]);

/** Sends a signal by keyboard. Without a name, it leaves the one that is filled in. */
async function signal({ page }, { name, value = "" }) {
	const dialog = dialogOf(page);
	await choose(page, button(page, "Send a signal…"));
	if (name) {
		await dialog.getByLabel("Name").fill(name);
	}
	await dialog.getByLabel("Value").fill(value);
	await choose(page, button(dialog, "Send"));
}

/** Presses a button, and says yes to a question that has this text. */
async function confirm({ page }, verb, text) {
	await button(page, verb).click();
	await button(dialogOf(page).filter({ hasText: text }), verb).click();
}

async function signalAndWake(visit, view) {
	const { page } = visit;
	await visit.open(view);
	assert.equal(await page.locator('.pushed a[href^="#/job?queue=receipts&id="]').count(), 20);
	assert.doesNotMatch(await page.locator("main").textContent(), /not for all eyes/);

	await signal(visit, { name: "early" });
	await visit.shows("It keeps the signal until it does");
	await signal(visit, { name: "early", value: "2" });
	await visit.shows("keeps its first value");

	await signal(visit, { value: '1, "name": "other"' });
	await visit.shows("The value is not JSON");
	await checkWithAxe(visit);
	await page.keyboard.press("Escape");

	await signal(visit, { value: "12345678901234567891" });
	await visit.shows("has woken the job");
	await visit.shows("Sleeps at nap");
	await visit.shows("Value 12345678901234567891");
	await visit.shows("sent through the API");
	await visit.checkMarkup();
	assert.deepEqual(await titlesOf(page), [
		"Pushed",
		"Step ",
		"Step receipts",
		"Signal early",
		"Signal ",
		"Went to sleep",
		"Sleeps at nap",
	]);

	await confirm(visit, "Run now", "The sleep “nap” ends");
	await visit.shows("ended early");
	await confirm(visit, "Run again", "All its steps run again");
	await page.getByRole("heading", { name: "Run again", exact: true }).waitFor();
}

async function unfoldAndTimeOut(visit, view, anotherVisit) {
	const { page } = visit;
	await visit.open(view);
	assert.equal(await page.locator(".step").count(), 10);
	await page.locator("summary", { hasText: "977 KiB" }).click();
	await visit.shows("x".repeat(600));
	await choose(page, button(page, "Show 988 more steps"));
	await visit.shows("page 500");
	await page.keyboard.press("Enter");
	await visit.shows("Show 988 more steps");

	// Somebody else times the wait out while the form is open.
	await button(page, "Send a signal…").click();
	const other = await anotherVisit();
	await other.open(view);
	await confirm(other, "Time out the wait", "times out");
	await other.shows("timed out after");

	visit.expectedStatus = 409;
	await button(dialogOf(page), "Send").click();
	await visit.shows("too late");
}

async function retryInBothWays(visit, resumed, restarted) {
	const { page } = visit;
	const dialog = dialogOf(page);

	await visit.open(resumed);
	await choose(page, button(page, "Retry…"));
	await visit.shows("and “receipts”. The step that failed runs again");
	await visit.checkMarkup();
	await checkWithAxe(visit);
	await choose(page, button(dialog, "Retry"));
	await page.getByRole("heading", { name: "Retried" }).waitFor();
	const titles = (await titlesOf(page)).slice(2, 6);
	assert.deepEqual(titles, ["Step receipts", "Attempt 1 threw an error", "The job failed", "Retried"]);
	await visit.shows("The step label has thrown.");

	await visit.open(restarted);
	await button(page, "Retry…").click();
	await dialog.getByLabel("From the start").check();
	await button(dialog, "Retry").click();
	await page.getByRole("heading", { name: "Retried" }).waitFor();

	await visit.open("#/jobs?state=failed");
	await button(page, "Retry all…").click();
	await dialog.getByLabel("from the start").check();
	await button(dialog, "Retry 1 job").click();
	await visit.shows("Retried 1 job");
}
