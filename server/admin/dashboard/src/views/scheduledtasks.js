// The tasks of Laravel's scheduler and the recurring messages of Symfony's, as the application has reported them.
import { go, to } from "../address.js";
import { pathOf, send, withQuery } from "../api.js";
import { count, duration, moment, none, now, relative, unix } from "../format.js";
import { calmly, often, usePoll } from "../poll.js";
import { Action } from "../parts/action.js";
import { html } from "../parts/html.js";
import { Badge, Card, Empty, Facts, Heading, Match, Missing, Name, Note, When } from "../parts/layout.js";
import { firstRow, Pages, pageSize, Table } from "../parts/table.js";
import { Output, Reason } from "../parts/trace.js";

/** @type {Record<Api.TaskRun["outcome"], [string, import("../parts/layout.js").Tone]>} */
const outcomes = {
	running: ["Running", "accent"],
	ok: ["Succeeded", "good"],
	failed: ["Failed", "bad"],
	cut_off: ["Cut off", "bad"],
	unknown: ["Result unknown", "calm"],
};

/** @param {Api.ScheduledTask} task @returns {string} */
const toTask = ({ id }) => to("scheduled-task", { id });

/** @param {{task: Api.ScheduledTask}} props @returns {Drawn} */
function TaskBadge({ task }) {
	if (task.paused) return html`<${Badge} tone="warn">Paused<//>`;
	if (task.hanging_since) return html`<${Badge} tone="bad">Hanging<//>`;
	if (task.failing_since) return html`<${Badge} tone="bad">Failing<//>`;
	return task.stayed_out_at && html`<${Badge} tone="bad">Overdue<//>`;
}

/**
 * The last run, or the last skip if that is newer.
 * @param {{task: Api.ScheduledTask}} props
 * @returns {Drawn}
 */
function Last({ task: { last_run: run, skipped_at: skipped } }) {
	if (skipped && (!run || (run.ended_at && unix(skipped) > unix(run.started_at)))) {
		return html`Skipped<p class="muted"><${When} at=${skipped} /></p>`;
	}
	if (!run) return html`<span class="faint">${none}</span>`;

	const [word, tone] = outcomes[run.outcome];
	return html`<span class=${tone}>${word}</span><p class="muted"><${When} at=${run.started_at} /></p>`;
}

/** @type {import("../parts/table.js").Column<Api.ScheduledTask>[]} */
const columns = [
	{
		title: "Task",
		cell: (task) => html`<div class="with-badge">
				<a class="row" href=${toTask(task)}><${Name} name=${task.name} /></a>
				<${TaskBadge} task=${task} />
			</div>
			<p class="arguments"><bdi>${task.rule}</bdi></p>
			${task.problem && html`<p class="arguments"><bdi class="bad">${task.problem}</bdi></p>`}`,
	},
	{ title: "Last run", style: "w8 medium", cell: (task) => html`<${Last} task=${task} />` },
	{
		title: "Took",
		style: "number w6 large",
		cell: ({ last_run: run }) => (run?.ended_at ? duration(run.duration_ms / 1000) : none),
	},
	{
		title: "Next",
		style: "number w8",
		cell: ({ next_at: next }) => (next && unix(next) <= now() ? "due" : html`<${When} at=${next} />`),
	},
];

/**
 * The tasks of all schedules or of one. It is left out if there are none.
 * @param {{schedule?: string, params: Record<string, string>}} props
 * @returns {Drawn}
 */
export function ScheduledTasks({ schedule, params }) {
	const from = firstRow({ from: params["tasks-from"] ?? "" });
	const query = { schedule, match: params.task, limit: pageSize, offset: from || "" };
	/** @type {import("../poll.js").Polled<Api.ScheduledTaskList>} */
	const polled = usePoll(withQuery("scheduled-tasks", query), calmly);
	const list = polled.data;
	if (!params.task && (list ? list.total === 0 : !polled.problem)) return null;

	const search = html`<${Match} label="Find a task" param="task" page="tasks-from" value=${params.task} />`;
	return html`<${Card} title="Scheduled tasks" aside=${search}>
		${!list && html`<${Missing} of=${polled} />`}
		${list?.total === 0 && html`<${Empty} title="No scheduled task has such a name" />`}
		${!!list?.total && html`
			<${Table} label="Scheduled tasks" columns=${columns} rows=${list.tasks}
				id=${(/** @type {Api.ScheduledTask} */ task) => task.id} />
			<${Pages} from=${from} total=${list.total} param="tasks-from" />
		`}
		${list?.full && html`<footer>
			<span class="warn">pogod lists no more tasks than these. Further ones run, but are not watched.</span>
		</footer>`}
	<//>`;
}

