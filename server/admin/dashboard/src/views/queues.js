import { to } from "../address.js";
import { mayOperate, pathOf, withQuery } from "../api.js";
import { age, amount, count, duration, none, now, plural, stateNames, unix } from "../format.js";
import { often, seldom, usePoll } from "../poll.js";
import { PauseButton } from "../parts/action.js";
import { outlookOf, useForecasts } from "../parts/forecast.js";
import { CountPlots, RangeChoice, rangeOf, TimePlots, useHistory } from "../parts/history.js";
import { html } from "../parts/html.js";
import { Badge, Card, Choice, CountLink, Empty, Figure, Heading, Match, Missing, Note } from "../parts/layout.js";
import { Reasons, useReasons } from "../parts/reasons.js";
import { firstRow, Pages, pageSize, Table } from "../parts/table.js";
import { briefly, causeOf } from "../parts/waits.js";
import { Groups } from "./groups.js";
import { Limits, OverrideButton, PauseForButton, Resumes } from "./limits.js";
import { NamePauses, pausesOf } from "./namepauses.js";

/** The seconds that a job must have waited until a table speaks of a backlog. */
const backlogAfter = 10;

/** @param {Api.Queue} queue @returns {Api.OverviewJobs} */
export function countsOf({ pending, delayed, reserved, failed, completed }) {
	return { ready: pending, delayed, reserved, failed, completed };
}

/** @param {ViewProps} props @returns {Drawn} */
export function Queues({ params, overview }) {
	const orders = [["load", "Fullest"], ["wait", "Oldest wait"], ["name", "A to Z"]];
	const order = orders.some(([key]) => key === params.order) ? params.order : "load";
	const from = firstRow(params);

	/** @type {import("../poll.js").Polled<Api.QueueList>} */
	const polled = usePoll(
		withQuery("queues", { match: params.match, order, limit: pageSize, offset: from || "" }),
		often,
	);
	/** @type {import("../poll.js").Polled<Api.HistoryTable>} */
	const hour = usePoll("history/queues?range=hour", seldom);
	const { data } = polled;

	const empty = params.match
		? html`<${Empty} title="No queue has such a name">Try a shorter part of it.<//>`
		: html`<${NoQueues} />`;

	return html`<${Heading} title="Queues">
			<${Match} label="Find a queue" value=${params.match} />
			<${Choice} label="Order" param="order" value=${order} options=${orders} />
		<//>
		<${NamePauses} pauses=${data?.queues.flatMap(pausesOf) ?? []} />
		<${Card}>
			${!data && html`<${Missing} of=${polled} />`}
			${data?.total === 0 && empty}
			${!!data?.total && html`
				<${QueueTable} queues=${data.queues} unserved=${overview.unserved} hour=${hour.data}
					byWait=${order === "wait"} />
				<${Pages} from=${from} total=${data.total} />
			`}
		<//>`;
}

/** @returns {Drawn} */
export function NoQueues() {
	return html`<${Empty} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, or a <code>[queue.NAME]</code> for remote workers.
		Then push a job.
	<//>`;
}

/** @param {{queue: Api.Queue, unserved: string[]}} props @returns {Drawn} */
export function QueueBadge({ queue, unserved }) {
	if (queue.paused) return html`<${Badge} tone="warn">Paused<//>`;
	if (unserved.includes(queue.queue)) return html`<${Badge} tone="bad">No worker<//>`;
	if (queue.held_until) return html`<${Badge} tone="warn">Held<//>`;

	const { waits_for: wait, paused_names: { length: names } } = queue;
	if (!wait && names > 0) return html`<${Badge} tone="warn">${plural(names, "class", "classes")} paused<//>`;
	return wait && html`<span class="badge accent" title="Its jobs wait for ${causeOf(wait)}">
		${briefly(wait)}
	</span>`;
}

/**
 * Resuming also ends a hold.
 * @param {Api.Queue} queue
 * @returns {boolean}
 */
const standsStill = (queue) => queue.paused || !!queue.held_until;

/**
 * @param {{queues: Api.Queue[], unserved: string[], hour?: Api.HistoryTable, brief?: boolean, byWait?: boolean}} props
 * byWait: a narrow table keeps the oldest wait, in place of the failed jobs
 * @returns {Drawn}
 */
