// One job: what it was given, where it came from, and each attempt.
import { useMemo, useState } from "preact/hooks";
import { replace, to, toJob } from "../address.js";
import { pathOf } from "../api.js";
import { age, bytes, duration, moment, plural, span, stateNames, unix, withException } from "../format.js";
import { mostAttempts, parse } from "../payload.js";
import { often, seldom, usePoll } from "../poll.js";
import { html } from "../parts/html.js";
import { Badge, Card, Empty, Facts, Heading, Missing, Name, Tags, Text, When } from "../parts/layout.js";
import { Tree } from "../parts/tree.js";
import { causeOf } from "../parts/waits.js";
import { useNodeNames } from "./cluster.js";
import { JobActions, stateTones } from "./jobactions.js";
import { Running } from "./running.js";

/** A larger job is not fetched every few seconds. */
const largePayload = 64 << 10;

/** @param {ViewProps} props @returns {Drawn} */
export function Job({ params: { queue = "", id = "", stack } }) {
	const [large, setLarge] = useState(false);
	/** @type {import("../poll.js").Polled<Api.Job>} */
	const polled = usePoll(pathOf("queues", queue, "jobs", id), large ? seldom * 4 : often);
	const nameOf = useNodeNames();
	const { data: job, problem } = polled;
	if (job && job.payload.length > largePayload && !large) setLarge(true);

	if (!job || problem?.status === 404) {
		const gone = html`<${Card}>
			<${Empty} title="This job is no longer here">
				It was deleted, retried as a new job, or completed and not kept.
				See <a href=${to("jobs", { queue })}>the other jobs of ${queue}</a>.
			<//>
		<//>`;
		return html`<${Heading} title="Job ${id}" above=${["Jobs", to("jobs")]} />
			${problem?.status === 404 ? gone : html`<${Missing} of=${polled} />`}`;
	}

	const siblings = to("jobs", { queue, state: job.state });
	const above = [`${stateNames[job.state]} in ${queue}`, siblings];
	const badge = html`<${Badge} tone=${stateTones[job.state]}>
		${job.stopping ? "Stopping" : stateNames[job.state]}
	<//>`;
	const shownAt = location.hash;
	/** @param {string | undefined} successor @returns {void} */
	const onGone = (successor) => {
		if (location.hash === shownAt) replace(successor ?? siblings); // the answer may come after one has gone on
	};

	return html`<${Heading} title=${job.name || `Job ${id}`} above=${above} badge=${badge}>
			<${JobActions} job=${job} onGone=${onGone} />
		<//>
		${job.state === "reserved" && html`<${Running} key="${id} ${job.reserved_at}" job=${job} take=${!!stack} />`}
		<div class="job">
			<${Card} title="Time line"><${TimeLine} job=${job} nameOf=${nameOf} /><//>
			<div class="stack">
				<${Card} title="Details"><${Details} job=${job} /><//>
				<${Payload} job=${job} />
			</div>
		</div>`;
}

/** @param {{job: Api.Job}} props @returns {Drawn} */
function Details({ job }) {
	return html`<${Facts} rows=${[
		["Id", html`<code>${job.id}</code>`],
		["Retry of", job.original_id !== job.id && html`<code>${job.original_id}</code>`],
		["Name", job.name && html`<a href=${to("name", { name: job.name })}><${Name} name=${job.name} /></a>`],
		["Queue", html`<a href=${to("queue", { name: job.queue })}>${job.queue}</a>`],
		["Group", job.group && html`
			<a href=${to("jobs", { queue: job.queue, group: job.group })}><bdi>${job.group}</bdi></a>
		`],
		["Tags", job.tags.length > 0 && html`<div class="tags"><${Tags} tags=${job.tags} /></div>`],
		["Priority", job.priority],
		["Attempts", mostAttempts(job) ? `${job.attempts} of ${mostAttempts(job)}` : job.attempts],
		["At most once", job.at_most_once && "yes"],
		["Time-out", job.timeout && duration(job.timeout)],
		["Back-off", job.backoff?.map(duration).join(", ")],
		["Expires", job.expires_at && html`<${When} at=${job.expires_at} />`],
		["Unique key", job.unique_key],
	]} />`;
}

/** @param {{job: Api.Job}} props @returns {Drawn} */
function Payload({ job: { payload, payload_bytes: size } }) {
	const [raw, setRaw] = useState(false);
	const value = useMemo(() => parse(payload), [payload]);
	const kept = useMemo(() => new Blob([payload]).size, [payload]);

	const aside = html`${kept < size ? `the first ${bytes(kept)} of ${bytes(size)}` : bytes(size)}
		<button class="link" onClick=${() => setRaw(!raw)}>${raw ? "Show as a tree" : "Show as text"}</button>`;

	return html`<${Card} title="Payload" aside=${aside}>
		${raw
			? html`<${Text} label="Payload">${payload}<//>`
			: html`<div class="tree"><${Tree} value=${value} /></div>`}
	<//>`;
}

/** @param {{origin: Api.Job["origin"]}} props @returns {Drawn} */
function Origin({ origin }) {
	if (!origin) return null;

	const { kind, name } = origin;
	if (kind === "job") {
		return html`by the job <a href=${toJob(origin)}>${name ? html`<${Name} name=${name} />` : origin.id}</a>`;
	}
	if (kind === "schedule") return html`by the schedule <a href=${to("schedule", { name })}>${name}</a>`;
	return html`${kind === "api" ? "through the API, by" : `by the ${kind}`} <code>${name}</code>`;
}

