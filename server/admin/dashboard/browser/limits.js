// Holds a group, overrides the limits and pauses a queue, and ends each again, without the pointer.

import { isDeepStrictEqual } from "node:util";
import { choose } from "./retry.js";
import { checkWithAxe } from "./views.js";

/**
 * The queue must have a rate of 1/h, no other limit, and ready jobs: two of the group, and some of another. The node
 * must need no token, for its API tells what each step has done.
 */
export async function limits(visit, { queue, group }) {
	const { page } = visit;
	const dialog = page.locator("dialog[open]");
	const press = (name, within = page) => choose(page, within.getByRole("button", { name, exact: true }));
	const read = async (rest = "") =>
		(await page.request.get(`${visit.url}api/v1/queues/${encodeURIComponent(queue)}${rest}`)).json();
	const held = async () => (await read("/groups")).groups.filter((g) => g.held_until).map((g) => g.group);
	const hoursUntil = (at) => Math.round((Date.parse(at) - Date.now()) / 3_600_000);
	const expect = (got, want) => {
		if (!isDeepStrictEqual(got, want)) {
			visit.fault(`got ${JSON.stringify(got)}, want ${JSON.stringify(want)}`);
		}
	};
	const submit = async (verb, howLong) => {
		await dialog.getByLabel("How long").selectOption({ label: howLong });
		await visit.checkMarkup();
		await press(verb, dialog);
		await dialog.waitFor({ state: "detached" });
	};

	await visit.open(`#/queue?name=${encodeURIComponent(queue)}`);
	visit.place = "the hold";
	await press(`Hold… the group ${group}`);
	await submit("Hold", "1 h");
	await visit.shows("Held for");
	expect([await held(), (await read()).paused], [[group], false]);

	visit.place = "the jobs of the group";
	await choose(page, page.getByRole("link", { name: group, exact: true }));
	await visit.shows("Waits for the end of the group's hold");
	expect(await page.getByRole("table", { name: "Jobs" }).locator("tbody tr").count(), 2);
	await press(`Resume the group ${group}`);
	await visit.shows("Resumed the group");
	await visit.checkMarkup();
	expect(await held(), []);
	await page.goBack();

	visit.place = "an override that the node refuses";
	const configured = { concurrency: 0, rate: "1/h", group_concurrency: 0, group_rate: "" };
	visit.expectedStatus = 400;
	await press(`Limit… ${queue}`);
	await dialog.getByLabel("Concurrency", { exact: true }).fill("3");
	await dialog.getByLabel("Rate", { exact: true }).fill("fast");
	await press("Override", dialog);
	await dialog.getByRole("alert").getByText("rate must be written like").waitFor();
	await checkWithAxe(visit);
	expect((await read()).limits, configured);

	visit.place = "the override";
	await dialog.getByLabel("Rate", { exact: true }).fill("0");
	await submit("Override", "4 h");
	await visit.shows("in place of 1/h");
	expect(hoursUntil((await read()).override_until), 4);

	visit.place = "a second override, which begins with the first";
	await press(`Limit… ${queue}`);
	await dialog.getByLabel("Group rate").fill("5/s");
	await submit("Override", "4 h");
	expect((await read()).limits, { concurrency: 3, rate: "", group_concurrency: 0, group_rate: "5/s" });
	await press("End override");
	await visit.shows("apply again");
	expect((await read()).limits, configured);

	visit.place = "the pause";
	await press(`Pause for… ${queue}`);
	await submit("Pause", "12 h");
	await visit.shows("resumes in 1");
	expect(hoursUntil((await read()).paused_until), 12);
}