export function QueueTable({ queues, unserved, hour, brief, byWait }) {
	const figures = new Map(hour?.rows.map((row) => [row.queue, row]));
	const forecastOf = useForecasts();

	/** @param {Api.Queue} q @returns {Drawn} nothing for jobs that only pass through, or rows would jump */
	const backlog = (q) => {
		const forecast = forecastOf(q);
		if (!forecast || !q.waiting_since || now() - unix(q.waiting_since) < backlogAfter) return null;
		return html`<p class="remark muted">Backlog ${outlookOf(forecast)}</p>`;
	};

	/**
	 * @param {string} title
	 * @param {Api.State} state
	 * @param {string} style
	 * @returns {import("../parts/table.js").Column<Api.Queue>}
	 */
	const jobs = (title, state, style) => ({
		title,
		style: `number w6 ${style}`,
		cell: (q) => html`<${CountLink} n=${countsOf(q)[state]} href=${to("jobs", { queue: q.queue, state })}
			label="${title.toLowerCase()} in ${q.queue}" tone=${state === "failed" ? "bad" : undefined} />`,
	});

	/** @param {Api.Queue} q @returns {string} */
	const rate = (q) => {
		const row = figures.get(q.queue);
		return row && hour?.seconds ? amount((row.done * 60) / hour.seconds) : none;
	};

	/** @type {(import("../parts/table.js").Column<Api.Queue> | false)[]} */
	const columns = [
		{
			title: "Queue",
			cell: (q) => html`<div class="with-badge">
				<a class="row" href=${to("queue", { name: q.queue })}>${q.queue}</a>
				<${QueueBadge} queue=${q} unserved=${unserved} />
			</div>${backlog(q)}`,
		},
		jobs("Ready", "ready", ""),
		!brief && jobs("Delayed", "delayed", "medium"),
		!brief && jobs(stateNames.reserved, "reserved", "medium"),
		jobs("Failed", "failed", byWait ? "small" : ""),
		{
			title: "Oldest wait",
			style: `number w7 ${byWait ? "" : "small"}`,
			cell: (q) => (q.waiting_since ? age(q.waiting_since) : html`<span class="faint">${none}</span>`),
		},
		!brief && { title: "Completed/min", style: "number w8 large", cell: rate },
		!brief && {
			title: "Run p95",
			style: "number w7 large",
			cell: (q) => duration(figures.get(q.queue)?.run_p95 ?? null),
		},
		!brief && mayOperate() && {
			title: "Actions",
			style: "buttons w7 medium",
			cell: (q) => html`<${PauseButton} kind="queues" name=${q.queue} paused=${standsStill(q)} style="small" />`,
		},
	];

	return html`<${Table} label="Queues" columns=${columns} rows=${queues}
		id=${(/** @type {Api.Queue} */ q) => q.queue} />`;
}

/** @param {ViewProps} props @returns {Drawn} */
export function OneQueue({ params, overview }) {
	const { name: queue = "" } = params;
	/** @type {import("../poll.js").Polled<Api.Queue>} */
	const polled = usePoll(pathOf("queues", queue), often);
	const range = rangeOf(params);
	const history = useHistory(range, { queue });
	const reasons = useReasons({ queue });
	const { data } = polled;

	const badge = data && html`
		<${QueueBadge} queue=${data} unserved=${overview.unserved} /><${Resumes} queue=${data} />
	`;
	const heading = html`<${Heading} title=${queue} above=${["Queues", to("queues")]} badge=${badge}>
		${data && html`
			<${PauseButton} kind="queues" name=${queue} paused=${standsStill(data)} />
			<${PauseForButton} queue=${data} /><${OverrideButton} queue=${data} />
			<${RangeChoice} range=${range} />
		`}
	<//>`;

	if (!data) return html`${heading}<${Missing} of=${polled} />`;

	/** @param {Api.State} state @returns {{value: string, href: string}} */
	const jobs = (state) => ({ value: count(countsOf(data)[state]), href: to("jobs", { queue, state }) });
	const awaited = !data.waits_for ? "a process" : /pause|hold/.test(data.waits_for) ? "a resume" : "a limit";
	const paused = data.paused_names.reduce((sum, pause) => sum + pause.jobs, 0);
	return html`${heading}
		<div class="figures">
			<${Figure} label="Ready" ...${jobs("ready")} note="wait for ${awaited}" />
			<${Figure} label="Oldest wait" value=${data.waiting_since ? age(data.waiting_since) : none}
				note="of those" />
			<${Figure} label="Delayed" ...${jobs("delayed")}
				note=${paused ? `${count(paused)} of them paused` : "are not due yet"} />
			<${Figure} label=${stateNames.reserved} ...${jobs("reserved")} note="on workers" />
			<${Figure} label="Failed" ...${jobs("failed")} note="wait for you"
				tone=${data.failed ? "bad" : undefined} />
			<${Figure} label="Completed" ...${jobs("completed")} note="are kept" />
		</div>
		${polled.problem?.status !== 404 && html`<${Backlog} queue=${data} />`}
		${data.replaced > 0 && html`<p class="reach muted">
			${plural(data.replaced, "push has", "pushes have")} replaced the payload of a waiting job.
		</p>`}
		<${NamePauses} pauses=${pausesOf(data)} />
		<div class="restraints"><${Limits} queue=${data} /><${Groups} queue=${data} /></div>
		<${CountPlots} history=${history} />
		<${TimePlots} history=${history} />
		<${Reasons} polled=${reasons} filter=${{ queue }} />`;
}

/** @param {{queue: Api.Queue}} props it must exist @returns {Drawn} */
function Backlog({ queue }) {
	const forecast = useForecasts(queue.queue)(queue);
	return html`<${Note} tone=${forecast?.outlook === "grows" ? "warn" : "calm"}>
		The backlog ${forecast ? outlookOf(forecast) : queue.pending ? "has no forecast yet" : "is clear"}.
	<//>`;
}
