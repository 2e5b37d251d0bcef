// The export of the demo's shop. Its queue is paused at first.

import assert from "node:assert/strict";
import { text } from "node:stream/consumers";
import { screenshot } from "./progress.js";

export async function demo(visit, options, begin) {
	const { page } = visit;
	const link = (on) => on.getByRole("link", { name: "Download" });
	// Without its timer, a page learns only through the hub.
	const stopTimer = (on) => on.addInitScript(() => (window.setInterval = () => 0));

	await stopTimer(page);
	await page.setViewportSize({ width: 390, height: 500 });
	await visit.load("");
	const subscribed = new Promise((resolve) => {
		page.on("websocket", (socket) =>
			resolve(socket.waitForEvent("framereceived", ({ payload }) => payload.includes("subscription_succeeded"))),
		);
	});
	await Promise.all([page.waitForEvent("websocket"), page.getByRole("button", { name: "Export" }).click()]);
	await subscribed;
	await visit.shows("Waiting for a worker");

	const { page: late } = await begin();
	await stopTimer(late);
	await late.routeWebSocket(/\/app\//, async (socket) => {
		await link(page).waitFor();
		socket.connectToServer();
	});
	await late.goto(page.url());
	await late.getByText("Waiting for a worker").waitFor();

	const values = await page.getByRole("progressbar").evaluateHandle((bar) => {
		const seen = new Set();
		new MutationObserver(() => seen.add(bar.position)).observe(bar, { attributes: true });
		return seen;
	});
	await page.request.post(`${options.origins[0]}api/v1/queues/downloads/resume`, { data: {}, failOnStatusCode: true });
	await page.waitForFunction((seen) => seen.size > 8, values);
	await screenshot(page, options, "demo-running");

	await link(late).waitFor();
	await page.reload();
	const [download] = await Promise.all([page.waitForEvent("download"), link(page).click()]);
	assert.match(await text(await download.createReadStream()), /^order,customer,cents\n(.+\n){500}$/);
	await screenshot(late, options, "demo-done");

	await visit.load("downloads/unknown");
	await visit.shows("no longer kept");
}
