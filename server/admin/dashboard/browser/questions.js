// Everyday questions have their answers within three steps from the overview, on a telephone and on a desk.

import { join } from "node:path";
import { checkWithAxe } from "./views.js";

export async function questions(visit, { views: [{ view: overview }], queue, screenshots }) {
	const { page } = visit;
	const follow = (name) => page.getByRole("navigation", { name: "Views" }).getByRole("link", { name }).click();
	const row = (hasText) => page.getByRole("row").filter({ hasText });
	const answers = (name, answer) => checkAnswer(visit, name, answer, screenshots);

	async function didTheMailGoOut() {
		await follow("Jobs");
		await page.getByLabel("Search jobs").fill("order: 4711");
		await page.keyboard.press("Enter");

		await page.getByText("2 jobs", { exact: true }).waitFor();
		await visit.shows("Completed jobs reach back");
		await answers("search", row("OrderShipped").getByText("Completed"));
	}

	async function whichJobGotSlow() {
		await follow("Job classes");
		await answers("names", row("RenderInvoice").getByText("Slower since the reload"));
		await row("RenderInvoice").getByRole("link").first().click();
		await answers("name", page.locator(".callout").getByText("Slower since the reload"));
	}

	async function whenWillTheBacklogClear() {
		await answers("overview", row(queue).getByText("clears in about"));
		await follow("Queues");
		await page.getByRole("heading", { name: "Queues", exact: true }).waitFor();
		await answers("queues", row(queue).getByText("clears in about"));
		await page.getByRole("link", { name: queue, exact: true }).click();
		await answers("queue", page.getByText("The backlog clears in about"));
	}

	for (const width of [390, 1400]) {
		await page.setViewportSize({ width, height: 900 });
		for (const ask of [didTheMailGoOut, whichJobGotSlow, whenWillTheBacklogClear]) {
			await visit.open(overview);
			await ask();
		}
	}
}

/** Waits for the element that answers a question, and checks that it and its page can be read. */
export async function checkAnswer(visit, name, answer, screenshots) {
	const { page } = visit;
	visit.place = `${name}-${page.viewportSize().width}`;
	await answer.waitFor();
	await visit.settled();
	if (await answer.evaluate(isCutOff)) {
		visit.fault("the answer is cut off");
	}
	await visit.checkMarkup();
	await checkWithAxe(visit);
	if (screenshots) {
		const path = join(screenshots, `questions-${visit.place}.png`);
		await page.screenshot({ path, fullPage: true, caret: "initial" });
	}
}

function isCutOff(element) {
	return element.scrollWidth > element.clientWidth || element.getBoundingClientRect().right > innerWidth;
}
