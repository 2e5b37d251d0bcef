// A visit to the dashboard in Chromium, which notes all that must never happen on any page.

import { once } from "node:events";
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { chromium } from "playwright-core";

/** How long anything may take, in milliseconds. Only a test that fails waits so long. */
export const patience = Number(process.env.POGOD_BROWSER_PATIENCE ?? 60_000);

/** Starts the chromium of PATH. Names that end in .test lead to loopback, and other names lead nowhere. */
export function launch() {
	const executablePath = (process.env.PATH ?? "")
		.split(delimiter)
		.map((directory) => join(directory, "chromium"))
		.find(existsSync);
	if (!executablePath) {
		throw new Error("chromium is not in PATH (Debian: apt-get install chromium)");
	}

	return chromium.launch({
		executablePath,
		args: [
			"--disable-gpu",
			"--disable-quic",
			"--no-first-run",
			"--disable-background-networking",
			"--disable-component-update",
			"--disable-sync",
			// Without these two, each load of a view starts a process, which compiles all scripts again.
			"--disable-site-isolation-trials",
			"--renderer-process-limit=1",
			"--no-proxy-server",
			"--host-resolver-rules=MAP *.test 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.*, EXCLUDE localhost",
		],
	});
}

/** Asks until the answer is true, and returns false if it never is. */
export async function eventually(ask) {
	for (const end = Date.now() + patience; Date.now() < end; await pause(20)) {
		if (await ask()) {
			return true;
		}
	}
	return false;
}

/** Has the test that runs this check do something to the node, and waits until that is done. */
export async function haveDone(deed) {
	console.log(deed);
	await once(process.stdin.resume(), "data");
	process.stdin.pause();
}

export class Visit {
	/** What went wrong, each with the first place where it did. */
	faults = new Map();

	/** Whether the node is expected to answer 401, which Chromium logs as an error. */
	mayBeRefused = false;

	/** Another status that it is expected to answer. */
	expectedStatus = 0;

	/** Whether a request may get no answer. */
	mayBeAway = false;

	place = "";

	/** Opens a window with storage of its own. url is the dashboard's address, without a view. */
	static async begin(browser, { url, headers = {}, cookies = [] }) {
		const context = await browser.newContext({
			viewport: { width: 1280, height: 900 },
			reducedMotion: "reduce",
			extraHTTPHeaders: headers,
		});
		context.setDefaultTimeout(patience);
		await context.addCookies(cookies.map((cookie) => ({ ...cookie, url: new URL(url).origin })));

		const visit = new Visit(await context.newPage(), url);
		await visit.#watch();
		return visit;
	}

	constructor(page, url) {
		this.page = page;
		this.url = url;
	}

	fault(text) {
		if (!this.faults.has(text)) {
			this.faults.set(text, `${this.place}: ${text}`);
		}
	}

	/** Loads the page anew, so that nothing of the last view is mistaken for this one. */
	async load(view) {
		await this.page.goto("about:blank");
		this.place = view;
		await this.page.goto(this.url + view);
	}

	/** Loads a view, and waits until it has its data. */
	async open(view) {
		await this.load(view);
		await this.settled();
	}

	async settled() {
		await this.page.locator('main:not([aria-busy="true"])').waitFor();
	}

	async signIn(token) {
		await this.load("#/");
		await this.offerToken(token);
		await this.tokenField().waitFor({ state: "hidden" });
		await this.settled();
	}

	async offerToken(token) {
		await this.tokenField().fill(token);
		await this.page.getByRole("button", { name: "Sign in", exact: true }).click();
	}

	tokenField() {
		return this.page.getByLabel("Token", { exact: true });
	}

	/** Waits until the page has this text, also in a part that is folded. */
	async shows(text) {
		const body = this.page.locator("body");
		if (!(await eventually(async () => (await body.textContent()).includes(text)))) {
			this.fault(`the page does not show ${text}`);
		}
	}

	/** The tests put the element x-markup into all that users can name or write. It must stay text. */
	async checkMarkup() {
		for (const element of await this.page.locator("x-markup").all()) {
			const around = await element.evaluate((found) => found.parentElement.outerHTML);
			this.fault(`text has become markup: ${around.slice(0, 200)}`);
		}
	}

	async #watch() {
		const { page } = this;
		page.on("pageerror", (error) => this.fault(`the script threw ${error.stack}`));
		page.on("console", (message) => {
			const expected = message.text().includes(`status of ${this.mayBeRefused ? 401 : this.expectedStatus} `);
			if (message.type() === "error" && !expected && !(this.mayBeAway && message.text().includes("net::ERR_"))) {
				this.fault(`the console says: ${message.text()} (${message.location().url})`);
			}
		});
		page.on("request", (request) => {
			const url = new URL(request.url());
			if (url.host !== "" && url.origin !== new URL(this.url).origin) {
				this.fault(`a request went to another host: ${url}`);
			}
		});

		await page.addInitScript(() => {
			addEventListener("securitypolicyviolation", (event) => {
				console.error(`${event.violatedDirective} forbids ${event.blockedURI} in ${event.sourceFile}`);
			});
		});
	}
}
