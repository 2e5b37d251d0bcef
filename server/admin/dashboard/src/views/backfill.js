// Missed slots get their own jobs. "Run now" would give a job the present time as its slot.
import { mayOperate, pathOf, send, withQuery } from "../api.js";
import { moment, plural, unix } from "../format.js";
import { calmly, usePoll } from "../poll.js";
import { Action } from "../parts/action.js";
import { html } from "../parts/html.js";
import { Card } from "../parts/layout.js";

/** @param {{schedule: Api.Schedule}} props @returns {Drawn} */
export function MissedSlots({ schedule: { name, backfill_from, missed_reason } }) {
	/** @type {import("../poll.js").Polled<{slots: string[], more: boolean}>} */
	const { data } = usePoll(backfill_from ? pathOf("schedules", name, "missed") : "", calmly);
	const [from, to] = [data?.slots[0], data?.slots.at(-1)];
	if (!data || !from || !to) return null;

	const slots = plural(data.slots.length, "slot");
	const when = from === to ? `of ${moment(unix(from))}` : `from ${moment(unix(from))} to ${moment(unix(to))}`;

	const act = async () => {
		/** @type {{ids: string[]}} */
		const { ids } = await send("POST", withQuery(pathOf("schedules", name, "backfill-missed"), { from, to }));
		return { text: `Pushed ${plural(ids.length, "job")} of ${name}.` };
	};
	const ask = [`Back-fill ${slots} of ${name}?`, `Each slot ${when} gets a job, the oldest first.`, "Cancel"];
	const button = html`<${Action} verb="Back-fill ${slots}" act=${act} ask=${ask} style="primary" />`;

	return html`<${Card} title="Missed slots" aside=${mayOperate() && button}>
		<p class="inside">
			${data.more ? "The first " : ""}${slots} ${when} got no job: ${missed_reason}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`;
}
