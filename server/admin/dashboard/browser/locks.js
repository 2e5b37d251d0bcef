// Pages through the locks, finds one by its name, and releases it with Tab and Enter alone.

import { choose } from "./retry.js";

/** The lock must be on the second page. The node must need no token, for the lock is handed on through its API. */
export async function locks(visit, { lock: name }) {
	const { page } = visit;
	const release = page.getByRole("button", { name: `Release ${name}`, exact: true });
	const dialog = page.locator("dialog[open]");
	const confirm = dialog.getByRole("button", { name: "Release", exact: true });
	const post = async (route, data) =>
		(await page.request.post(`${visit.url}api/v1/locks/${route}`, { data: { name, ...data } })).json();

	await visit.open("#/locks");
	await page.getByRole("link", { name: "Next", exact: true }).click();
	await release.waitFor();

	visit.place = "the filter";
	await page.getByLabel("Name begins with").fill(name);
	await page.waitForURL(({ hash }) => hash === `#/locks?prefix=${encodeURIComponent(name)}`);
	await page.reload();
	await release.waitFor();
	if ((await page.locator("tbody tr").count()) !== 1) {
		visit.fault("other locks are shown too");
	}

	visit.place = "a lock that changes hands while the question is open";
	await choose(page, release);
	await dialog.getByText("may run twice").waitFor();
	await visit.checkMarkup();
	await post("force-release");
	await post("acquire", { owner: "the heir" });
	await visit.shows("the heir");
	await choose(page, confirm);
	await visit.shows("has changed hands");
	if ((await post("acquire", { owner: "a third" })).ok) {
		visit.fault("the heir has lost the lock");
	}

	visit.place = "the release";
	await choose(page, release);
	await dialog.getByText("the heir").waitFor();
	await choose(page, confirm);
	await visit.shows("No lock name begins with that");

	await leaveWhileTyping(visit);
}

/** Types, and leaves the view. The pause after typing ends when the next view is drawn, but not yet painted. */
async function leaveWhileTyping(visit) {
	visit.place = "a view that is left while typing";
	const address = await visit.page.getByLabel("Name begins with").evaluate(async (field) => {
		const drawn = () => Promise.resolve();
		const { setTimeout, clearTimeout } = window;
		const timers = new Set();
		window.setTimeout = (run) => (timers.add(run), run);
		window.clearTimeout = (timer) => timers.delete(timer) || clearTimeout(timer);
		field.value = "late";
		field.dispatchEvent(new Event("input"));
		window.setTimeout = setTimeout;
		if (timers.size !== 1) throw new Error(`typing has set ${timers.size} timers`);
		await drawn();

		history.pushState(null, "", "#/nowhere");
		dispatchEvent(new HashChangeEvent("hashchange"));
		await drawn();
		timers.forEach((run) => run());
		return location.hash;
	});
	if (address !== "#/nowhere") {
		visit.fault(`the filter has reached the next view: ${address}`);
	}
}
