// The children of a job, and the way from a child to its parent.
import { useState } from "preact/hooks";
import { to, toJob } from "../address.js";
import { pathOf, send, withQuery } from "../api.js";
import { childCount, tallyOf } from "../family.js";
import { count, duration, none, now, shortHeadline, span, stateNames, unix } from "../format.js";
import { often, seldom, usePoll } from "../poll.js";
import { scaleOf } from "../scale.js";
import { lengthOf } from "../spans.js";
import { Action } from "../parts/action.js";
import { Axis, Bar } from "../parts/bar.js";
import { html } from "../parts/html.js";
import { Badge, Card, Choice, Missing } from "../parts/layout.js";
import { firstRow, Pages, Table } from "../parts/table.js";
import { StepName, StepResult } from "./steps.js";

/** Rows of one page. The job's history stands below them. */
const pageSize = 10;

/** In characters. A page with larger results is not fetched every few seconds. */
const largeResults = 64 << 10;

/** @type {Record<string, [string, import("../parts/layout.js").Tone]>} */
const states = {
	failed: ["Failed", "bad"],
	cancelled: ["Cancelled", "warn"],
	open: ["Unfinished", "calm"],
	completed: ["Completed", "good"],
};

/** @param {{parent: Api.Parent}} props @returns {Drawn} */
export function ChildOf({ parent: { queue, id, step, key } }) {
	const href = to("job", { queue, id, step });
	return html`Child of <a href=${href}>job ${id}</a>, with the key <${StepName} name=${key} />`;
}

/** @param {{of: Api.Family}} props @returns {Drawn} */
export function Tally({ of }) {
	return html`<div class="progress tally ${of.open ? "" : "resting"}">
		<progress aria-label="Completed children" value=${String(of.total ? of.completed / of.total : 1)}></progress>
		<p>${tallyOf(of)}</p>
	</div>`;
}

/**
 * The children of the step that the address names, or else the last ones.
 * @param {{job: Api.Job, params: Record<string, string>}} props
 * @returns {Drawn}
 */
export function Family({ job, params }) {
	const steps = job.steps?.filter((step) => step.children) ?? [];
	const step = steps.find(({ name }) => name === params.step) ?? steps.at(-1);
	return step && html`<${Children} key=${step.name} job=${job} step=${step} params=${params} />`;
}

/**
 * @param {{job: Api.Job, step: Api.Step & {children: Api.Family}, params: Record<string, string>}} props
 * @returns {Drawn}
 */
function Children({ job, step, params }) {
	const { name, children, ended_at: ended } = step;
	const { state = "" } = params;
	const from = firstRow(params);
	const path = pathOf("queues", job.queue, "jobs", job.id, "children");
	const mayChange = children.open > 0 || job.state === "ready" || job.state === "reserved";
	const query = { name, state, offset: from, limit: pageSize, results: "true" };
	const [isLarge, setLarge] = useState(false);
	/** @type {import("../poll.js").Polled<Api.ChildPage>} */
	const polled = usePoll(withQuery(path, query), mayChange && !isLarge ? often : seldom);
	const counts = polled.data?.counts ?? children; // a large job is fetched less often than this list
	const rows = polled.data?.children ?? [];
	if (!isLarge && rows.reduce((n, { result = "" }) => n + result.length, 0) > largeResults) setLarge(true);

	const options = [["", "All"], ...Object.entries(states).map(([key, [title]]) => [key, title])];
	const total = counts[/** @type {keyof Api.Family} */ (state || "total")] ?? 0;
	const retry = !ended && counts.failed > 0 && html`<${Retry} path=${path} name=${name} failed=${counts.failed} />`;

	return html`<${Card} title=${html`<span>Children of <${StepName} name=${name} /></span>`} aside=${retry}>
		<div class="inside family">
			<${Tally} of=${counts} />
			<${Choice} label="State of the children" options=${options} param="state" value=${state} />
			${polled.data && rows.length === 0 && html`<p class="muted">No child matches.</p>`}
		</div>
		${!polled.data && html`<${Missing} of=${polled} />`}
		${rows.length > 0 && html`<${Table} label="Children" columns=${columnsOf(step, rows)} rows=${rows}
			id=${(/** @type {Api.ListedChild} */ child) => child.key} />`}
		<${Pages} from=${from} total=${total} size=${pageSize} />
	<//>`;
}

