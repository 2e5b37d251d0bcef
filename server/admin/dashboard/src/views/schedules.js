import { to, toJob } from "../address.js";
import { mayOperate, pathOf, send } from "../api.js";
import { clock, count, duration, moment, none, plural, relative, sentence, unix, zone } from "../format.js";
import { calmly, often, seldom, usePoll } from "../poll.js";
import { Action, PauseButton } from "../parts/action.js";
import { html } from "../parts/html.js";
import { Badge, Card, Empty, Facts, Heading, Match, matches, Missing, Note, When } from "../parts/layout.js";
import { firstRow, Pages, pageSize, Table } from "../parts/table.js";
import { Output, Reason } from "../parts/trace.js";
import { MissedSlots } from "./backfill.js";
import { useNodeNames } from "./cluster.js";
import { ScheduledTasks } from "./scheduledtasks.js";

/** @type {Map<string, [string, import("../parts/layout.js").Tone]>} */
const outcomes = new Map([
	["ok", ["Succeeded", "good"]],
	["failed", ["Failed", "bad"]],
	["running", ["Running", "accent"]],
	["waiting", ["Waiting", "calm"]],
	["stopped", ["Stopped", "warn"]],
	["deleted", ["Deleted", "warn"]],
]);

/** @param {Api.Schedule} schedule @returns {string} */
function rule({ cron, every, at, timezone }) {
	if (every) return `every ${every.replace(/(?<=[hm])0[ms]/g, "")}`;
	return cron ? `${cron} (${timezone})` : `once, at ${at} (${timezone})`;
}

/** @param {Api.Schedule} s @returns {boolean} */
const failing = (s) => !!(s.failing_since || s.refused || s.uncomputable);

/** @param {Api.Schedule} s @returns {boolean} */
const troubled = (s) => failing(s) || s.troubled_tasks > 0;

/** @param {{schedule: Api.Schedule}} props @returns {Drawn} */
function ScheduleBadge({ schedule }) {
	if (schedule.paused) return html`<${Badge} tone="warn">Paused<//>`;
	if (failing(schedule)) return html`<${Badge} tone="bad">Failing<//>`;
	return troubled(schedule) && html`<${Badge} tone="bad">${plural(schedule.troubled_tasks, "task")} in trouble<//>`;
}

/** @param {{schedule: Api.Schedule, style?: string}} props @returns {Drawn} */
function ScheduleActions({ schedule: { name, queue, paused }, style }) {
	const run = async () => {
		/** @type {{id: string}} */
		const { id } = await send("POST", pathOf("schedules", name, "run"));
		return { text: `Pushed the job of ${name}.`, href: toJob({ queue, id }) };
	};

	return html`<${Action} verb="Run now" of=${name} act=${run} style=${style ?? "primary"} />
		<${PauseButton} kind="schedules" name=${name} paused=${paused} style=${style} />`;
}

/**
 * The next 24 hours, with a mark for each quarter that has a run.
 * @param {{upcoming?: Api.Upcoming, name: string}} props
 * @returns {Drawn}
 */
function Day({ upcoming, name }) {
	const slots = upcoming?.schedules.find((s) => s.name === name);
	if (!upcoming || !slots) return null;

	const label = `${slots.more ? "At least " : ""}${plural(slots.count, "run")} in the next 24 hours`;
	const marks = [...slots.quarters].map((has, i) => (has === "1" ? `M${i} 0h1v1h-1z` : "")).join("");

	return html`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${label}>
		<title>${label}</title>
		<path d=${marks} />
	</svg>`;
}

/**
 * The scale of Day.
 * @param {{upcoming?: Api.Upcoming}} props
 * @returns {Drawn}
 */
function Hours({ upcoming }) {
	const times = upcoming ? [32, 64].map((i) => `${clock(upcoming.from + i * upcoming.step)} ${zone()}`) : [];
	return html`<span class="hours">${["Now", ...times, "+24 h"].map((time) => html`<span>${time}</span>`)}</span>`;
}

/** @param {ViewProps} props @returns {Drawn} */
export function Schedules({ params }) {
	/** @type {import("../poll.js").Polled<{schedules: Api.Schedule[]}>} */
	const polled = usePoll("schedules", calmly);
	/** @type {import("../poll.js").Polled<Api.Upcoming>} */
	const upcoming = usePoll("schedules/upcoming", seldom * 4);

	const from = firstRow(params);
	const found = (polled.data?.schedules ?? [])
		.filter((s) => matches(s.name, params.match))
		.sort((a, b) => Number(troubled(b) || b.paused) - Number(troubled(a) || a.paused));

	/** @param {Api.Schedule} s @returns {Drawn} */
	const lastRun = ({ last_run: run }) => {
		const [word, tone] = outcomes.get(run?.outcome ?? "") ?? [none, "faint"];
		return html`<span class=${tone}>${word}</span>
			${run && html`<p class="muted"><${When} at=${run.ended_at} /></p>`}`;
	};

	/** @type {(import("../parts/table.js").Column<Api.Schedule> | false)[]} */
	const columns = [
		{
			title: "Schedule",
			cell: (s) => html`<div class="with-badge">
					<a class="row" href=${to("schedule", { name: s.name })}>${s.name}</a>
					<${ScheduleBadge} schedule=${s} />
				</div>
				<p class="arguments">${rule(s)}</p>`,
		},
		{ title: "Last run", style: "w8 large", cell: lastRun },
		{ title: "Next", style: "number w8", cell: (s) => html`<${When} at=${s.next_at} />` },
		{
			title: html`<${Hours} upcoming=${upcoming.data} />`,
			style: "quarter medium",
			cell: (s) => html`<${Day} upcoming=${upcoming.data} name=${s.name} />`,
		},
		mayOperate() && {
			title: "Actions",
			style: "buttons w11 medium",
			cell: (s) => html`<${ScheduleActions} schedule=${s} style="small" />`,
		},
	];

	const empty = params.match
		? html`<${Empty} title="No schedule has such a name">Try a shorter part of it.<//>`
		: html`<${Empty} title="No schedules yet">
			Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
		<//>`;
	return html`<${Heading} title="Schedules"><${Match} label="Find a schedule" value=${params.match} /><//>
		<${Card}>
			${!polled.data && html`<${Missing} of=${polled} />`}
			${polled.data && found.length === 0 && empty}
			${found.length > 0 && html`
				<${Table} label="Schedules" columns=${columns} rows=${found.slice(from, from + pageSize)}
					id=${(/** @type {Api.Schedule} */ s) => s.name} />
				<${Pages} from=${from} total=${found.length} />
			`}
		<//>
		<${ScheduledTasks} params=${params} />`;
}

