// One job: what it was given, where it came from, its steps, and each attempt, also those under its earlier ids.
import { useMemo, useState } from "preact/hooks";
import { replace, to } from "../address.js";
import { pathOf } from "../api.js";
import {
	attemptsInFull, attemptsOf, backoffOf, delayOf, endingOf, explained, howPostponed, lastFinished, missingBefore,
} from "../attempts.js";
import { age, duration, moment, plural, span, stateNames, unix } from "../format.js";
import { calmly, often, seldom, usePoll } from "../poll.js";
import { inGaps } from "../steps.js";
import { Event, Origin } from "../parts/event.js";
import { html } from "../parts/html.js";
import { Card, Empty, Facts, Heading, Missing, Name, Note, Tags, When } from "../parts/layout.js";
import { Progress } from "../parts/progress.js";
import { isOffer, remoteName, supervisorOf } from "../parts/remote.js";
import { Output, Reason } from "../parts/trace.js";
import { causeOf } from "../parts/waits.js";
import { SetAsideNote } from "../parts/waitsfor.js";
import { useNodeNames } from "./cluster.js";
import { Failure } from "./failure.js";
import { ChildOf, Family } from "./family.js";
import { JobActions, RunAgain, StateBadge } from "./jobactions.js";
import { Payload, Result } from "./jobvalues.js";
import { NoOutput, Running } from "./running.js";
import { StepBars } from "./stepbars.js";
import { Awaits, ChildrenLink, StepName, Steps, Until } from "./steps.js";

/** A larger job is not fetched every few seconds. */
const largePayload = 64 << 10;
const largeSteps = 256 << 10;

/** About the bytes of a step in an answer, without its result. */
const stepBytes = 256;

/** @param {Api.Job} job @returns {number} milliseconds until it is fetched again */
function pauseFor({ payload, state, progress, result = "", steps = [] }) {
	if (payload.length + result.length > largePayload) return state === "reserved" && progress ? calmly : seldom * 4;
	const size = steps.reduce((sum, step) => sum + stepBytes + (step.result?.length ?? 0), 0);
	if (size <= largeSteps) return often;
	return state === "ready" || state === "reserved" ? calmly : seldom;
}

