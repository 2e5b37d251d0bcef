// Uses the pages of docs/export.md in Chromium: node visit.mjs URL DIRECTORY-OF-THE-APPLICATION

import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { launch, patience } from "../../../../server/admin/dashboard/browser/visit.js";

const [site, application] = process.argv.slice(2);
const browser = await launch();

async function signIn(user) {
	const page = await browser.newPage({ baseURL: site });
	page.setDefaultTimeout(patience);
	page.on("pageerror", assert.ifError);
	await page.request.get(`/login/${user}`);
	return page;
}

async function startExport(page) {
	await page.goto("/exports");
	await page.getByRole("button", { name: "Export" }).click();
}

async function exportAndDownload(page) {
	const awaitBar = (percent) => page.waitForFunction((n) => document.querySelector("progress")?.value === n, percent);

	await startExport(page);
	await awaitBar(50);
	assert.equal((await page.request.get("/exports/1/download")).status(), 404);

	// The bar goes on after a request that is lost, and after one that fails.
	await page.route("**/progress", (route) => route.fulfill({ status: 502 }), { times: 1 });
	await page.route("**/progress", (route) => route.abort(), { times: 1 });
	rmSync(`${application}/storage/slow-7`);
	await awaitBar(75);
	rmSync(`${application}/storage/slow-10`);

	const [download] = await Promise.all([
		page.waitForEvent("download"),
		page.getByRole("link", { name: "Download" }).click(),
	]);
	await download.saveAs(`${application}/downloads/${download.suggestedFilename()}`);
}

async function seeFailure(page) {
	await startExport(page);
	await page.getByText("The export has failed").waitFor();
	await page.getByRole("button", { name: "Export" }).waitFor();

	const progress = await page.request.get("/exports/2/progress");
	assert.doesNotMatch((await page.content()) + (await progress.text()), /secret/);
}

try {
	await exportAndDownload(await signIn(1));
	await seeFailure(await signIn(2));
} finally {
	await browser.close();
}
