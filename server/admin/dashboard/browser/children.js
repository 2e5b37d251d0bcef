// Jobs with children. Its view is a parent that has failed. Another one waits for a child in the queue films.

import assert from "node:assert/strict";
import { screenshot } from "./progress.js";
import { checkWidth, checkWithAxe } from "./views.js";

export async function children(visit, options) {
	const look = async (name) => {
		for (const width of [1400, 390]) {
			await visit.page.setViewportSize({ width, height: 900 });
			await checkWidth(visit);
			await screenshot(visit.page, options, `children-${name}-${width}`);
		}
		await visit.checkMarkup();
		await checkWithAxe(visit);
	};

	await visit.open("#/jobs?queue=albums");
	await visit.shows("12 of 15, 2 failed");
	await look("list");
	await followLinks(visit, look);
	await retryChildrenAndCancel(visit, look);
	await retryParent(visit, options.views[0].view, look);
}

const button = (within, name) => within.getByRole("button", { name });
const dialogOf = (page) => page.locator("dialog[open]");
const rowsOf = (page) => page.getByRole("table", { name: "Children" }).locator("tbody tr");

async function followLinks(visit, look) {
	const { page } = visit;
	await visit.open("#/jobs?queue=films");
	await page.getByRole("link", { name: /^job / }).click();
	assert.match(await rowsOf(page).first().innerText(), /Failed[^]*Torn/);
	assert.equal(await button(page, /Run now|Time out|signal/).count(), 0);
	await visit.shows("Failed try 1 of fetch");
	await look("waiting");

	await rowsOf(page).first().getByRole("link").click();
	await visit.shows("in its step resize");
	await look("child");
	await page.locator(".callout").getByRole("link").click();
	await page.getByRole("link", { name: "Next" }).click();
	await visit.shows("11 to 15 of 15");
	await page.getByRole("link", { name: "Completed", exact: true }).click();
	await visit.shows("1 to 10 of 12");
	await visit.shows("Its job is no longer kept");
}

async function retryChildrenAndCancel(visit, look) {
	const { page } = visit;
	await button(page, "Retry 2 failed children").click();
	await visit.shows("Retried 2 failed children.");
	await page.getByRole("link", { name: "14 of 15", exact: true }).waitFor();

	await button(page, "Delete and cancel children").click();
	await visit.shows("It cancels 1 unfinished child");
	await look("delete");
	visit.expectedStatus = 404; // a poll may cross the deletion
	await button(dialogOf(page), "Delete").click();
	await visit.shows("are being cancelled");
}

async function retryParent(visit, view, look) {
	const { page } = visit;
	await visit.open(view);
	await visit.shows("12 of 14, 2 failed");
	assert.equal(await button(page, "Retry 2 failed children").count(), 0);

	await button(page, "Retry with failed children…").click();
	await visit.shows("It runs 2 failed children again, and keeps the results of 12 completed children.");
	await look("retry");
	await button(dialogOf(page), "Retry").click();
	await page.locator(".tally").getByText("14 of 14").waitFor();
}