/** @param {ViewProps} props @returns {Drawn} */
export function Job({ params }) {
	const { queue = "", id = "", stack } = params;
	const [pause, setPause] = useState(often);
	/** @type {import("../poll.js").Polled<Api.Job>} */
	const polled = usePoll(pathOf("queues", queue, "jobs", id), pause);
	const nameOf = useNodeNames();
	const { data: job, problem } = polled;
	const kept = useMemo(() => new Blob([job?.payload ?? ""]).size, [job?.payload]);
	if (job && pauseFor(job) !== pause) setPause(pauseFor(job));

	if (!job || problem?.status === 404) {
		const gone = html`<${Card}>
			<${Empty} title="This job is no longer here">
				It was deleted, or completed and not kept.
				See <a href=${to("jobs", { queue })}>the other jobs of ${queue}</a>.
			<//>
		<//>`;
		return html`<${Heading} title="Job ${id}" above=${["Jobs", to("jobs")]} />
			${problem?.status === 404 ? gone : html`<${Missing} of=${polled} />`}`;
	}

	const siblings = to("jobs", { queue, state: job.state });
	const above = [job.stopped ? `Jobs of ${queue}` : `${stateNames[job.state]} in ${queue}`, siblings];
	const badge = html`<${StateBadge} job=${job} />`;
	const whole = kept >= job.payload_bytes;
	const shownAt = location.hash;
	/** @param {string | undefined} successor @returns {void} */
	const onGone = (successor) => {
		if (location.hash === shownAt) replace(successor ?? siblings); // the answer may come after one has gone on
	};

	return html`<${Heading} title=${job.name || `Job ${job.id}`} above=${above} badge=${badge}>
			<${JobActions} job=${job} onGone=${onGone} />
			${job.state === "completed" && whole && html`<${RunAgain} job=${job} onGone=${onGone} />`}
		<//>
		${job.id !== id && html`<${Note} tone="calm">
			Job <code>${id}</code> was ${isRetry(job.trail?.at(-1)) ? "retried" : "run again"}.
			This is its newest job, <code>${job.id}</code>.
		<//>`}
		${job.dead_letter && html`<${Note} tone="calm">
			pogod has pushed this job to report a failed job. Its payload says which one.
		<//>`}
		${job.parent && html`<${Note} tone="calm">
			<${ChildOf} parent=${job.parent} />, in its step <${StepName} name=${job.parent.step} />.
		<//>`}
		${job.awaits && html`<${Note} tone="calm"><${Awaits} awaits=${job.awaits} /> <${Until} job=${job} />.<//>`}
		${job.state === "delayed" && !job.awaits && job.due_at && html`<${Note} tone="calm">
			${delayOf(job)} ${moment(unix(job.due_at))} (<${When} at=${job.due_at} />).
		<//>`}
		<${SetAsideNote} job=${job} />
		${job.state === "failed" && html`<${Failure} job=${job} />`}
		${job.progress && html`<${Card} title=${job.state === "reserved" ? "Progress" : "Last progress"}>
			<div class="inside"><${Progress} of=${job.progress} running=${job.state === "reserved"} /></div>
		<//>`}
		${job.result && html`<${Result} text=${job.result} />`}
		${job.state === "reserved" && html`
			<${Running} key="${job.id} ${job.reserved_at}" job=${job} take=${!!stack} />
		`}
		<${StepBars} key=${job.id} job=${job} />
		<${Family} job=${job} params=${params} />
		<div class="job">
			<${Card} title="History"><${TimeLine} job=${job} nameOf=${nameOf} /><//>
			<div class="stack">
				<${Payload} job=${job} kept=${kept} />
				<${Card} title="Details"><${Details} job=${job} /><//>
			</div>
		</div>`;
}

/** @param {Api.EarlierJob} [before] the job that was replaced @returns {boolean} false: it was run again */
const isRetry = (before) => !before || before.outcome === "failed";

/** @param {{job: Api.Job}} props @returns {Drawn} */
function Details({ job }) {
	const supervisor = job.state === "reserved" && supervisorOf(remoteName(job.worker));
	return html`<${Facts} rows=${[
		["Id", html`<code>${job.id}</code>`],
		["First job", job.original_id !== job.id && html`<code>${job.original_id}</code>`],
		["Payload", job.payload_corrected && "corrected by an admin"],
		["Job class", job.name && html`<a href=${to("name", { name: job.name })}><${Name} name=${job.name} /></a>`],
		["Queue", html`<a href=${to("queue", { name: job.queue })}>${job.queue}</a>`],
		["Group", job.group && html`
			<a href=${to("jobs", { queue: job.queue, group: job.group })}><bdi>${job.group}</bdi></a>
		`],
		["Supervisor", supervisor && html`
			<a href=${to("workers", { match: supervisor })}><bdi>${supervisor}</bdi></a>
		`],
		["Tags", job.tags.length > 0 && html`<div class="tags"><${Tags} tags=${job.tags} /></div>`],
		["Priority", job.priority],
		[job.original_id === job.id ? "Attempts" : "Attempts of this job", attemptsOf(job)],
		["At most once", job.at_most_once && "yes"],
		["Time-out", job.timeout && duration(job.timeout)],
		["Back-off", backoffOf(job).map(duration).join(", ")],
		["Expires", job.expires_at && html`<${When} at=${job.expires_at} />`],
		["Unique key", job.unique_key],
	]} />`;
}

/**
 * @typedef {[number, Drawn]} Entry of a time line, with the unix time up to which steps stand before it
 * @typedef {{nameOf: (id: string) => string, steps: Api.Step[]}} Context
 */

/** The times of entries that no step precedes, and of those that say how the job is now. */
const [noTime, present] = [-Infinity, Infinity];

/** @param {{job: Api.Job, nameOf: (id: string) => string}} props @returns {Drawn} */
function TimeLine({ job, nameOf }) {
	const { trail = [], steps = [], awaits } = job;
	const context = { nameOf, steps };

	/** @param {{id: string, pushed_at: string}} of @param {Api.EarlierJob} [before] @returns {Entry} */
	const beginning = (of, before) => [
		of.id === job.original_id ? noTime : unix(of.pushed_at),
		html`<${Beginning} key=${of.id} job=${job} of=${of} before=${before} />`,
	];

	const entries = [
		...notKept(/** @type {number} */ (job.trail_omitted), "earlier job"),
		...trail.flatMap((earlier, i) => [beginning(earlier, trail[i - 1]), ...earlierEntries(earlier, context)]),
		beginning(job, trail.at(-1)),
		...ownEntries(job, context),
	];
	const past = steps.filter(({ kind, name }) => kind !== awaits?.kind || name !== awaits.name);
	const gaps = inGaps(past, entries.map(([time]) => time));

	// A run of steps keeps what is unfolded in it while entries come and go around it.
	return html`<ol class="timeline">
		${gaps.flatMap((run, i) => [
			run[0] && html`<${Steps} key="${run[0].kind} ${run[0].name}" steps=${run} />`,
			entries[i]?.[1],
		])}
	</ol>`;
}

/** @param {number} n @param {string} what @returns {Entry[]} */
function notKept(n, what) {
	return n > 0 ? [[noTime, html`<${Event} title="${plural(n, what)}, not kept" />`]] : [];
}

/** @param {Api.Job} job @param {Context} context @returns {Entry[]} its attempts, and how it is now */
function ownEntries(job, context) {
	const { history, state, ended_at: ended } = job;
	const hasFailed = state === "failed"; // its reason then stands at the top of the page

	/** @type {Entry[]} */
	const entries = [];
	for (const [i, attempt] of attemptsInFull(job).entries()) {
		const dropped = missingBefore(history, i);
		const after = dropped ? undefined : (history[i - 1]?.ended_at ?? job.pushed_at);
		const isLast = i === history.length - 1;
		entries.push(...notKept(dropped, "earlier attempt"), [unix(attempt.ended_at), html`
			<${Attempt} key="${job.id} ${i}" ...${context} open=${isLast} after=${after} attempt=${attempt}
				saidAbove=${isLast && hasFailed && attempt.reason === job.reason} />
		`]);
	}

	if (hasFailed && ended) {
		entries.push([unix(ended), html`<${Event} title="The job failed" at=${ended} tone="bad" />`]);
	}
	return [...entries, [present, html`<${Present} job=${job} nameOf=${context.nameOf} />`]];
}

/** @param {{job: Api.Job, nameOf: (id: string) => string}} props @returns {Drawn} */
function Present({ job, nameOf }) {
	const { state, awaits } = job;
	if (awaits) {
		const since = job.steps?.find(({ kind, name }) => kind === awaits.kind && name === awaits.name)?.started_at;
		const title = html`<span class="muted"><${Awaits} awaits=${awaits} /></span>`;
		return html`<${Event} title=${title} at=${since} tone="accent">
			<p class="muted"><${Until} job=${job} /></p>
			${job.children && html`<${ChildrenLink} name=${awaits.name} counts=${job.children} />`}
		<//>`;
	}

	if (state === "ready" || job.waits_for) {
		return html`<${Event} title="Waits for ${causeOf(job.waits_for)}" tone="accent" />`;
	}
	if (state === "delayed") return html`<${Event} title="Due" at=${job.due_at} tone="accent" />`;
	if (isOffer(job.worker)) return html`<${Event} title="A remote worker is about to start it" tone="accent" />`;
	return state === "reserved" && html`
		<${Event} title="Attempt ${job.attempts} is running" at=${job.reserved_at} tone="accent">
			<p class="muted">
				for ${age(job.reserved_at ?? job.pushed_at)}, in ${placeOf(job.worker, job.reserved_by, nameOf)}
			</p>
			${job.lease_ends_at && html`<p class="muted">
				Its lease ends <${When} at=${job.lease_ends_at} />. A remote worker’s stack is unavailable.
			</p>`}
		<//>
	`;
}

