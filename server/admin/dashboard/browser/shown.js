// An action names the job as it was shown. If the job has moved on, the page says so, and the job is left alone.

import assert from "node:assert/strict";
import { Shop } from "./shop.js";
import { look } from "./views.js";

const button = (within, name) => within.getByRole("button", { name, exact: true });
const dialogOf = (page) => page.locator("dialog[open]");
const refusal = "changed since it was shown";

export async function shown(visit, { screenshots }) {
	const shop = new Shop(visit);
	visit.expectedStatus = 409;
	for (const check of [anotherWait, anotherSignal, nowItWaits, nowItRuns, tickedJobRuns]) {
		await check(visit, shop);
		await look(visit, `shown-${check.name}`, screenshots);
	}
}

const awaits = (name) => (job) => job.awaits?.name === name;

/** Opens a dialog about the wait for "approved", and confirms it when the page shows the wait for "paid". */
async function confirmLate(visit, shop, ask, verb) {
	const order = await shop.worked("order", "delayed");
	await visit.open(order.view);
	await ask(order);
	await shop.post("queues/work1/signals", { job: order.id, name: "approved" });
	await visit.shows("Waits for the signal paid");

	await button(dialogOf(visit.page), verb).click();
	await visit.shows(`${refusal}, so nothing was done: it now waits for the signal "paid"`);
	assert.ok(awaits("paid")(await shop.job(order)));
}

function anotherWait(visit, shop) {
	return confirmLate(visit, shop, () => button(visit.page, "Time out the wait").click(), "Time out the wait");
}

function anotherSignal(visit, shop) {
	const ask = async ({ id }) => {
		await button(visit.page, `Send a signal… to job ${id}`).click();
		await dialogOf(visit.page).getByLabel("Name").fill("paid");
	};
	return confirmLate(visit, shop, ask, "Send");
}

/** The list stands still under the pointer. */
async function nowItWaits(visit, shop) {
	const order = await shop.push("work1", "order", { delay: 3600 });
	await visit.open("#/jobs?state=delayed");
	const run = button(visit.page, `Run now job ${order.id}`);
	await run.hover();
	await shop.post(`queues/work1/jobs/${order.id}/run`);
	await shop.until(order, awaits("approved"));

	await run.click();
	await visit.shows(refusal);
	assert.ok(awaits("approved")(await shop.job(order)));
}

/** Opens a question about a delayed job, and confirms it when a worker runs the job. */
async function deleteLate(visit, shop, ask, verb) {
	const job = await shop.push("remote1", "done", { delay: 3600 });
	await ask(job);
	await shop.post(`queues/remote1/jobs/${job.id}/run`);
	await shop.take(`worker-${job.id}`);

	await button(dialogOf(visit.page), verb).click();
	await visit.shows(refusal);
	const { state, stopping = false } = await shop.job(job);
	assert.deepEqual([state, stopping], ["reserved", false]);
}

function nowItRuns(visit, shop) {
	const ask = async ({ view }) => {
		await visit.open(view);
		await button(visit.page, "Delete").click();
	};
	return deleteLate(visit, shop, ask, "Delete");
}

function tickedJobRuns(visit, shop) {
	const ask = async ({ id }) => {
		await visit.open("#/jobs?state=delayed");
		await visit.page.getByLabel(`Select job ${id}`).check();
		await button(visit.page, "Delete…").click();
	};
	return deleteLate(visit, shop, ask, "Delete 1 job");
}
