// Who sees what, and who can change it.

import { eventually } from "./visit.js";

const action = /^(retry|delete|run|pause|resume|release|hold|limit|end|send|signal)\b/i;

/** Without signing in, and with a wrong token, every view asks for a token. No answer holds the secret. */
export async function signedOut(visit, { views, secret }) {
	const { page } = visit;
	visit.mayBeRefused = true;
	// The browser gets no answer before it is read here, so none is missed.
	await page.route("**/*", async (route) => {
		try {
			const response = await route.fetch();
			if ((await response.text()).includes(secret)) {
				visit.fault(`${response.url()} gives the secret away`);
			}
			await route.fulfill({ response });
		} catch {
			// The page has gone on to the next view.
		}
	});

	for (const { view } of views) {
		await visit.load(view);
		await visit.tokenField().waitFor();
	}

	await Promise.all([refusal(page), visit.offerToken("pogod_wrong")]);
	await visit.tokenField().waitFor();
	await page.unrouteAll({ behavior: "ignoreErrors" });
}

/**
 * A link signs in the first window that opens it, for longer than one load of the page, and no second window. It leads
 * to the view that it names, or else to the one that has just asked for a sign-in.
 */
export async function link(visit, { link, views: [{ view, shows }] }, anotherVisit) {
	const { hash } = new URL(link);
	if (!hash.includes("view=")) {
		await visit.load(view);
		await visit.tokenField().waitFor();
	}
	await visit.load(hash);
	await visit.page.waitForURL((url) => !url.hash.includes("sign-in"));
	await visit.shows(shows[0]);
	if (!visit.page.url().includes(view.split("?")[0] + "?")) {
		visit.fault(`the link has led to ${visit.page.url()}`);
	}
	await visit.open(view);
	await visit.shows(shows[0]);

	const second = await anotherVisit();
	second.mayBeRefused = true;
	await Promise.all([refusal(second.page), second.load(hash)]);
	await second.load(view);
	await second.tokenField().waitFor();
}

/** Each view has buttons that change something. For the reader's token it has none, and shows the same. */
export async function roles(visit, { views, readerToken }, anotherVisit) {
	const reader = await anotherVisit();
	await reader.signIn(readerToken);
	const buttons = ({ page }) => page.getByRole("button", { name: action, includeHidden: true }).allTextContents();

	for (const { view, shows } of views) {
		await Promise.all([visit.open(view), reader.open(view)]);
		await Promise.all(shows.flatMap((text) => [visit.shows(text), reader.shows(text)]));
		if (!(await eventually(async () => (await buttons(visit)).length > 0))) {
			visit.fault("an operator has no button that changes something");
		}
		for (const name of new Set(await buttons(reader))) {
			reader.fault(`a reader has the button ${name}`);
		}
		if ((await reader.page.getByRole("checkbox", { includeHidden: true }).count()) > 0) {
			reader.fault("a reader has a checkbox");
		}
	}
}

/** With the dashboard open, a page at another origin posts to a route in every way it has, and frames the dashboard. */
export async function foreign(visit, { origins, route }) {
	await visit.open("#/");
	const target = new URL(route, visit.url).href;
	// This window is not watched: its console is full of refusals.
	const page = await visit.page.context().newPage();
	const network = await page.context().newCDPSession(page);
	await network.send("Network.enable");

	// Only this event has the status of an answer that the browser keeps from the page.
	const statuses = [];
	network.on("Network.responseReceivedExtraInfo", ({ statusCode }) => statuses.push(statusCode));
	const isRefused = async (way, send) => {
		statuses.length = 0;
		await send();
		await eventually(() => statuses.some((status) => status >= 400));
		if (!statuses.some((status) => status >= 400)) {
			visit.fault(`${way} was answered with: ${statuses.join(", ") || "nothing"}`);
		}
	};

	for (const origin of origins) {
		visit.place = `a page at ${origin}`;
		for (const [mode, type] of [
			["no-cors", "text/plain"],
			["cors", "text/plain"],
			["cors", "application/json"],
		]) {
			await page.goto(origin);
			const init = { method: "POST", mode, credentials: "include", headers: { "Content-Type": type }, body: "{}" };
			await isRefused(`a ${mode} fetch of ${type}`, () =>
				page.evaluate(([url, init]) => fetch(url, init).then(String, String), [target, init]),
			);
		}
		for (const enctype of ["application/x-www-form-urlencoded", "multipart/form-data", "text/plain"]) {
			await page.goto(origin);
			await isRefused(`a form of ${enctype}`, async () => {
				await page.evaluate(submitForm, { method: "POST", action: target, enctype });
				await page.waitForURL(target);
			});
		}

		await page.goto(origin);
		await page.evaluate(addFrame, visit.url);
		const [frame] = page.mainFrame().childFrames();
		if (!(await frame.evaluate(() => location.href)).startsWith("chrome-error:")) {
			visit.fault("the browser shows the dashboard in a frame");
		}
	}
}

function submitForm(properties) {
	document.body.appendChild(Object.assign(document.createElement("form"), properties)).submit();
}

function addFrame(src) {
	return new Promise((loaded) => {
		document.body.append(Object.assign(document.createElement("iframe"), { src, onload: () => loaded() }));
	});
}

function refusal(page) {
	return page.waitForResponse((response) => response.request().method() === "POST" && response.status() === 401);
}