/**
 * @param {Api.ListedChild} child
 * @returns {import("../spans.js").Interval | undefined} nothing if it has not begun, or its job is gone
 */
function intervalOf({ started_at: started, ended_at: ended }) {
	if (!started) return undefined;
	return { from: unix(started), to: Math.max(unix(started), ended ? unix(ended) : now()) };
}

/**
 * The line goes from the step's beginning to its end. The time in which no child of this page ran is shortened.
 * @param {Api.Step} step
 * @param {Api.ListedChild[]} rows
 * @returns {import("../parts/table.js").Column<Api.ListedChild>[]}
 */
function columnsOf(step, rows) {
	const intervals = new Map(rows.map((child) => [child, intervalOf(child)]));
	const known = [...intervals.values()].filter((interval) => interval !== undefined);
	const ends = [step.started_at, step.ended_at].flatMap((at) => (at ? [{ from: unix(at), to: unix(at) }] : []));
	const scale = scaleOf(known, ends);

	/** @param {Api.ListedChild} child @returns {Drawn} */
	const bar = (child) => intervals.get(child) && html`<${Bar} scale=${scale} of=${intervals.get(child)}
		style=${child.ended_at ? states[child.state][1] : "accent open"} />`;

	/** @param {Api.ListedChild} child @returns {string} */
	const time = (child) => {
		const interval = intervals.get(child);
		if (!interval) return none;
		return child.ended_at ? duration(lengthOf(interval)) : span(lengthOf(interval));
	};

	const axis = html`<${Axis} scale=${scale}>
		<span>When it ran</span> <span>+ ${duration(lengthOf(scale))}</span>
	<//>`;
	return [
		{ title: "Child", style: "child", cell: (child) => html`<${Child} child=${child} />${bar(child)}` },
		{ title: "Queue", style: "w9 large muted", cell: (child) => child.queue },
		{ title: known.length > 0 ? axis : "When it ran", style: "when medium", cell: bar },
		{ title: "Time", style: "number w7", cell: time },
	];
}

/** @param {{child: Api.ListedChild}} props @returns {Drawn} */
function Child({ child }) {
	const { state, job_state: jobState, reason, result } = child;
	const [title, tone] = states[state];
	const key = html`<bdi>${child.key || child.id}</bdi>`;

	return html`<div class="with-badge">
			${jobState ? html`<a class="row" href=${toJob(child)}>${key}</a>` : html`<span class="gone">${key}</span>`}
			<${Badge} tone=${tone}>${state === "open" && jobState ? stateNames[jobState] : title}<//>
		</div>
		${reason && html`<p class="remark bad">${shortHeadline(reason)}</p>`}
		${result && result !== "null" && html`
			<${StepResult} step=${{ kind: "children", name: child.key }} text=${result} />
		`}
		${!jobState && html`<p class="muted">Its job is no longer kept.</p>`}`;
}

/** @param {{path: string, name: string, failed: number}} props @returns {Drawn} */
function Retry({ path, name, failed }) {
	const act = async () => {
		/** @type {{count: number}} */
		const { count: n } = await send("POST", `${path}/retry`, { name });
		const rest = n < failed ? ` ${count(failed - n)} had no failed job, or a unique key that is taken.` : "";
		return { text: `Retried ${childCount(n, "failed")}.${rest}`, bad: n === 0 };
	};

	return html`<${Action} verb="Retry ${childCount(failed, "failed")}" style="small primary" act=${act} />`;
}