/** @param {ViewProps} props @returns {Drawn} */
export function OneScheduledTask({ params: { id = "" } }) {
	/** @type {import("../poll.js").Polled<Api.ScheduledTaskHistory>} */
	const polled = usePoll(pathOf("scheduled-tasks", id), often * 2);
	if (!polled.data || polled.problem?.status === 404) {
		return html`<${Heading} title="Scheduled task" above=${["Schedules", to("schedules")]} />
			<${Missing} of=${polled} />`;
	}

	const { task, runs } = polled.data;
	const toSchedule = to("schedule", { name: task.schedule });
	const isRemote = task.schedule.startsWith("remote/"); // it has no schedule to show
	const details = [
		["What", task.detail && html`<code><bdi>${task.detail}</bdi></code>`],
		["Rule", html`<code><bdi>${task.rule}</bdi></code>`],
		["Next", task.next_at && `${moment(unix(task.next_at))}, ${relative(task.next_at)}`],
		["Schedule", isRemote ? task.schedule : html`<a href=${toSchedule}>${task.schedule}</a>`],
		["Runs", count(task.runs)],
		["Failed", task.failed > 0 && count(task.failed)],
		["Hanging since", task.hanging_since && moment(unix(task.hanging_since))],
		["Failing since", task.failing_since && moment(unix(task.failing_since))],
		["Last skipped", task.skipped_at && `${relative(task.skipped_at)}: ${task.skip_reason}`],
	];
	const opened = runs.find((run) => run.error) ?? runs.find((run) => run.ended_at);

	return html`<${Heading} title=${task.name} above=${["Schedules", to("schedules")]}
			badge=${html`<${TaskBadge} task=${task} />`}>
			<${Forget} task=${task} />
		<//>
		${task.stayed_out_at && html`<${Note} tone="bad">
			<b>It is overdue: it was due at ${moment(unix(task.stayed_out_at))}, and has not run.</b>${" "}
			${isRemote
				? "Check that its scheduler runs, and reaches pogod."
				: html`<a href=${toSchedule}>The runs of its schedule</a> may show why.`}
		<//>`}
		<div class="job">
			<${Card} title="Runs">
				${runs.length === 0 && html`<${Empty} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${runs.length > 0 && html`<ol class="timeline">
					${runs.map((run) => html`<${Run} key=${run.started_at} run=${run} open=${run === opened} />`)}
				</ol>`}
			<//>
			<div class="stack">
				<${Card} title="Details"><${Facts} rows=${details} /><//>
			</div>
		</div>`;
}

/** @param {{task: Api.ScheduledTask}} props @returns {Drawn} */
function Forget({ task }) {
	const act = async () => {
		await send("DELETE", pathOf("scheduled-tasks", task.id));
		go(to("schedules"));
		return { text: `Forgot ${task.name}.` };
	};
	const follows = "That ends its notice. The task goes on running, and is listed again without its earlier runs.";

	return html`<${Action} verb="Forget" act=${act} ask=${["Forget the runs of this task?", follows, "Keep them"]} />`;
}

/** @param {{run: Api.TaskRunDetail, open: boolean}} props @returns {Drawn} */
function Run({ run, open }) {
	const [word, tone] = outcomes[run.outcome];

	return html`<li class="event-${tone}">
		<header>
			<h3>${word} <span class="muted">${run.ended_at && `after ${duration(run.duration_ms / 1000)}`}</span></h3>
			<span class="muted">${moment(unix(run.started_at))}</span>
		</header>
		<${Reason} text=${run.error} open=${open} />
		<${Output} text=${run.output} open=${open} />
	</li>`;
}
