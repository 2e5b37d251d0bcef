// Failed jobs by reason. Each reason is a filter.
import { useEffect, useState } from "preact/hooks";
import { to } from "../address.js";
import { withQuery } from "../api.js";
import { count, headline, plural, shortHeadline } from "../format.js";
import { calmly, usePoll } from "../poll.js";
import { html } from "./html.js";
import { Card, Empty, Missing, When } from "./layout.js";
import { Table } from "./table.js";

/**
 * @param {Params | undefined} of a queue, a name or a time; undefined asks nothing
 * @returns {import("../poll.js").Polled<Api.JobReasons>}
 */
export function useReasons(of) {
	// The node counts only while somebody asks.
	const [counting, setCounting] = useState(false);
	/** @type {import("../poll.js").Polled<Api.JobReasons>} */
	const polled = usePoll(of ? withQuery("jobs/reasons", of) : "", counting ? 300 : calmly);
	useEffect(() => setCounting(polled.data?.complete === false && !polled.problem), [polled.data, polled.problem]);
	return polled;
}

/**
 * @param {{polled: import("../poll.js").Polled<Api.JobReasons>, filter?: Params, most?: number}} props
 * @returns {Drawn}
 */
export function Reasons({ polled, filter, most = 6 }) {
	const [all, setAll] = useState(false);
	const { reasons = [], complete = true, other = 0 } = polled.data ?? {};

	/** @type {import("./table.js").Column<Api.JobReasons["reasons"][0]>[]} */
	const columns = [
		{
			title: "Reason",
			cell: ({ key, label }) => html`<a class="row two-lines whole" title=${headline(label)}
					href=${to("jobs", { state: "failed", ...filter, reason: key })}>
				${shortHeadline(label) || "No reason was given"}
			</a>`,
		},
		{ title: "Latest", style: "number w8 medium muted", cell: (r) => html`<${When} at=${r.newest_at} />` },
		{ title: "Jobs", style: "number w6", cell: (r) => html`<b class="bad">${count(r.count)}</b>` },
	];

	const more = reasons.length > most && html`<button class="link" onClick=${() => setAll(!all)}>
		${all ? "Show fewer" : `Show all ${plural(reasons.length, "reason")}`}
	</button>`;

	return html`<${Card} title="Failures by reason" aside=${complete ? more : "Still counting…"}>
		${!polled.data && html`<${Missing} of=${polled} />`}
		${polled.data && reasons.length === 0 && complete && html`<${Empty} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${reasons.length > 0 && html`
			<${Table} label="Failures by reason" columns=${columns} rows=${all ? reasons : reasons.slice(0, most)}
				id=${(/** @type {{key: string}} */ r) => r.key} />
		`}
		${other > 0 && html`<footer>And ${plural(other, "job")} with rarer reasons.</footer>`}
	<//>`;
}
