// Each missed run gets its own job, with its slot. "Run now" would give a job the present time.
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

	const runs = plural(data.slots.length, "run");
	const when = from === to ? `of ${moment(unix(from))}` : `from ${moment(unix(from))} to ${moment(unix(to))}`;

	const act = async () => {
		/** @type {{ids: string[]}} */
		const { ids } = await send("POST", withQuery(pathOf("schedules", name, "backfill-missed"), { from, to }));
		if (ids.length === 0) return { text: "Nothing was pushed: these runs are no longer missed.", bad: true };
		return { text: `Pushed ${plural(ids.length, "job")} of ${name}.` };
	};
	const ask = [`Back-fill ${runs} of ${name}?`, `Each run ${when} is pushed now, the oldest first.`, "Cancel"];
	const button = html`<${Action} verb="Back-fill ${runs}" act=${act} ask=${ask} style="primary" />`;

	return html`<${Card} title="Missed runs" aside=${mayOperate() && button}>
		<p class="inside">
			${data.more ? "The first " : ""}${runs} ${when} did not take place: ${missed_reason}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`;
}
