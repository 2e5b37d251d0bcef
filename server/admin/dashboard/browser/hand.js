// A hand on the page, which sees the changes that the page asks of the node. Its events carry their own times, so a
// double click is one however slow the machine is, and its second half can wait until the first has had all effects.

import { setTimeout as pause } from "node:timers/promises";
import { eventually } from "./visit.js";

/** Seconds between the halves of a double click. */
const gap = 0.25;

/** Milliseconds between the beginnings of two gestures, so that they are two. */
const apart = 600;

export class Hand {
	/** Each as "METHOD path body". */
	changes = [];

	#open = new Set();
	#lastGesture = 0;

	static async on(page, { touch = false } = {}) {
		const hand = new Hand(page, await page.context().newCDPSession(page));
		if (touch) {
			await hand.devtools.send("Emulation.setTouchEmulationEnabled", { enabled: true });
		}
		return hand;
	}

	constructor(page, devtools) {
		this.page = page;
		this.devtools = devtools;
		page.on("request", (request) => {
			this.#open.add(request);
			if (request.method() !== "GET") {
				const path = decodeURIComponent(request.url().split("/api/v1/")[1]);
				this.changes.push(`${request.method()} ${path} ${request.postData() ?? ""}`.trim());
			}
		});
		page.on("requestfinished", (request) => this.#open.delete(request));
		page.on("requestfailed", (request) => this.#open.delete(request));
		page.on("domcontentloaded", () => this.#open.clear());
	}

	/** Waits until the page has all its answers, and has drawn them. */
	async rest() {
		const drawn = () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
		await eventually(async () => this.#open.size === 0 && (await this.page.evaluate(drawn), this.#open.size === 0));
	}

	/** Waits until a button takes clicks, and returns its middle. */
	async aim(button) {
		await this.rest();
		await button.click({ trial: true });
		const { x, y, width, height } = await button.boundingBox();
		return { x: x + width / 2, y: y + height / 2 };
	}

	/** Each click says that it is a first one, as those of some browsers do. */
	async click(point, timestamp = Date.now() / 1000) {
		for (const type of ["mousePressed", "mouseReleased"]) {
			await this.devtools.send("Input.dispatchMouseEvent", {
				type,
				...point,
				button: "left",
				clickCount: 1,
				timestamp,
			});
		}
	}

	async tap(point, timestamp = Date.now() / 1000) {
		await this.devtools.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [point], timestamp });
		await this.devtools.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [], timestamp });
	}

	/** The second half comes when no button is new any more, so that nothing else keeps it off. */
	async #twice(button, press) {
		const point = await this.aim(button);
		await pause(Math.max(this.#lastGesture + apart - Date.now(), 0));
		const first = (this.#lastGesture = Date.now()) / 1000;
		await press(point, first);
		await this.rest();
		await this.page.evaluate(() => Promise.allSettled(document.getAnimations().map(({ finished }) => finished)));
		await press(point, first + gap);
		await this.rest();
	}

	doubleClick = (button) => this.#twice(button, this.click.bind(this));
	doubleTap = (button) => this.#twice(button, this.tap.bind(this));

	async holdEnter(button) {
		await this.rest();
		await button.focus();
		for (let repeats = 0; repeats < 4; repeats++) {
			await this.page.keyboard.down("Enter");
			await this.rest();
		}
		await this.page.keyboard.up("Enter");
	}
}