/** @param {ViewProps} props @returns {Drawn} */
export function OneSchedule({ params }) {
	const { name = "" } = params;
	/** @type {import("../poll.js").Polled<{schedules: Api.Schedule[]}>} */
	const all = usePoll("schedules", calmly);
	/** @type {import("../poll.js").Polled<{runs: Api.RunDetail[]}>} */
	const history = usePoll(pathOf("schedules", name, "history"), often * 2);
	/** @type {import("../poll.js").Polled<{next: string[]}>} */
	const next = usePoll(`${pathOf("schedules", name, "next")}?limit=5`, calmly);
	/** @type {import("../poll.js").Polled<Api.Upcoming>} */
	const upcoming = usePoll("schedules/upcoming", seldom * 4);
	const nameOf = useNodeNames();
	const s = all.data?.schedules.find((schedule) => schedule.name === name);

	const badge = s && html`<${ScheduleBadge} schedule=${s} />`;
	const heading = html`<${Heading} title=${name} above=${["Schedules", to("schedules")]} badge=${badge}>
		${s && html`<${ScheduleActions} schedule=${s} />`}
	<//>`;
	if (!s) return html`${heading}<${Missing} of=${all.data ? history : all} />`;

	const runs = history.data?.runs;
	const details = [
		["Rule", html`<code>${rule(s)}</code>`],
		["Queue", html`<a href=${to("jobs", { queue: s.queue })}>${s.queue}</a>`],
		["Runs on schedule", count(s.fired)],
		["Failed", s.failed > 0 && count(s.failed)],
		["Failing since", s.failing_since && moment(unix(s.failing_since))],
		["Skipped", s.skipped > 0 && `${count(s.skipped)}, because a run was not over`],
		[
			"Missed",
			s.last_missed_at && `${count(s.missed)}, the last ${relative(s.last_missed_at)}: ${s.missed_reason}`,
		],
	];
	const nextRuns = next.data?.next.map((at) => [moment(unix(at)), html`<${When} at=${at} />`]) ?? [];

	return html`${heading}
		${(s.refused || s.uncomputable) && html`<${Note} tone="bad">${sentence(s.refused || s.uncomputable)}<//>`}
		${s.paused && html`<${Note} tone="warn"><b>This schedule is paused.</b> It starts no run.<//>`}
		<${MissedSlots} schedule=${s} />
		${s.tasks > 0 && html`<${ScheduledTasks} schedule=${name} params=${params} />`}
		<div class="job">
			<${Card} title="Runs">
				${!runs && html`<${Missing} of=${history} />`}
				${runs?.length === 0 && html`<${Empty} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!runs?.length && html`<ol class="timeline">
					${runs.map((run, i) => html`
						<${Run} key=${run.job} run=${run} queue=${s.queue} nameOf=${nameOf} open=${i === 0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${Card} title="Details"><${Facts} rows=${details} /><//>
				<${Card} title="The next 24 hours">
					<div class="inside">
						<${Day} upcoming=${upcoming.data} name=${name} />
						<${Hours} upcoming=${upcoming.data} />
					</div>
					<${Facts} rows=${nextRuns} />
					${next.data?.next.length === 0 && html`<${Empty} title="No further run">
						${s.paused && "Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`;
}

/** A run that has begun so many seconds after its slot names that, as a back-filled one does. */
const lateAfter = 2;

/**
 * @param {{run: Api.RunDetail, queue: string, open: boolean, nameOf: (id: string) => string}} props
 * @returns {Drawn}
 */
function Run({ run, queue, open, nameOf }) {
	const [word, tone] = outcomes.get(run.outcome) ?? [run.outcome, "calm"];
	const at = run.started_at ?? run.slot;
	const facts = [
		run.ended_at && `after ${duration(run.duration_ms / 1000)}`,
		run.node && `on ${nameOf(run.node)}`,
		run.attempts > 1 && `at attempt ${run.attempts}`,
	];
	const isLate = at && run.slot && unix(at) - unix(run.slot) >= lateAfter;

	return html`<li class="event-${tone}">
		<header>
			<h3>
				<a class="row" href=${toJob({ queue, id: run.job })}>${word}</a>${" "}
				<span class="muted">${facts.filter(Boolean).join(" ")}</span>
			</h3>
			${at && html`<span class="muted">${moment(unix(at))}</span>`}
		</header>
		${isLate && html`<p class="muted">For the slot of ${moment(unix(run.slot ?? at))}</p>`}
		${run.outcome !== "ok" && html`<${Reason} text=${run.reason || run.cut_off} open=${open} />`}
		<${Output} text=${run.output} open=${open} />
	</li>`;
}
