// One job: what it was given, where it came from, and each attempt, also those under its earlier ids.
import { useMemo, useState } from "preact/hooks";
import { replace, to, toJob } from "../address.js";
import { pathOf } from "../api.js";
import { age, bytes, duration, moment, plural, span, stateNames, unix, withException } from "../format.js";
import { mostAttempts, parse } from "../payload.js";
import { often, seldom, usePoll } from "../poll.js";
import { html } from "../parts/html.js";
import { Card, Empty, Facts, Heading, Missing, Name, Note, Tags, Text, When } from "../parts/layout.js";
import { Tree } from "../parts/tree.js";
import { causeOf } from "../parts/waits.js";
import { useNodeNames } from "./cluster.js";
import { JobActions, RunAgain, StateBadge } from "./jobactions.js";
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
	const kept = useMemo(() => new Blob([job?.payload ?? ""]).size, [job?.payload]);
	if (job && job.payload.length > largePayload && !large) setLarge(true);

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
			Job <code>${id}</code> was retried. This is its newest job, <code>${job.id}</code>.
		<//>`}
		${job.state === "reserved" && html`
			<${Running} key="${job.id} ${job.reserved_at}" job=${job} take=${!!stack} />
		`}
		<div class="job">
			<${Card} title="Time line"><${TimeLine} job=${job} nameOf=${nameOf} /><//>
			<div class="stack">
				<${Card} title="Details"><${Details} job=${job} /><//>
				<${Payload} job=${job} kept=${kept} />
			</div>
		</div>`;
}

/** @param {{job: Api.Job}} props @returns {Drawn} */
function Details({ job }) {
	return html`<${Facts} rows=${[
		["Id", html`<code>${job.id}</code>`],
		["Retry of", job.original_id !== job.id && html`<code>${job.original_id}</code>`],
		["Payload", job.payload_corrected && "corrected by an admin"],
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

/** @param {{job: Api.Job, kept: number}} props kept is in bytes @returns {Drawn} */
function Payload({ job: { payload, payload_bytes: size }, kept }) {
	const [raw, setRaw] = useState(false);
	const value = useMemo(() => parse(payload), [payload]);

	const aside = html`${kept < size ? `the first ${bytes(kept)} of ${bytes(size)}` : bytes(size)}
		<button class="link" onClick=${() => setRaw(!raw)}>${raw ? "Show as a tree" : "Show as text"}</button>`;

	return html`<${Card} title="Payload" aside=${aside}>
		${kept < size && html`<${Note} tone="calm">The rest was not kept, so this job cannot run again as it is.<//>`}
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
	const { history, state, trail = [] } = job; // an older node sends no trail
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
		${job.trail_omitted > 0 && html`<${Event} title="${plural(job.trail_omitted, "earlier job")}, not kept" />`}
		${trail.map((earlier, i) => html`
			<${Beginning} key=${earlier.id} job=${job} of=${earlier} before=${trail[i - 1]} />
			<${EarlierAttempts} of=${earlier} nameOf=${nameOf} />
		`)}
		<${Beginning} job=${job} of=${job} before=${trail.at(-1)} />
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

	const how = !before || before.outcome === "failed" ? "Retried" : "Run again";
	return html`<${Event} title=${before?.corrected ? `${how} with a corrected payload` : how} at=${at} tone="accent">
		<p class="muted">${as}</p>
	<//>`;
}

/** @param {{of: Api.EarlierJob, nameOf: (id: string) => string}} props @returns {Drawn} */
function EarlierAttempts({ of: earlier, nameOf }) {
	const { history, reason } = earlier;
	const dropped = history[0] ? history[0].attempt - 1 : earlier.attempts;
	const saidAlready = history.at(-1)?.reason.startsWith(reason);

	return html`${dropped > 0 && html`<${Event} title="${plural(dropped, "attempt")}, not kept" />`}
		${history.map((attempt, i) => html`
			<${Attempt} key=${i} nameOf=${nameOf} open=${false} attempt=${attempt}
				after=${history[i - 1]?.ended_at ?? (dropped ? undefined : earlier.pushed_at)} />
		`)}
		${earlier.outcome === "failed" && html`<${Event} title="Given up" at=${earlier.ended_at} tone="bad">
			${!saidAlready && html`<${Reason} text=${reason} />`}
		<//>`}`;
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
