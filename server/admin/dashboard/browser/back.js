// Back returns to the row that was opened, also if the list had to load more to reach it.

import { eventually } from "./visit.js";

export async function back(visit, { views: [{ view }], count }) {
	const { page } = visit;
	const rows = page.locator("main a.row");
	const last = rows.nth(count - 1);

	await visit.open(view);
	await page.getByRole("button", { name: "Show more" }).click();
	await last.scrollIntoViewIfNeeded();
	const address = await last.getAttribute("href");
	await last.click();
	await page.waitForURL(({ hash }) => hash === address);
	await visit.settled();

	visit.place = "after Back";
	await page.goBack();
	const isThere = () =>
		page.evaluate((href) => {
			const { top, bottom } = document.activeElement.getBoundingClientRect();
			return document.activeElement.getAttribute("href") === href && top >= 0 && bottom <= innerHeight;
		}, address);
	if (!(await eventually(isThere))) {
		visit.fault("the row is not on the screen, with the focus");
	}
}
