// The page while its node is frozen or stopped.

import assert from "node:assert/strict";
import { look } from "./views.js";
import { eventually, haveDone } from "./visit.js";

/** Each screen with the verdict that it has while all is well. */
const verdicts = new Map([
	["#/", "All is well"],
	["#/cluster", "All 3 nodes are up"],
]);

const bannerOf = (page) => page.getByRole("alert").getByText("This page keeps trying");

/** The node must be one of three. The page's clock is put forward, so the 15 seconds hold on a slow machine too. */
export async function outage(first, { screenshots }, anotherVisit) {
	await first.open("#/");
	const menu = await first.page.locator("nav li a").evaluateAll((links) => links.map(({ hash }) => hash));
	const screens = new Map();
	for (const view of menu) {
		const visit = screens.size === 0 ? first : await anotherVisit();
		visit.mayBeAway = true;
		visit.expectedStatus = 503; // while the node stops and starts
		await visit.page.setViewportSize({ width: 390, height: 400 });
		await visit.page.clock.install();
		await visit.page.addInitScript(noteAnswers);
		await visit.open(view);
		screens.set(view, visit);
	}

	const allAreWell = async () => {
		for (const [view, visit] of screens) {
			await bannerOf(visit.page).waitFor({ state: "detached" });
			await visit.shows(verdicts.get(view) ?? "");
			const isGreen = async () => (await visit.page.evaluate(greenThings)).length > 0;
			assert.ok(await eventually(isGreen), `${view} has nothing green`);
		}
	};

	await allAreWell();
	for (const [begin, end] of [
		["freeze", "thaw"],
		["stop", "start"],
	]) {
		await haveDone(begin);
		for (const [view, visit] of screens) {
			visit.place = `${view} after the ${begin}`;
			await staySilent(visit.page, 15_000);
			await knowsNothing(visit, verdicts.get(view));
		}
		if (begin === "stop") {
			for (const view of verdicts.keys()) {
				await look(screens.get(view), `outage-${view.slice(2) || "overview"}`, screenshots);
			}
		}
		await haveDone(end);
		await allAreWell();
	}
}

/** Runs in the page. */
function noteAnswers() {
	const { text } = Response.prototype;
	Response.prototype.text = async function () {
		const body = await text.call(this);
		if (this.ok) window.answeredAt = Date.now();
		return body;
	};
}

/** Puts the page's clock forward until its last answer is so old. One may still have been on its way. */
async function staySilent(page, milliseconds) {
	const age = () => page.evaluate(() => Date.now() - window.answeredAt);
	for (let left; (left = milliseconds - (await age())) > 0;) {
		await page.clock.runFor(Math.ceil(left));
	}
}

/** Runs in the page. */
function greenThings() {
	const isGreen = (colour) => {
		const [red, green, blue] = colour.match(/[\d.]+/g).map(Number);
		return green > 1.5 * red && green > 1.3 * blue;
	};
	const styles = (element) => [getComputedStyle(element), getComputedStyle(element, "::before")];
	return [...document.querySelectorAll("body *")]
		.filter((element) => styles(element).some((style) => isGreen(style.color) || isGreen(style.backgroundColor)))
		.map((element) => element.outerHTML.slice(0, 100));
}

async function knowsNothing(visit, verdict) {
	const { page } = visit;
	const text = await page.locator("main").innerText();
	assert.deepEqual(await page.evaluate(greenThings), [], visit.place);
	assert.match(text, /What you see is from .*, \d+ (s|min).* ago/, visit.place);
	assert.doesNotMatch(text, /has such a name/, visit.place);
	if (verdict) {
		assert.ok(text.includes("Unknown since") && !text.includes(verdict), `${visit.place}: ${text}`);
	}

	for (const top of [100_000, 0]) {
		await page.evaluate((y) => scrollTo(0, y), top);
		const { y, height } = await bannerOf(page).boundingBox();
		assert.ok(y >= 0 && y + height <= page.viewportSize().height, `${visit.place}: the banner is out of sight`);
	}
}

/** The visit must be signed in, with a token that the deed "revoke" ends. */
export async function frozenSession(visit, { token, screenshots }) {
	const { page } = visit;
	const secrets = () => page.evaluate(() => Object.values(localStorage).filter((text) => text.includes("session_")));
	visit.mayBeAway = visit.mayBeRefused = true;
	await visit.open("#/schedule?name=daily1");
	assert.equal((await secrets()).length, 1);

	await haveDone("freeze");
	await page.getByRole("button", { name: "Run now" }).click();
	await page.getByRole("status").getByText("may have been made, or may still be").waitFor();
	await look(visit, "no-answer", screenshots);

	// The form is there before the request can have ended.
	await page.getByRole("button", { name: "Sign out" }).evaluate((button) => button.click());
	assert.deepEqual([await secrets(), await visit.tokenField().count()], [[], 1]);
	await visit.shows("The node has not confirmed it");
	await haveDone("thaw");

	await visit.signIn(token);
	await haveDone("revoke");
	await page.getByRole("alert").getByText("This session has ended").waitFor();
	await look(visit, "session-has-ended", screenshots);
	assert.deepEqual(await secrets(), []);
}
