// Views on screens of three widths, dark and light: they fit, can be read, and name their controls.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { eventually } from "./visit.js";

// Every page compiles it anew, so this is its small build.
const axeSource = readFileSync(new URL(import.meta.resolve("axe-core/axe.min.js")), "utf8");

const rules = [
	"color-contrast",
	"aria-command-name",
	"aria-dialog-name",
	"aria-input-field-name",
	"aria-meter-name",
	"aria-progressbar-name",
	"aria-toggle-field-name",
	"button-name",
	"image-alt",
	"input-button-name",
	"label",
	"link-name",
	"role-img-alt",
	"select-name",
	"summary-name",
	"svg-img-alt",
];

export async function views(visit, { views, all, screenshots }) {
	for (const [number, { view, shows }] of views.entries()) {
		for (const [width, colorScheme] of all ? everyScreen() : twoScreens(number)) {
			await visit.page.setViewportSize({ width, height: 900 });
			await visit.page.emulateMedia({ colorScheme });
			await visit.open(view);
			visit.place = `${view} at ${width} px, ${colorScheme}`;

			for (const text of shows) {
				await visit.shows(text);
			}
			if (screenshots) {
				const name = [String(number).padStart(2, "0"), view.match(/[\w-]+/) ?? "overview", width, colorScheme];
				// To hide the caret, Playwright would add a style that the page's policy forbids.
				const path = join(screenshots, `${name.join("-")}.png`);
				await visit.page.screenshot({ path, fullPage: true, caret: "initial" });
			}

			await unfold(visit.page);
			await visit.checkMarkup();
			await checkWidth(visit);
			await checkWithAxe(visit);
		}
	}
}

function everyScreen() {
	return [390, 1000, 1600].flatMap((width) => [
		[width, "light"],
		[width, "dark"],
	]);
}

/** Each view is seen narrow and wide, and dark and light. Any four in a row are seen on all six screens. */
function twoScreens(number) {
	const [one, other] = number % 2 === 0 ? ["light", "dark"] : ["dark", "light"];
	return [
		[390, one],
		[number % 4 < 2 ? 1000 : 1600, other],
	];
}

/** Opens what is folded in the view, so that it is checked too. */
function unfold(page) {
	return page.locator("main details").evaluateAll(async (all) => {
		all.forEach((details) => (details.open = true));
		await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
	});
}

/** Checks what is on the screen now, narrow and wide. */
export async function look(visit, name, screenshots) {
	visit.place = name;
	for (const width of [390, 1400]) {
		await visit.page.setViewportSize({ width, height: 900 });
		await checkWidth(visit);
		if (screenshots) {
			await visit.page.screenshot({ path: join(screenshots, `${name}-${width}.png`), caret: "initial" });
		}
	}
	await visit.checkMarkup();
	await checkWithAxe(visit);
}

export async function checkWidth(visit) {
	const beyond = () => visit.page.locator("html").evaluate((html) => html.scrollWidth - html.clientWidth);
	// A plot takes its size a moment after it appears.
	if (!(await eventually(async () => (await beyond()) <= 0))) {
		visit.fault(`the page scrolls sideways by ${await beyond()} px`);
	}
}

export async function checkWithAxe(visit) {
	await visit.page.evaluate(axeSource);
	const violations = await visit.page.evaluate(
		async (runOnly) => (await window.axe.run({ runOnly, preload: false, resultTypes: ["violations"] })).violations,
		rules,
	);

	for (const { id, nodes } of violations) {
		const why = nodes[0].failureSummary.split("\n")[1].trim();
		visit.fault(`${id} in ${nodes.length} places, such as ${nodes[0].html.slice(0, 160)}: ${why}`);
	}
}
