// Finds a failing scheduled task and its error from the overview, on a narrow and on a wide screen. Then forgets it.

import { choose } from "./retry.js";

/** The task's name must be the only one with this text, and the reason must be in the last line of its output. */
export async function scheduled(visit, { task, reason }) {
	const { page } = visit;
	const isRead = () => page.getByRole("group", { name: "Output" }).filter({ hasText: reason }).first().waitFor();

	for (const width of [390, 1400]) {
		await page.setViewportSize({ width, height: 900 });
		await visit.open("#/");
		visit.place = `from the verdict at ${width} px`;
		await page.getByRole("region", { name: "Health" }).getByRole("link", { name: task }).click();
		await isRead();
		await visit.checkMarkup();

		await visit.open("#/");
		visit.place = `from the navigation at ${width} px`;
		await page.getByRole("navigation").getByRole("link", { name: "Schedules" }).click();
		await page.getByRole("table", { name: "Scheduled tasks" }).getByRole("link", { name: task }).click();
		await isRead();
	}

	visit.place = "forgetting it";
	visit.expectedStatus = 404; // its view may ask once more
	await choose(page, page.getByRole("button", { name: "Forget", exact: true }));
	await choose(page, page.locator("dialog[open]").getByRole("button", { name: "Forget", exact: true }));
	await page.getByRole("table", { name: "Scheduled tasks" }).waitFor();
	await page.getByRole("link", { name: task }).waitFor({ state: "hidden" });
}
