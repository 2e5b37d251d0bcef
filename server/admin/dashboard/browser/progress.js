// How far is this import, and what did it log? Each answer is at most two clicks from the overview.

import { join } from "node:path";
import { views } from "./views.js";

/** Two jobs run: ImportLocal on the node, and ImportRemote, whose worker reports to the route. */
export async function progress(visit, options) {
	const { page } = visit;
	const row = (name) => page.locator("tr", { hasText: name });
	const output = page.getByRole("group", { name: "Output so far" });
	const report = (data) => page.request.post(new URL(options.route, visit.url).href, { data, failOnStatusCode: true });

	for (const width of [390, 1400]) {
		const look = async (name) => {
			await visit.checkMarkup();
			await screenshot(page, options, `progress-${name}-${width}`);
		};
		await page.setViewportSize({ width, height: 900 });
		await visit.open("#/");
		await page.locator("a.figure", { hasText: "Running" }).click();
		await row("ImportLocal").getByText("25% · 250 of 1,000").waitFor();
		await row("ImportRemote").getByRole("progressbar").waitFor();
		await look("workers");

		await page.getByRole("link", { name: "ImportLocal" }).click();
		await page.locator('progress[value="0.25"]').waitFor();
		await output.getByText("Skipped row 7").waitFor();
		await look("local");
	}

	visit.place = "a remote job without a total";
	await page.goBack();
	await page.getByRole("link", { name: "ImportRemote" }).click();
	await visit.shows("Nothing was logged to pogod");
	await page.locator("progress:indeterminate").waitFor();
	await screenshot(page, options, "progress-remote-silent");
	await report({ progress: { done: 0, total: 4 }, output: "Opened <x-markup>\n" });
	await page.locator("progress:not(:indeterminate)").waitFor();
	await output.getByText("Opened <x-markup>").waitFor();

	await visit.open("#/jobs");
	await row("ImportRemote").hover();
	await report({ progress: { done: 3, total: 4 } });
	await row("ImportRemote").getByText("75%").waitFor();

	await page.getByRole("link", { name: "Invoice" }).click();
	await ownDataFirst(visit);
	await views(visit, options);
}

/** The page is that of a mail of Laravel, whose result has a secret. */
async function ownDataFirst(visit) {
	visit.place = "a completed mail";
	await visit.page.getByRole("heading", { name: "Result" }).waitFor();
	await visit.shows("ada@example.org");
	const unwanted = /null|maxTries|hunter2/.exec(await visit.page.locator("main").textContent());
	if (unwanted) {
		visit.fault(`the page shows ${unwanted}`);
	}

	await visit.page.getByRole("button", { name: "Whole" }).click();
	await visit.shows("maxTries");
}

export async function screenshot(page, { screenshots }, name) {
	if (screenshots) {
		await page.screenshot({ path: join(screenshots, `${name}.png`), fullPage: true, caret: "initial" });
	}
}
