// Finds jobs in one queue or in all.
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { go, here, to, toJob } from "../address.js";
import { mayOperate, pathOf, problemOf, withQuery } from "../api.js";
import { attemptsInBrief, attemptsOf } from "../attempts.js";
import { count, duration, headline, none, now, plural, sentence, shortHeadline, stateNames, unix } from "../format.js";
import { summary } from "../jobdata.js";
import { often, seldom, usePoll } from "../poll.js";
import { isSetAside } from "../states.js";
import { waitsForever } from "../steps.js";
import { html } from "../parts/html.js";
import { Icon } from "../parts/icon.js";
import { Badge, Card, Empty, Heading, Name, Note, When } from "../parts/layout.js";
import { Progress, useProgress } from "../parts/progress.js";
import { Reasons, useReasons } from "../parts/reasons.js";
import { pageSize, Table } from "../parts/table.js";
import { WaitsFor } from "../parts/waitsfor.js";
import { BulkButtons } from "./bulk.js";
import { ChildOf, Tally } from "./family.js";
import { Hold } from "./groups.js";
import { JobActions, StateBadge } from "./jobactions.js";
import { describe, filterOf, isTallied } from "./jobfilter.js";
import { PeriodChoice } from "./period.js";
import { countsOf, QueueBadge } from "./queues.js";
import { Age, Reach, useSearch } from "./search.js";
import { checkboxes, selectableStates, SelectionBar, useSelection } from "./selection.js";
import { Awaits } from "./steps.js";

/** The parameters that one can type a value for. */
const fields = {
	q: "Anywhere",
	id: "Id",
	name_contains: "Class",
	name: "Whole class",
	tag: "Tag",
	group: "Group",
	text: "Payload",
	error: "Error",
};

