// Finds a remote worker by its name, and frees its job with Tab and Enter alone.

import { choose } from "./retry.js";
import { views } from "./views.js";

/** It looks at the views first, while the worker still has the job. There must be another remote worker too. */
export async function free(visit, options) {
	await views(visit, options);

	const { page } = visit;
	const dialog = page.locator("dialog[open]");
	await visit.open("#/workers");
	await page.getByLabel("Find a remote worker").fill(options.worker);
	await visit.shows("1 of 1 busy");

	visit.place = "the question";
	await choose(page, page.getByRole("button", { name: `Free job ${options.job}`, exact: true }));
	await dialog.getByText("may run twice").waitFor();
	await dialog.getByText(options.worker).waitFor();
	await visit.checkMarkup();
	await choose(page, dialog.getByRole("button", { name: "Free job", exact: true }));
	await visit.shows("Freed the job.");
}
