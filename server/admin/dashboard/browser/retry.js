// From the overview to the failed jobs of one reason, and their retry, with Tab and Enter alone.

const mostTabs = 150;

export async function retry(visit, { reason, count }) {
	const { page } = visit;
	const jobs = count === "1" ? "1 job" : `${count} jobs`;
	const dialog = page.locator("dialog[open]");

	await visit.open("#/");
	await choose(page, page.getByRole("link").filter({ hasText: reason }));
	await page.waitForURL(({ hash }) => {
		const query = new URLSearchParams(hash.split("?")[1]);
		return hash.startsWith("#/jobs?") && query.get("state") === "failed" && query.has("reason");
	});

	visit.place = "the retry";
	await choose(page, page.getByRole("button", { name: "Retry all…" }));
	const confirm = dialog.getByRole("button", { name: `Retry ${jobs}`, exact: true, disabled: false });
	await confirm.waitFor();
	await dialog
		.getByRole("listitem")
		.filter({ hasText: reason })
		.filter({ hasText: new RegExp(`^\\s*${count} `) })
		.waitFor(); // what the group contains
	await visit.checkMarkup();
	await choose(page, confirm);

	await dialog.getByText(`Retried ${jobs}`).waitFor();
	await choose(page, dialog.getByRole("button", { name: "Close", exact: true }));
	await dialog.waitFor({ state: "detached" });
}

/** Presses Tab until one of the controls has the focus, and then Enter. */
export async function choose(page, controls) {
	await controls.first().waitFor();
	for (let tabs = 0; tabs <= mostTabs; tabs++) {
		if (await controls.evaluateAll((all) => all.includes(document.activeElement))) {
			await page.keyboard.press("Enter");
			return;
		}
		await page.keyboard.press("Tab");
	}
	throw new Error(`${mostTabs} presses of Tab do not reach ${controls}`);
}
