import { to } from "../address.js";
import { age, amount, count, none, plural, stateNames } from "../format.js";
import { often, usePoll } from "../poll.js";
import { CountPlots, lastMinute, RangeChoice, rangeOf, TimePlots, useHistory } from "../parts/history.js";
import { html } from "../parts/html.js";
import { Card, Figure, Heading, Missing } from "../parts/layout.js";
import { Reasons, useReasons } from "../parts/reasons.js";
import { Health } from "./health.js";
import { AllNamePauses } from "./namepauses.js";
import { Outboxes } from "./outboxes.js";
import { RecentPages } from "./pages.js";
import { NoQueues, QueueTable } from "./queues.js";

/** @param {ViewProps} props @returns {Drawn} */
export function Overview({ params, overview }) {
	const range = rangeOf(params);
	const history = useHistory(range);
	/** @type {import("../poll.js").Polled<Api.Plot>} */
	const extra = usePoll(range === "hour" ? "" : "history?range=hour", often * 5);
	const hour = history.data?.step === 10 ? history.data : extra.data;

	/** @type {import("../poll.js").Polled<Api.QueueList>} */
	const queues = usePoll("queues?order=wait&limit=6", often * 2);
	const reasons = useReasons({});
	const { jobs, oldest } = overview;

	return html`<${Heading} title="Overview"><${RangeChoice} range=${range} /><//>
		<${Health} overview=${overview} />
		<div class="figures">
			<${Figure} label="Pushed" value=${amount(lastMinute(hour, "pushed"))}
				note="jobs a minute" href=${to("names")} />
			<${Figure} label="Completed" value=${amount(lastMinute(hour, "done"))}
				note="jobs a minute" href=${to("jobs", { state: "completed" })} />
			<${Figure} label="Ready" value=${count(jobs.ready)}
				note="and ${count(jobs.delayed)} delayed" href=${to("jobs", { state: "ready" })} />
			<${Figure} label="Oldest wait" value=${oldest ? age(oldest.since) : none}
				note=${oldest ? `in ${oldest.queue}` : jobs.ready ? "all are paused or parked" : "no job waits"}
				href=${oldest ? to("queue", { name: oldest.queue }) : to("queues")} />
			<${Figure} label=${stateNames.reserved} value=${count(jobs.reserved)}
				note="on ${takersOf(overview)}" href=${to("workers")} />
			<${Figure} label="Failed" value=${count(jobs.failed)} tone=${jobs.failed ? "bad" : undefined}
				note="${amount(lastMinute(hour, "failed"))} more a minute" href=${to("jobs", { state: "failed" })} />
		</div>
		<${AllNamePauses} overview=${overview} />
		<${RecentPages} pages=${overview.pages} />
		<${Outboxes} list=${overview.outboxes} />
		<div class="halves">
			<${Card} title="Queues, by oldest wait"
					aside=${html`<a href=${to("queues", { order: "wait" })}>All queues</a>`}>
				${!queues.data && html`<${Missing} of=${queues} />`}
				${queues.data?.total === 0 && html`<${NoQueues} />`}
				${!!queues.data?.total && html`
					<${QueueTable} queues=${queues.data.queues} unserved=${overview.unserved} brief byWait />
				`}
			<//>
			<${Reasons} polled=${reasons} />
		</div>
		<${CountPlots} history=${history} />
		<${TimePlots} history=${history} />`;
}

/** @param {Api.Overview} overview @returns {string} what can take a job */
function takersOf(overview) {
	const own = plural(overview.processes.total, "process", "processes");
	const remote = overview.remote_workers.total;
	if (remote === 0) return own;
	return overview.processes.total > 0 ? `${own}, ${count(remote)} remote` : plural(remote, "remote worker");
}
