// Each figure of the overview is that of the API.

import { isDeepStrictEqual } from "node:util";
import { amount, duration, span } from "../src/format.js";
import { eventually } from "./visit.js";

export async function figures(visit, { views: [{ view, shows }] }) {
	await visit.open(view);
	for (const text of shows) {
		await visit.shows(text);
	}

	// Rates and ages move, so both sides are read until they meet. There is no rate until a step is over.
	let shown, wanted;
	const agree = async () => {
		[shown, wanted] = await Promise.all([onPage(visit.page), byAPI(visit)]);
		return isDeepStrictEqual(shown, wanted) && !wanted.Pushed.startsWith("–");
	};
	if (!(await eventually(agree))) {
		visit.fault(`the page has ${JSON.stringify(shown)}, and the API ${JSON.stringify(wanted)}`);
	}
}

function onPage(page) {
	return page.locator("main").evaluate((main) => {
		const text = (parent, selector) => parent.querySelector(selector).textContent.trim();
		const all = [...main.querySelectorAll(".figure")].map((figure) => [
			text(figure, ".label"),
			`${text(figure, ".value")}, ${text(figure, ".note")}`,
		]);
		return { ...Object.fromEntries(all), Health: text(main, ".health .aside") };
	});
}

async function byAPI({ page, url }) {
	const get = async (path) => (await page.request.get(`${url}api/v1/${path}`)).json();
	const [{ jobs, oldest, processes, pages, nodes, queues }, hour] = await Promise.all([
		get("overview"),
		get("history?range=hour"),
	]);

	const aMinute = (series) => {
		const over = series.slice(-7, -1).filter((n) => n !== null);
		return amount(over.length ? (6 * over.reduce((a, b) => a + b)) / over.length : null);
	};
	const waited = Math.floor((Date.now() - Date.parse(oldest.since)) / 1000);

	return {
		Pushed: `${aMinute(hour.pushed)}, jobs a minute`,
		Completed: `${aMinute(hour.done)}, jobs a minute`,
		Ready: `${jobs.ready}, and ${jobs.delayed} delayed`,
		"Oldest wait": `${span(waited)}, in ${oldest.queue}`,
		Running: `${jobs.reserved}, on ${processes.total} processes`,
		Failed: `${jobs.failed}, ${aMinute(hour.failed)} more a minute`,
		Pages: `${pages.requests}, in the last 5 minutes`,
		"Failed pages": `${pages.failed}, ${Math.floor((100 * pages.failed) / pages.requests)}% of them`,
		"Median page time": `${duration(pages.p50)}, half are quicker`,
		"Page time p95": `${duration(pages.p95)}, 1 in 20 takes longer`,
		Health: `${nodes.total} node · ${queues.total} queues · ${processes.total} worker processes · no\u00a0backup\u00a0yet`,
	};
}
