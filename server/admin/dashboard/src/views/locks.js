// Who holds which lock, and since when. Values are only counted: they may be secret.
import { here, to, toJob } from "../address.js";
import { mayOperate, send, withQuery } from "../api.js";
import { age, bytes, compact, count, moment, now, percent, span, unix } from "../format.js";
import { often, usePoll } from "../poll.js";
import { Action } from "../parts/action.js";
import { html } from "../parts/html.js";
import { Badge, Card, Empty, Figure, Heading, Match, Missing, Name, Note } from "../parts/layout.js";
import { pageSize, Table } from "../parts/table.js";
import { useNodeNames } from "./cluster.js";

/** @param {ViewProps} props @returns {Drawn} */
export function Locks({ params: { prefix, from } }) {
	return html`<${Heading} title="Locks"><${Match} label="Name begins with" param="prefix" value=${prefix} /><//>
		<${Figures} />
		<${List} prefix=${prefix} from=${from} />`;
}

/** The share of a space from which the page warns. */
const nearlyFull = 0.9;

/** @returns {Drawn} */
function Figures() {
	/** @type {import("../poll.js").Polled<Api.KVStatus>} */
	const { data } = usePoll("kv", often);
	if (!data) return html`<div class="figures absent"></div>`; // the list tells of a problem

	const { locks, values, capacity, waiters, totals } = data;
	const spaces = Object.entries({ locks, values }).map(([name, size]) => ({
		name,
		share: Math.max(size.keys / capacity.keys, size.bytes / capacity.bytes),
		note: `${bytes(size.bytes)} of ${bytes(capacity.bytes)}`,
	}));
	const most = `of at most ${compact(capacity.keys)}`;

	return html`${spaces.map(({ name, share }) => share >= nearlyFull && html`<${Note} tone="warn">
			<b>The space for ${name} is ${percent(share)} full.</b> When it is full, new ones are refused.
		<//>`)}
		<div class="figures">
			<${Figure} label="Locks held" value=${count(locks.keys)} note=${most} />
			<${Figure} label="Waiting for a lock" value=${count(waiters)} note="calls on this node" />
			<${Figure} label="Locks taken" value=${count(totals.acquired)}
				note="so far; ${compact(totals.forced)} freed by force" />
			<${Figure} label="Values" value=${count(values.keys)} note=${most} />
			${spaces.map(({ name, share, note }) => html`<${Figure} label="Space used by ${name}"
				value=${percent(share)} note=${note} tone=${share >= nearlyFull ? "warn" : undefined} />`)}
		</div>`;
}

/** @param {{prefix?: string, from?: string}} props @returns {Drawn} */
function List({ prefix, from }) {
	/** @type {import("../poll.js").Polled<Api.LockPage>} */
	const polled = usePoll(withQuery("locks", { prefix, cursor: from, limit: pageSize }), often);
	const nameOf = useNodeNames();
	if (!polled.data) return html`<${Card}><${Missing} of=${polled} /><//>`;

	const { locks, cursor: next, now: at } = polled.data;
	/** @type {(import("../parts/table.js").Column<Api.Lock> | false)[]} */
	const columns = [
		{ title: "Lock", style: "lock", cell: ({ name }) => html`<${LockName} name=${name} />` },
		{
			title: "Holder",
			style: "holder",
			cell: ({ name, origin, node, owner, holder }) => html`<${Holder} origin=${origin} />
				<p class="muted" title="Owner ${owner}">on <bdi>${nameOf(node)}</bdi>, owner <bdi>${owner}</bdi></p>
				<${HolderState} state=${holder} name=${name} />`,
		},
		titled("Held for", "w7", ({ since }) => html`
			<time datetime=${since} title="Since ${moment(unix(since))}">${age(since)}</time>
		`),
		titled("Expires", "w9", (lock) => html`<${Expiry} lock=${lock} at=${at} />`),
		titled("Fencing no.", "w8 muted", ({ fence }) => html`<span title=${fence}>${fence}</span>`),
		mayOperate() && { title: "Actions", style: "buttons w6", cell: (lock) => html`<${Release} lock=${lock} />` },
	];

	return html`<div class="locks"><${Card}>
		${locks.length === 0
			? html`<${NoLocks} prefix=${prefix} paged=${!!(from || next)} />`
			: html`<${Table} label="Locks" columns=${columns} rows=${locks}
				id=${(/** @type {Api.Lock} */ lock) => lock.name} />`}
		${(from || next) && html`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${from && html`<a class="button" href=${here({ from: "" })}>First</a>`}
				${next && html`<a class="button" href=${here({ from: next })}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`;
}

/**
 * A column whose cells repeat its title, for a screen that is too narrow for columns.
 * @param {string} title
 * @param {string} style
 * @param {(lock: Api.Lock) => Drawn} cell
 * @returns {import("../parts/table.js").Column<Api.Lock>}
 */
function titled(title, style, cell) {
	return { title, style: `number ${style}`, cell: (lock) => html`<p class="repeated">${title}</p>${cell(lock)}` };
}

/** @param {{prefix?: string, paged: boolean}} props @returns {Drawn} */
function NoLocks({ prefix, paged }) {
	if (paged) return html`<${Empty} title="No lock on this page">They were released, or have expired.<//>`;
	if (prefix) {
		return html`<${Empty} title="No lock name begins with that">
			Upper and lower case differ, and Laravel's names begin with the prefix of its cache.
			See <a href=${here({ prefix: "" })}>all locks</a>.
		<//>`;
	}

	return html`<${Empty} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`;
}

const uniqueJob = "laravel_unique_job:";

/** What Laravel puts between the prefix of its cache and the rest of a name, and what such a lock is for. */
const laravelMarks = [
	[uniqueJob, "Unique job"],
	["laravel-queue-overlap:", "Job without overlapping"],
	["framework/schedule-", "Scheduled task"],
];

/**
 * The label of one of Laravel's locks leads to all of its kind.
 * @param {{name: string}} props
 * @returns {Drawn}
 */
function LockName({ name }) {
	const [mark, label] = laravelMarks.find(([mark]) => name.includes(mark)) ?? [];
	if (!mark) return html`<bdi>${breakable(name)}</bdi>`;

	const prefix = name.slice(0, name.indexOf(mark) + mark.length);
	return html`<bdi><span class="muted">${breakable(prefix)}</span>${breakable(name.slice(prefix.length))}</bdi>
		<a class="tag" href=${here({ prefix, from: "" })}>${label}</a>`;
}

/**
 * Lets a long name wrap between its parts.
 * @param {string} name
 * @returns {Drawn}
 */
function breakable(name) {
	return name.match(/[^:/\\]*[:/\\]*/g)?.map((part) => html`${part}<wbr />`);
}

/** @param {{origin: Api.Origin | null}} props @returns {Drawn} */
function Holder({ origin }) {
	if (!origin) return html`<span class="muted">Not recorded</span>`;

	const { kind, name, id } = origin;
	const href = kind === "job" ? toJob(origin) : kind === "schedule" && to("schedule", { name });
	const shown = html`<${Name} name=${name || id} />`;
	return html`<div title=${name}>
		<span class="muted">${kind === "api" ? "API" : kind[0].toUpperCase() + kind.slice(1)} </span>
		${href ? html`<a href=${href}>${shown}</a>` : shown}
	</div>`;
}

/** @type {Record<string, {text: string, tone: import("../parts/layout.js").Tone, hint: string}>} */
const holderStates = {
	running: { text: "Still runs", tone: "good", hint: "What took this lock has not ended." },
	ended: {
		text: "Has ended",
		tone: "warn",
		hint: "It did not release the lock. That may be intended, as for a unique job that waits.",
	},
	unknown: {
		text: "Not known if it runs",
		tone: "calm",
		hint: "Its node does not answer, or cannot see it: a page of php-fpm, a remote worker, or an HTTP client.",
	},
};

/** @param {{state?: string, name: string}} props @returns {Drawn} */
function HolderState({ state = "unknown", name }) {
	const { text, tone, hint } = holderStates[state] ?? holderStates.unknown;
	const intended = state === "ended" && name.includes(uniqueJob); // the job releases it, not what has pushed the job
	return html`<p class="holder-state" title=${hint}><${Badge} tone=${intended ? "calm" : tone}>${text}<//></p>`;
}

/** @param {{lock: Api.Lock, at: Api.Time}} props at: from when the lock's expires_in counts @returns {Drawn} */
function Expiry({ lock: { expires_in: left, tied }, at }) {
	const end = unix(at) + (left ?? 0);
	const when = end - now() < 1 ? "now" : `in ${span(end - now())}`;

	return html`${left !== null && html`<span title=${moment(end)}>${when}</span>`}
		${left === null && (tied ? "with its job" : "never")}
		${left !== null && tied && html`<p class="muted">or with its job</p>`}`;
}

/** @param {{lock: Api.Lock}} props @returns {Drawn} */
function Release({ lock: { name, owner, fence, holder } }) {
	// The lock may change hands while the question is open. The fence keeps the next holder from losing it.
	const act = async () => {
		/** @type {{ok: boolean, fence: number}} */
		const answer = await send("POST", "locks/force-release", { name, fence });
		if (answer.ok) return { text: "Released the lock." };
		if (!answer.fence) return { text: "The lock was free already." };
		return { text: "The lock has changed hands, and was not released. Look at its new holder.", bad: true };
	};

	const risk = html`<b><bdi>${breakable(name)}</bdi></b> is held by <bdi>${owner}</bdi>.
		${" "}${holder === "ended" ? "What took it has ended." : "The holder is not stopped, and is not told."}
		${" "}Others can take the lock at once, so the work that it guards may run twice at the same time.`;
	return html`<${Action} verb="Release" of=${name} style="small" act=${act} ask=${["Release this lock?", risk]} />`;
}