/** @param {string} worker @param {string} node @param {(id: string) => string} nameOf @returns {Drawn} */
function placeOf(worker, node, nameOf) {
	const remote = remoteName(worker);
	return remote ? html`the remote worker <bdi>${remote}</bdi>` : `${worker} on ${nameOf(node)}`;
}

/**
 * How one job of a trail began.
 * @param {{job: Api.Job, of: {id: string, pushed_at: string}, before?: Api.EarlierJob}} props
 * job is the newest of the trail, and before the one that was replaced
 * @returns {Drawn}
 */
function Beginning({ job, of: { id, pushed_at: at }, before }) {
	const as = html`as job <code>${id}</code> `;
	if (id === job.original_id) {
		return html`<${Event} title="Pushed" at=${at}>
			<p class="muted">${id !== job.id && as}<${Origin} origin=${job.origin} /></p>
		<//>`;
	}

	const how = isRetry(before) ? "Retried" : "Run again";
	return html`<${Event} title=${before?.corrected ? `${how} with a corrected payload` : how} at=${at} tone="accent">
		<p class="muted">${as}</p>
	<//>`;
}

/** @param {Api.EarlierJob} earlier @param {Context} context @returns {Entry[]} */
function earlierEntries(earlier, context) {
	const { history, reason } = earlier;
	const saidAlready = history.at(-1)?.reason.startsWith(reason);

	/** @type {Entry[]} */
	const entries = [];
	for (const [i, attempt] of history.entries()) {
		const dropped = missingBefore(history, i);
		entries.push(...notKept(dropped, "attempt"), [unix(attempt.ended_at), html`
			<${Attempt} key="${earlier.id} ${i}" ...${context} open=${false} attempt=${attempt}
				after=${dropped ? undefined : (history[i - 1]?.ended_at ?? earlier.pushed_at)} />
		`]);
	}
	entries.push(...notKept(missingBefore(history, history.length, earlier.attempts), "attempt"));

	if (earlier.outcome === "failed") {
		entries.push([unix(earlier.ended_at), html`<${Event} title="The job failed" at=${earlier.ended_at} tone="bad">
			${!saidAlready && html`<${Reason} text=${reason} />`}
		<//>`]);
	}
	return entries;
}

