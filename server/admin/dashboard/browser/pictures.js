// The pictures of the manual, from the demo's shop. scripts/pictures.sh starts that.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";

const mostBytes = 120_000;

// The shop makes a lookbook every three minutes, and four in five of them fail.
const longestWait = 15 * 60_000;

export async function pictures(visit, { screenshots }) {
	const { page } = visit;
	const save = async (name, clip) => {
		await page.evaluate(() => document.fonts.ready);
		const picture = await page.screenshot({ clip, caret: "initial" });
		assert.ok(picture.length < mostBytes, `${name} has ${picture.length} bytes`);
		writeFileSync(join(screenshots, name), picture);
	};

	await page.setViewportSize({ width: 1100, height: 2000 });
	await openJob(visit, "queue=lookbooks&state=failed", () => true);
	await save("dashboard-children.png", await downTo(page, page.getByRole("table", { name: "Children" })));

	// A failed attempt would show a stack trace, with the path of the checkout.
	await openJob(visit, "queue=shipping&state=delayed", (job) => job.awaits?.kind === "sleep" && job.attempts === 0);
	await save("dashboard-steps.png", await downTo(page, page.locator(".bars")));

	await visit.open("#/jobs?state=failed");
	await save("dashboard-failed.png", await downTo(page, page.getByRole("columnheader", { name: "Reason" })));

	await page.setViewportSize({ width: 1400, height: 492 });
	await visit.open("#/");
	await visit.shows("Page time p95");
	await save("dashboard.png");
}

/** Waits until the shop has a suitable job, and opens its view. */
async function openJob(visit, filter, suits) {
	for (const end = Date.now() + longestWait; Date.now() < end; await pause(1000)) {
		const answer = await visit.page.request.get(`${visit.url}api/v1/jobs?${filter}`, { failOnStatusCode: true });
		const job = (await answer.json()).jobs.findLast(suits);
		if (job) {
			await visit.open(`#/job?queue=${job.queue}&id=${job.id}`);
			return;
		}
	}
	throw new Error(`the shop has no suitable job with ${filter}`);
}

/** Returns the area beside the menu, from the top to the end of the card that has this content. */
async function downTo(page, content) {
	const card = await page.locator("section.card", { has: content }).boundingBox();
	const { x, width } = await page.locator("main").boundingBox();
	return { x, y: 0, width, height: card.y + card.height + 14 };
}