/** @param {ViewProps} props @returns {Drawn} */
export function Jobs({ params: filter, overview }) {
	// Understood has checked the address, so each parameter is a filter.
	const { queue, state, reason, group } = filter;
	const narrowed = Object.keys(filter).filter((key) => key !== "queue" && key !== "state");
	const sent = filterOf(filter);

	/** @type {import("../poll.js").Polled<Api.Queue>} */
	const { data: ofQueue } = usePoll(queue ? pathOf("queues", queue) : "", often);
	const counts = queue ? ofQueue?.queue === queue && countsOf(ofQueue) : overview.jobs;
	const byReason = state === "failed" && !reason && isTallied(filter);
	const ofGroup = isTallied(filter) ? { ...sent, state: "" } : { queue, reason };
	const reasons = useReasons(byReason || reason ? ofGroup : undefined);

	const list = useRef(/** @type {Element | null} */ (null));
	const results = useSearch({ ...sent, order: state ? "" : "newest" }, list);

	// A reason keeps its label when its last job has gone.
	const labels = useRef(/** @type {Map<string, string>} */ (new Map())).current;
	const found = reasons.data?.reasons.find(({ key }) => key === reason);
	if (found) labels.set(found.key, headline(found.label) || "none was given");
	const reasonLabel = labels.get(reason) ?? "";
	const chips = describe(filter, reasonLabel).filter(({ key }) => key !== "state");

	const badge = queue && ofQueue && html`<${QueueBadge} queue=${ofQueue} unserved=${overview.unserved} />`;
	const tabCounts = narrowed.length === 0 && counts;

	return html`<${Heading} title="Jobs" above=${queue && [queue, to("queue", { name: queue })]} badge=${badge}>
			${queue && group && html`<${Hold} queue=${queue} group=${group} />`}
			<${BulkButtons} filter=${sent} reason=${reasonLabel} />
		<//>
		<${SearchForm} queue=${queue} />
		<${PeriodChoice} filter=${filter} reloadedAt=${overview.reloaded_at}
			hasRemote=${overview.remote_workers.total > 0} />
		${chips.length > 0 && html`<div class="chips">
			${chips.map(({ key, label, value }) => html`<a class="chip" href=${here({ [key]: "" })} title=${value}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${label}</span>
				<bdi>${value}</bdi>
				<${Icon} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${here({ state: "", reason: "" })} aria-current=${!state}>
				All <span>${tabCounts && count(Object.values(tabCounts).reduce((a, b) => a + b))}</span>
			</a>
			${Object.entries(stateNames).map(([key, title]) => html`
				<a aria-current=${key === state} href=${here({ state: key, reason: key === "failed" ? reason : "" })}>
					${title} <span>${tabCounts && count(tabCounts[/** @type {Api.State} */ (key)])}</span>
				</a>
			`)}
		</nav>
		${byReason && (reasons.data?.reasons.length ?? 0) > 1 && html`
			<${Reasons} polled=${reasons} filter=${filter} most=${4} />
		`}
		<div ref=${list}><${Results} results=${results} state=${state} narrowed=${narrowed.length > 0} /></div>
		${results.leftOutNotices && results.jobs.length > 0 && html`<p class="reach muted"><${LeftOut} /></p>`}
		<${Reach} reach=${results.reach} />`;
}

/** @returns {Drawn} */
function LeftOut() {
	return html`The totals include the notices with which pogod reports failed jobs, but this list does not.${" "}
		<a href=${here({ dead_letter: "1" })}>Show the failure notices</a>`;
}

/** @param {{queue?: string}} props @returns {Drawn} */
function SearchForm({ queue = "" }) {
	const [typed, setTyped] = useState(queue);
	const [choosing, setChoosing] = useState(false);
	useEffect(() => setTyped(queue), [queue]);

	/** @type {import("../poll.js").Polled<Api.QueueList>} */
	const offered = usePoll(
		choosing ? withQuery("queues", { match: typed.trim(), order: "load", limit: 20 }) : "",
		seldom,
	);

	/** @param {SubmitEvent} event @returns {void} */
	function onSubmit(event) {
		event.preventDefault();
		const { field, words } = /** @type {HTMLFormElement} */ (event.target);
		go(here({ queue: typed.trim(), ...(words.value.trim() && { [field.value]: words.value.trim() }) }));
		words.value = "";
	}

	return html`<form class="search" role="search" onSubmit=${onSubmit}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Id, class, tag, error, or order: 1234" />
		<select name="field" aria-label="Where to search">
			${Object.entries(fields).map(([key, label]) => html`<option value=${key}>${label}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${typed}
			onInput=${(/** @type {{currentTarget: HTMLInputElement}} */ e) => setTyped(e.currentTarget.value)}
			onFocus=${() => setChoosing(true)} onBlur=${() => setChoosing(false)} />
		<datalist id="queues">${offered.data?.queues.map((q) => html`<option value=${q.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`;
}

/** What the time in a row is. */
const timeTitles = new Map([
	["ready", "Pushed"],
	["delayed", "Due"],
	["reserved", "Started"],
	["failed", "Failed"],
	["completed", "Ended"],
]);

/**
 * @param {{results: ReturnType<typeof useSearch>, state?: string, narrowed: boolean}} props
 * @returns {Drawn}
 */
function Results({ results, state = "", narrowed }) {
	const { jobs, searching, cursor, scanned, total, requests, problem } = results;
	// A list stands still under the pointer and after a long search, but its bars go on.
	const progressOf = useProgress(jobs.some((job) => job.state === "reserved" && job.progress));
	const selection = useSelection(results);

	/** @type {(import("../parts/table.js").Column<Api.FoundJob> | false)[]} */
	const columns = [
		mayOperate() && (!state || selectableStates.includes(state)) && checkboxes(selection),
		{ title: "Job", cell: (job) => html`<${About} job=${job} withState=${!state} latest=${progressOf(job)} />` },
		{
			title: "Queue",
			style: "w9 medium",
			cell: (job) => html`<a class="quiet" href=${here({ queue: job.queue })}>${job.queue}</a>`,
		},
		{
			title: "Attempts",
			style: "number w6 large muted",
			cell: (job) => html`<span title=${attemptsOf(job)}>${attemptsInBrief(job)}</span>`,
		},
		{ title: "Run time", style: "number w7 medium", cell: (job) => html`<${RunTime} job=${job} />` },
		{
			title: timeTitles.get(state) ?? "When",
			style: "number w7 muted",
			cell: (job) => html`
				${state && waitsForever(job) ? "no time-out" : html`<${When} at=${timeOf(job, state)} />`}
				<${RunTime} job=${job} below />
			`,
		},
		mayOperate() && state !== "completed" && {
			title: "Actions",
			style: "buttons w9 small",
			cell: (job) => html`<${JobActions} job=${job} inRow />`,
		},
	];

	const unfinished = requests > 0 && cursor !== null;
	const isSearch = narrowed || (results.leftOutNotices && jobs.length < pageSize);
	const status = narrowed
		? `${plural(jobs.length, "job")} found in ${count(scanned)} of ${count(Math.max(total, scanned))}`
		: `${count(jobs.length)} of ${count(total)}`;

	return html`<${Card}>
		<${Age} results=${results} />
		${problem && (problemOf(problem).status === 404
			? html`<${Empty} title="No queue has this name">
				Look in <a href=${here({ queue: "" })}>all queues</a>, or see <a href=${to("queues")}>their names</a>.
			<//>`
			: html`<${Note} tone="bad">${sentence(problem.message)}<//>`)}
		${isSearch && unfinished && html`<div class="searching" role="status">
			<span>${searching ? "Searching… " : ""}${status}</span>
			<progress aria-label="Searched" value=${Math.min(scanned / (total || 1), 1)}></progress>
			<button class="small" onClick=${searching ? results.stop : results.more}>
				${searching ? "Stop" : "Search on"}
			</button>
		</div>`}
		${jobs.length > 0 && html`
			<${Table} label="Jobs" columns=${columns} rows=${jobs} id=${(/** @type {Api.FoundJob} */ job) => job.id} />
			<${SelectionBar} selection=${selection} />
			<footer>
				<span>${unfinished ? status : plural(jobs.length, "job")}</span>
				${unfinished && html`
					<button aria-disabled=${searching} onClick=${() => searching || results.more()}>Show more</button>
				`}
			</footer>
		`}
		${requests === 0 && !problem && html`<div class="loading"></div>`}
		${jobs.length === 0 && cursor === null && (results.leftOutNotices
			? html`<${Empty} title="Only failure notices"><${LeftOut} /><//>`
			: html`<${NoJobs} state=${state} narrowed=${narrowed} />`)}
	<//>`;
}

/**
 * The time that the list of a state shows. In the list of all states, it is the one that gives the job its place.
 * @param {Api.FoundJob} job
 * @param {string} state
 * @returns {string | null} null: it has no due time
 */
function timeOf(job, state) {
	if (state && isSetAside(job)) return null;
	return job.ended_at ?? job.reserved_at ?? (state ? job.due_at : job.ready_at) ?? job.pushed_at;
}

/**
 * How long the last attempt has taken, or the present one until now.
 * @param {{job: Api.FoundJob, below?: boolean}} props below: as a second line, where its column has no room
 * @returns {Drawn}
 */
function RunTime({ job, below }) {
	// The job may end while its row stands still, so its time must not go on.
	const seenAt = useMemo(now, [job]);
	const runs = job.state === "reserved" && job.reserved_at;
	const last = runs ? [unix(runs), seenAt] : job.last_attempt && timesOf(job.last_attempt);
	if (!last) return !below && html`<span class="faint">${none}</span>`;

	const time = duration(last[1] - last[0]);
	// A job goes past the steps that it has finished, so its last run may be the smallest part of its work.
	if (!runs && job.step_count > 0) {
		const hint = "Its page has the time of each step";
		if (below) return html`<p class="ran" title=${hint}>last run<br />${time}</p>`;
		return html`<span title=${hint}>${time}</span><p class="muted">last run</p>`;
	}

	const title = runs ? "So far" : "Of its last attempt";
	if (below) return html`<p class="ran" title=${title}>${runs ? "for" : "ran"} ${time}</p>`;
	return html`<span title=${title}>${time}</span>`;
}

/** @param {Api.LastAttempt} attempt @returns {number[]} its start and its end, in unix seconds */
const timesOf = (attempt) => [unix(attempt.started_at), unix(attempt.ended_at)];

/** @param {{job: Api.FoundJob, withState: boolean, latest?: Api.Progress}} props @returns {Drawn} */
function About({ job, withState, latest }) {
	const line = useMemo(() => summary(job.payload, job.tags), [job.payload, job.id]);
	const waits = job.waits_for && job.waits_for !== "pause" && html`<${WaitsFor} job=${job} />`;

	// If the job ends while its row stands still, its bar must not go back.
	const known = useMemo(() => ({ progress: job.progress }), [job]);
	known.progress = latest ?? known.progress;
	const delayed = job.state === "delayed";

	return html`<div class="with-badge wraps">
			<a class="row" href=${toJob(job)}>${job.name ? html`<${Name} name=${job.name} />` : job.id}</a>
			${(withState || delayed || job.stopping || job.stopped) && html`<${StateBadge} job=${job} />`}
			${job.original_id !== job.id && html`<${Badge}>Repeated<//>`}
		</div>
		${job.dead_letter && html`<p class="muted">pogod's notice of a failed job</p>`}
		${line && html`<p class="arguments">${line}</p>`}
		${job.progress && job.state !== "completed" && html`
			<${Progress} of=${known.progress} running=${job.state === "reserved"} />
		`}
		${job.awaits && html`<p class="muted"><${Awaits} awaits=${job.awaits} /></p>`}
		${delayed && withState && job.due_at && !waitsForever(job) && html`<p class="muted">
			${job.awaits && job.awaits.kind !== "sleep" ? "Times out" : "Due"} <${When} at=${job.due_at} />
		</p>`}
		${job.children && html`<${Tally} of=${job.children} />`}
		${job.parent && html`<p class="muted"><${ChildOf} parent=${job.parent} /></p>`}
		${(job.group || waits) && html`<p class="grouped muted">
			${job.group && html`<a class="tag" href=${here({ queue: job.queue, group: job.group })} title=${job.group}>
				<span class="muted">Group </span><bdi>${job.group}</bdi>
			</a>`}
			<span>${waits}</span>
		</p>`}
		${job.reason && job.state !== "completed" && html`
			<p class="reason ${job.state === "failed" ? "bad" : "muted"}">${shortHeadline(job.reason)}</p>
		`}`;
}

const whenEmpty = new Map([
	["ready", ["No job is ready", "Each job has found a free process."]],
	[
		"delayed",
		["No job is delayed", "Jobs show here while they wait for their time, a signal, other jobs or a resume."],
	],
	["reserved", ["No job is running", "A job shows here while a worker runs it."]],
	["failed", ["No failed jobs", "A job that has used up its attempts is kept here, until you retry or delete it."]],
	["completed", ["No completed jobs", "A queue's max_completed and retain_completed say how many it keeps."]],
]);

/** @param {{state: string, narrowed: boolean}} props @returns {Drawn} */
function NoJobs({ state, narrowed }) {
	if (narrowed) {
		return html`<${Empty} title="No job matches">
			${state
				? html`Remove a filter, or <a href=${here({ state: "", reason: "" })}>look in all states</a>.`
				: "Remove a filter."}
		<//>`;
	}

	const [title, text] = whenEmpty.get(state) ?? [
		"No jobs yet",
		"Push one with pogo_queue_push(), or with pogod queue push.",
	];
	return html`<${Empty} title=${title}>${text}<//>`;
}