/**
 * Among steps an attempt stands at its end, after those that it has finished.
 * @param {{attempt: Api.Attempt, after?: string, open: boolean, saidAbove?: boolean} & Context} props
 * @returns {Drawn}
 */
function Attempt({ attempt, after, open, saidAbove, nameOf, steps }) {
	const a = useMemo(() => explained(attempt), [attempt.ended_at, attempt.reason, attempt.output]);
	const [ended, tone] = endingOf(a);
	const ran = duration(unix(a.ended_at) - unix(a.started_at));
	const free = a.outcome === "postponed" && ", and spent no attempt";
	const title = free ? howPostponed(a, steps) : `Attempt ${a.attempt} ${ended}`;

	// Of attempts that were postponed one after another only the last is kept. The time before it is no wait then.
	const waited = after && !steps.some((step) => step.started_at) ? unix(a.started_at) - unix(after) : 0;

	return html`<${Event} title=${title} at=${steps.length ? a.ended_at : a.started_at} tone=${tone}>
		<p class="muted">
			${waited >= 1 && `began ${span(waited)} later, `}ran ${ran} in ${placeOf(a.worker, a.node, nameOf)}${free}
		</p>
		${!free && a.outcome !== "acked" && html`<${HowFar} attempt=${a} steps=${steps} />`}
		${!saidAbove && html`<${Reason} text=${a.reason} line=${a.own_line} open=${open} />`}
		<${Output} text=${a.output} open=${open} />
		${open && !free && !attempt.output && html`<${NoOutput} />`}
	<//>`;
}

/**
 * The step at which an attempt has ended. Only an exception names it: a crash or a time-out does not.
 * @param {{attempt: Api.Attempt, steps: Api.Step[]}} props
 * @returns {Drawn}
 */
function HowFar({ attempt, steps }) {
	if (attempt.failed_step) return html`<p>The step <${StepName} name=${attempt.failed_step} /> has thrown.</p>`;

	const last = lastFinished(attempt, steps);
	return last && html`<p class="muted">The last finished step was <${StepName} name=${last.name} />.</p>`;
}
