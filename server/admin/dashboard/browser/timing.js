// Which line of my code threw, and which step took the time? Each answer is three steps from the overview, on a
// telephone and on a desk. The views are a job that runs its last of 1,000 steps, a parent of 1,000 children, a job
// that waits for a signal, a scheduled one, and one that backs off.

import assert from "node:assert/strict";
import { join } from "node:path";
import { checkWidth, checkWithAxe } from "./views.js";

export async function timing(visit, { views, screenshots }) {
	const { page } = visit;
	const [long, parent, waiting, scheduled, backingOff] = views.map(({ view }) => view);

	for (const [width, colorScheme] of [
		[390, "dark"],
		[1400, "light"],
	]) {
		await page.setViewportSize({ width, height: 900 });
		await page.emulateMedia({ colorScheme });
		const look = async (name) => {
			visit.place = `${name}-${width}`;
			await visit.checkMarkup();
			await checkWidth(visit);
			await checkWithAxe(visit);
			if (screenshots) {
				const path = join(screenshots, `timing-${visit.place}.png`);
				await page.screenshot({ path, fullPage: true, caret: "initial" });
			}
		};

		await whichLineThrew(visit, look);
		await whichStepTookTheTime(visit, look);
		await manySteps(visit, long, look);
		await manyChildren(visit, parent, look);
	}

	const badge = () => page.locator(".heading .badge").innerText();
	await visit.open(long);
	assert.equal(await badge(), "Running");
	await visit.open(waiting);
	assert.equal(await badge(), "Waiting");
	assert.match(await page.locator(".heading .primary").innerText(), /^Send a signal/);
	await page.getByRole("button", { name: "Time out the wait" }).waitFor();
	await visit.open(scheduled);
	assert.equal(await badge(), "Scheduled");
	await visit.shows("Scheduled for");
	await visit.open(backingOff);
	assert.equal(await badge(), "Backing off");
	await visit.shows("Backs off after attempt 1, until");
}

const spanOf = (page, hasText) => page.locator(".span", { hasText });
const widthOf = async (row) => (await row.locator(".bar:visible").boundingBox()).width;

/** Goes from the overview to the jobs of a state, and to one of them. */
async function goToJob(visit, state, name) {
	const { page } = visit;
	await visit.open("#/");
	await page.getByRole("navigation", { name: "Views" }).getByRole("link", { name: /^Jobs/ }).click();
	await page.locator(`.tabs a[href*="state=${state}"]`).click();
	await page.locator('a[href^="#/job?"]', { hasText: name }).first().click();
	await page.getByRole("heading", { name, level: 1 }).waitFor();
}

async function assertOnScreen(element) {
	const { x, y, width, height } = await element.boundingBox();
	const screen = element.page().viewportSize();
	assert.ok(x + width <= screen.width && y + height <= screen.height, "the answer needs no scrolling");
}

async function whichLineThrew(visit, look) {
	const { page } = visit;
	await goToJob(visit, "failed", "ChargeCard");

	const line = page.locator(".culprit .file");
	assert.equal(await line.innerText(), "app/Jobs/Charge.php:12");
	await assertOnScreen(line);
	assert.doesNotMatch(await page.locator(".failure").innerText(), /Gateway\.php|releases/);
	await look("failed");

	await page.getByText("1 vendor frame", { exact: true }).first().click();
	await page.locator(".file:visible", { hasText: /^vendor\/acme\/pay\/src\/Gateway\.php:17$/ }).waitFor();
	await page.getByText("Caused by LogicException: 402 Payment Required").click();
	await page.getByText("Original text").click();

	await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
	await page.getByRole("button", { name: "Copy the text" }).click();
	await visit.shows("Copied the text");
	const copied = await page.evaluate(() => navigator.clipboard.readText());
	assert.match(copied, /^LogicException: 402 [^]*\/my shop\/releases\/12\/app\/Jobs\/Charge\.php\(12\)[^]*\{main\}/);
	await look("unfolded");
}

async function whichStepTookTheTime(visit, look) {
	const { page } = visit;
	await visit.open("#/jobs?state=delayed");
	await page.getByRole("row").filter({ hasText: "ShipOrder" }).locator("p:visible", { hasText: "last run" }).waitFor();

	await goToJob(visit, "delayed", "ShipOrder");

	const longest = page.locator(".longest");
	assert.match(await longest.innerText(), /^Longest: render-invoice, [\d.]+ s$/);
	await assertOnScreen(longest);

	const [slow, quick] = [await widthOf(spanOf(page, "render-invoice")), await widthOf(spanOf(page, "mail"))];
	assert.ok(slow > 100 && slow > quick && quick >= 3, `the bars have ${slow} and ${quick} px`);
	assert.match(await spanOf(page, "before-review").innerText(), /of 1 d$/);
	await look("steps");
}

async function manySteps(visit, view, look) {
	const { page } = visit;
	await visit.open(view);
	await spanOf(page, "Running now").waitFor();
	await spanOf(page, "page 617").waitFor();
	assert.ok((await page.locator(".span").count()) <= 16);
	await look("many-steps");

	const folds = page.getByRole("button", { name: /^Unfold / });
	while ((await folds.count()) > 0) {
		await folds.first().click();
	}
	assert.equal(await spanOf(page, /^page \d+/).count(), 999);
	await checkWidth(visit);
}

async function manyChildren(visit, view, look) {
	const { page } = visit;
	await visit.open(view);
	await visit.shows("1 to 10 of 1,000");
	await page.getByRole("link", { name: "Completed", exact: true }).click();

	const row = (hasText) => page.getByRole("table", { name: "Children" }).getByRole("row").filter({ hasText });
	assert.match(await row("file: 3.webp").locator("td").last().innerText(), /^[\d.]+ m?s$/);
	assert.ok((await widthOf(row("file: 3.webp"))) > (await widthOf(row("file: 10.webp"))));
	assert.doesNotMatch(await page.locator("main").textContent(), /not for all eyes/);
	await look("children");
}
