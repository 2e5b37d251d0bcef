// Pauses a class from the list of classes, follows its job and a successor, and resumes it, without the pointer.

import { choose } from "./retry.js";
import { look as lookAt } from "./views.js";

/**
 * The queue must have two ready jobs of the class, and one replaced job that waits for the running job. The node must
 * need no token, for its API tells what each step has done.
 */
export async function namePause(visit, { queue, name, job, screenshots }) {
	const { page } = visit;
	const dialog = page.locator("dialog[open]");
	const press = (label, within = page) => choose(page, within.getByRole("button", { name: label, exact: true }));
	const paused = async () =>
		(await (await page.request.get(`${visit.url}api/v1/queues/${encodeURIComponent(queue)}`)).json()).paused_names;
	const expect = (isSo, what) => isSo || visit.fault(what);
	const look = async (place, ...texts) => {
		visit.place = place;
		for (const text of texts) {
			await visit.shows(text);
		}
		await lookAt(visit, `pause-${place}`, screenshots);
	};

	await visit.open("#/names");
	await press(`Pause… ${name}`);
	await page.waitForFunction((want) => document.querySelector("dialog [name=queue]").value === want, queue);
	await look("dialog", "Until it is resumed");
	await dialog.getByLabel("How long").selectOption({ label: "1 h" });
	await press("Pause", dialog);
	await look("classes", "Paused classes", "resumes in");
	const [pause] = await paused();
	const minutes = Math.round((Date.parse(pause.until) - Date.now()) / 60_000);
	expect(pause.name === name && pause.jobs === 2 && minutes > 50, `the pause is ${JSON.stringify(pause)}`);

	await visit.open("#/");
	await look("overview", "Paused classes", "with 2 waiting jobs");

	await visit.open("#/jobs?state=delayed");
	await look("jobs", "Waits for the end of its class's pause", `Waits for the end of job ${job}`);
	expect((await page.getByRole("button", { name: /^Run now/ }).count()) === 0, "a row offers Run now");
	await choose(page, page.getByRole("link", { name: "Successor", exact: true }));
	await look("successor", "which had its unique key");
	await choose(page, page.getByRole("link", { name: job, exact: true }));
	await visit.shows("Attempt 1 is running");

	await visit.open(`#/queue?name=${encodeURIComponent(queue)}`);
	await look("queue", "1 class paused", "2 of them paused", "1 push has replaced");
	await press(`Resume ${name} in ${queue}`);
	await page.getByRole("table", { name: "Paused classes" }).waitFor({ state: "detached" });
	expect((await paused()).length === 0, "it is still paused");
}
