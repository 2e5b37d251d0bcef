// Nothing moves under a pointer or a finger, and a click that was meant for something else does nothing.

import assert from "node:assert/strict";
import { join } from "node:path";
import { Hand } from "./hand.js";
import { Shop } from "./shop.js";
import { checkWithAxe } from "./views.js";

export async function steady(visit, { screenshots }, anotherVisit) {
	const shop = new Shop(visit);
	const hand = await Hand.on(visit.page);
	await reasonsGrowAbove(visit, hand, shop, screenshots);
	await buttonChangesItsMeaning(visit, hand, shop);
	await rowStaysUnderAFinger(await anotherVisit(), shop);
}

const rowAt = (page, point) =>
	page.evaluate(({ x, y }) => document.elementFromPoint(x, y).closest("tr").querySelector("a").hash, point);

async function reasonsGrowAbove(visit, hand, shop, screenshots) {
	const { page } = visit;
	const failed = [];
	for (let i = 0; i < 3; i++) {
		failed.push(await shop.worked("The card was declined", "failed"));
	}
	const { id, view } = failed[1];

	await visit.open("#/jobs?state=failed");
	const point = await hand.aim(page.getByRole("button", { name: `Retry job ${id}` }));
	await shop.worked("The mailbox is full", "failed");
	await shop.worked("No such address", "failed");
	await shop.post("queues/work1/pause");
	await visit.shows("No such address");
	await hand.rest();
	await hand.click(point);
	await visit.shows("Retried as a new job");
	assert.deepEqual(hand.changes, [`POST queues/work1/failed/${id}/retry`]);

	visit.place = "the row of the retried job";
	await page.locator("tr.left").waitFor();
	assert.equal(await rowAt(page, point), view);
	assert.equal(await page.locator("tr.left").getByRole("button").count(), 0);
	await checkWithAxe(visit);
	if (screenshots) {
		await page.screenshot({ path: join(screenshots, "row-has-left.png"), caret: "initial" });
	}
	await page.mouse.move(0, 0);
	await page.locator("tr.left").waitFor({ state: "detached" });
}

/** The time for which a new button takes no click stands still here. */
async function buttonChangesItsMeaning(visit, hand, shop) {
	const { page } = visit;
	await visit.open("#/queues");
	const point = await hand.aim(page.getByRole("button", { name: "Pause idle1" }));
	await hand.devtools.send("Animation.setPlaybackRate", { playbackRate: 0 });
	await shop.post("queues/idle1/pause");
	await page.getByRole("button", { name: "Resume idle1" }).waitFor();

	hand.changes = [];
	await hand.click(point);
	await hand.rest();
	assert.deepEqual(hand.changes, []);

	await hand.devtools.send("Animation.setPlaybackRate", { playbackRate: 1 });
	await page.getByRole("button", { name: "Resume idle1" }).click();
	await visit.shows("Resumed idle1");
}

/** A paused schedule goes to the top of its list, but only when the finger has left. */
async function rowStaysUnderAFinger(visit, shop) {
	const { page } = visit;
	const hand = await Hand.on(page, { touch: true });
	await visit.open("#/schedules");
	const { x, y } = await page.getByRole("cell", { name: "daily2" }).first().boundingBox();
	const point = { x: x + 200, y: y + 10 };

	await hand.devtools.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [point] });
	await shop.post("schedules/daily2/pause");
	await page.getByRole("button", { name: "Resume daily2" }).waitFor();
	assert.equal(await rowAt(page, point), "#/schedule?name=daily2");

	await hand.devtools.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
	await page.locator("tbody tr").first().getByRole("link", { name: "daily2" }).waitFor();
}
