// From an id in a ticket to its newest job, which was stopped, and its next run.

export async function trail(visit, { job }) {
	const { page } = visit;
	const dialog = page.locator("dialog[open]");

	await page.setViewportSize({ width: 390, height: 900 });
	await visit.open("#/jobs");
	await page.getByRole("searchbox", { name: "Search jobs" }).fill(job);
	await page.keyboard.press("Enter");
	await page.locator(".chip").waitFor();
	await page.locator("tr", { hasText: "Stopped" }).locator("a.row").click();

	visit.place = "the newest job";
	await visit.shows(`as job ${job}`);
	await visit.shows("Retried with a corrected payload");
	await visit.checkMarkup();

	await page.getByRole("button", { name: "Run again" }).click();
	await dialog.getByRole("button", { name: "Run again" }).click();
	await page.getByRole("heading", { name: "Run again", exact: true }).waitFor();
}