/** @type {Map<string, [string, import("../parts/layout.js").Tone]>} */
const outcomes = new Map([
	["acked", ["succeeded", "good"]],
	["failed", ["failed", "bad"]],
	["error", ["threw an error", "bad"]],
	["timed_out", ["timed out", "bad"]],
	["crashed", ["crashed its process", "bad"]],
	["released", ["was released", "warn"]],
	["postponed", ["was postponed", "calm"]],
	["unsettled", ["ended without an ack", "warn"]],
	["interrupted", ["was interrupted", "warn"]],
	["stopped", ["was stopped", "warn"]],
]);

/** @param {{job: Api.Job, nameOf: (id: string) => string}} props @returns {Drawn} */
function TimeLine({ job, nameOf }) {
	const { history, state } = job;
	const last = history.at(-1);
	const dropped = (history[0]?.attempt ?? 1) - 1;
	// The job has more of its last attempt's texts than its history has.
	const ownReason = !!last?.reason && job.reason.startsWith(last.reason.slice(0, 200));

	const attempts = history.map((attempt, i) => {
		const after = history[i - 1]?.ended_at ?? (dropped ? undefined : job.pushed_at);
		const fullest = attempt === last
			? { ...attempt, reason: ownReason ? job.reason : attempt.reason, output: job.output || attempt.output }
			: attempt;
		return html`<${Attempt} key=${i} nameOf=${nameOf} open=${attempt === last} after=${after}
			attempt=${fullest} />`;
	});

	return html`<ol class="timeline">
		<${Event} title="Pushed" at=${job.pushed_at}><p class="muted"><${Origin} origin=${job.origin} /></p><//>
		${dropped > 0 && html`<${Event} title="${plural(dropped, "earlier attempt")}, not kept" />`}
		${attempts}
		${state === "ready" && html`<${Event} title="Waits for ${causeOf(job.waits_for)}" tone="accent" />`}
		${state === "delayed" && html`<${Event} title="Due" at=${job.due_at} tone="accent" />`}
		${state === "reserved" && html`
			<${Event} title="Attempt ${job.attempts} is running" at=${job.reserved_at} tone="accent">
				<p class="muted">
					for ${age(job.reserved_at ?? job.pushed_at)}, in ${job.worker} on ${nameOf(job.reserved_by)}
				</p>
			<//>
		`}
		${state === "failed" && html`<${Event} title="Given up" at=${job.ended_at} tone="bad">
			${!ownReason && html`<${Reason} text=${job.reason} open />`}
		<//>`}
	</ol>`;
}

/**
 * @param {{title: string, at?: string | null, tone?: string, children?: Drawn}} props
 * @returns {Drawn}
 */
function Event({ title, at, tone = "calm", children }) {
	return html`<li class="event-${tone}">
		<header>
			<h3>${title}</h3>
			${at && html`<span class="muted">${moment(unix(at))} · <${When} at=${at} /></span>`}
		</header>
		${children}
	</li>`;
}

/**
 * @param {{attempt: Api.Attempt, after?: string, open: boolean, nameOf: (id: string) => string}} props
 * @returns {Drawn}
 */
function Attempt({ attempt: a, after, open, nameOf }) {
	const thrown = a.outcome === "released" ? withException(a.output) : undefined;
	const { reason, output } = thrown?.reason ? thrown : a;
	const [ended, tone] = outcomes.get(thrown?.reason ? "error" : a.outcome) ?? [a.outcome, "calm"];
	const waited = after ? unix(a.started_at) - unix(after) : 0;
	const ran = duration(unix(a.ended_at) - unix(a.started_at));
	const free = a.outcome === "postponed" && ", and does not count";

	return html`<${Event} title="Attempt ${a.attempt} ${ended}" at=${a.started_at} tone=${tone}>
		<p class="muted">
			${waited >= 1 && `began ${span(waited)} later, `}ran ${ran} in ${a.worker} on ${nameOf(a.node)}${free}
		</p>
		<${Reason} text=${reason} open=${open} />
		<${Output} text=${output} open=${open} />
	<//>`;
}

/**
 * A reason's first line, and the stack trace that follows it.
 * @param {{text: string, open?: boolean}} props
 * @returns {Drawn}
 */
export function Reason({ text, open }) {
	const [first, ...rest] = text.replace(/^Laravel: /, "").split("\n");
	const trace = rest.join("\n").replace(/^Stack trace:\n/, "").trimEnd();

	return html`${first && html`<p class="why">${first}</p>`}
		${trace && html`<details open=${open}>
			<summary>Stack trace</summary>
			<${Text} label="Stack trace">${trace}<//>
		</details>`}`;
}

/** @param {{text: string, open?: boolean}} props @returns {Drawn} */
export function Output({ text, open }) {
	// eslint-disable-next-line no-control-regex -- the colours of a terminal
	const plain = text.replace(/\x1b\[[\d;]*m/g, "").trimEnd();

	return plain && html`<details open=${open}>
		<summary>Output</summary>
		<${Text} label="Output">${plain}<//>
	</details>`;
}
