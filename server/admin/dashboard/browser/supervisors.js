// The supervisors in the view of workers.

import { choose } from "./retry.js";
import { views } from "./views.js";

/** Goes from a process to its job and back, and stops the job. The only supervisor must run it. */
export async function supervised(visit, options) {
	await views(visit, options);

	const { page } = visit;
	const toJob = page.locator(`.supervisor a[href$="id=${options.job}"]`);
	await visit.open("#/workers");
	await choose(page, toJob);
	await choose(page, page.locator('.facts a[href^="#/workers?match="]'));
	await choose(page, toJob);

	visit.place = "the question";
	const dialog = page.locator("dialog[open]");
	await choose(page, page.getByRole("button", { name: "Stop", exact: true }));
	await dialog.getByText("Its supervisor kills its process").waitFor();
	await choose(page, dialog.getByRole("button", { name: "Stop", exact: true }));
	await visit.shows("The job was asked to stop.");
}

/** Among 200 supervisors, it unfolds one, turns the page, searches, and finds the silent one: options.worker. */
export async function fleet(visit, options) {
	await views(visit, options);

	const { page } = visit;
	const unfolded = page.locator(".supervisor[open]");
	await visit.open("#/workers");
	if ((await unfolded.count()) > 0) {
		visit.fault("one of many supervisors is unfolded from the start");
	}
	await choose(page, page.locator(".supervisor > summary").first());
	await unfolded.getByRole("cell", { name: "Stopping" }).waitFor();

	await page.getByRole("link", { name: "Next" }).click();
	await visit.shows("21 to 40 of 200");
	await page.getByLabel("Find a remote worker").fill("POD-031/");
	await unfolded.getByText("pod-031/").waitFor();

	await visit.open("#/workers");
	await page.getByRole("link", { name: options.worker }).click();
	await unfolded.getByText("No node has heard of it").waitFor();
}
