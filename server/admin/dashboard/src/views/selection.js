// The checkboxes of a list of jobs, and the retry or deletion of the jobs that are ticked.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { toJob } from "../address.js";
import { changed, problemOf, send } from "../api.js";
import { count, plural, sentence } from "../format.js";
import { openDialog, say } from "../parts/action.js";
import { html } from "../parts/html.js";
import { Name } from "../parts/layout.js";
import { deleteJob } from "./jobactions.js";

/** The states in which a job can be retried or deleted. */
export const selectableStates = ["failed", "ready", "delayed"];

/**
 * A job that has moved on has another key, and so loses its tick.
 * @param {Api.FoundJob} job
 * @returns {string}
 */
const keyOf = ({ id, version, attempts }) => `${id} ${version} ${attempts}`;

/**
 * @typedef {object} Selection
 * @property {Api.FoundJob[]} offered the shown jobs that have a checkbox
 * @property {Api.FoundJob[]} chosen those of them that are ticked
 * @property {(job: Api.FoundJob) => boolean} has
 * @property {(jobs: Api.FoundJob[]) => void} choose ticks these, and no others
 */

/**
 * @param {import("./search.js").Results} results
 * @returns {Selection}
 */
export function useSelection({ of, jobs, searching }) {
	const [keys, setKeys] = useState(/** @type {Set<string>} */ (new Set()));
	const offered = jobs.filter((job) => selectableStates.includes(job.state));
	const chosen = offered.filter((job) => keys.has(keyOf(job)));

	/** @param {Api.FoundJob[]} some @returns {void} */
	const choose = (some) => setKeys(new Set(some.map(keyOf)));

	// A job that has left the list must not come back ticked.
	useLayoutEffect(() => choose([]), [of]);
	useLayoutEffect(() => {
		if (!searching && chosen.length < keys.size) choose(chosen);
	});

	return { offered, chosen, has: (job) => keys.has(keyOf(job)), choose };
}

/** @param {Selection} selection @returns {import("../parts/table.js").Column<Api.FoundJob>} */
export function checkboxes({ offered, chosen, has, choose }) {
	const all = chosen.length > 0 && chosen.length === offered.length;

	return {
		title: html`<label>
			<span class="unseen">Select all jobs on this page</span>
			<input type="checkbox" checked=${all} indeterminate=${chosen.length > 0 && !all}
				disabled=${offered.length === 0} onChange=${() => choose(all ? [] : offered)} />
		</label>`,
		style: "tick",
		cell: (job) => selectableStates.includes(job.state) && html`<label>
			<input type="checkbox" aria-label="Select job ${job.id}" checked=${has(job)}
				onChange=${() => choose(has(job) ? chosen.filter((other) => other !== job) : [...chosen, job])} />
		</label>`,
	};
}

/**
 * @typedef {object} Deed
 * @property {(job: Api.FoundJob) => Promise<string>} change says why the node has left the job, or else ""
 * @property {string} verb
 * @property {string} doing
 * @property {string} done
 * @property {string} [warning] it asks first, with this
 */

/** @type {Deed} */
const retry = {
	async change({ queue, id, state }) {
		/** @type {Api.ChangedJobs} */
		const answer = await send("POST", "jobs/retry", { queue, id, state });
		if (answer.count > 0) return "";
		if (answer.skipped) return "Another job has its unique key, or it has changed meanwhile.";
		return "It is no longer among the failed jobs.";
	},
	verb: "Retry",
	doing: "Retrying",
	done: "Retried",
};

/** @type {Deed} */
const remove = {
	change: (job) => deleteJob(job).then(() => ""),
	verb: "Delete",
	doing: "Deleting",
	done: "Deleted",
	warning: "This cannot be undone. The unfinished children of a ready or delayed job are cancelled.",
};

/** @param {{selection: Selection}} props @returns {Drawn} */
export function SelectionBar({ selection: { chosen, choose } }) {
	if (chosen.length === 0) return null;

	const failed = chosen.filter((job) => job.state === "failed");
	/** @param {Deed} deed @param {Api.FoundJob[]} jobs @returns {void} */
	const open = (deed, jobs) => openDialog((close) => html`
		<${Change} deed=${deed} jobs=${jobs} onEnd=${choose} close=${close} />
	`);

	return html`<div class="selection" role="group" aria-label="Selected jobs">
		<b role="status">${count(chosen.length)} selected</b>
		<button class="link" onClick=${() => choose([])}>Clear</button>
		<div class="actions">
			${failed.length > 0 && html`<button class="primary" onClick=${() => open(retry, failed)}>
				Retry ${failed.length < chosen.length ? `${count(failed.length)} failed` : plural(failed.length, "job")}
			</button>`}
			<button onClick=${() => open(remove, chosen)}>Delete…</button>
		</div>
	</div>`;
}

/** @typedef {{job: Api.FoundJob, why: string, inDoubt?: boolean}} Miss */

/** After one of these answers, the requests for the other jobs would fail too. */
const hopeless = [0, 401, 403, 502, 503, 504];

/**
 * The request names what the row has shown, so the node leaves the job alone if it has moved on.
 * @param {Deed} deed
 * @param {Api.FoundJob} job
 * @returns {Promise<{why: string, givesUp?: boolean, inDoubt?: boolean}>} why is "" if it is done
 */
async function changeOne(deed, job) {
	try {
		return { why: await deed.change(job) };
	} catch (thrown) {
		const { message, status, leavesDoubt } = problemOf(thrown);
		return { why: sentence(message), givesUp: hopeless.includes(status), inDoubt: leavesDoubt };
	}
}

/**
 * The jobs of a batch have one time, so the numbers in their ids decide.
 * @param {Api.FoundJob[]} jobs
 * @returns {Api.FoundJob[]}
 */
export const oldestFirst = (jobs) => jobs.toSorted((a, b) => a.id.localeCompare(b.id, "en", { numeric: true }));

/**
 * Changes the jobs one by one, the oldest first. It stays open only to say which were not changed.
 * @param {{deed: Deed, jobs: Api.FoundJob[], onEnd: (untried: Api.FoundJob[]) => void, close: () => void}} props
 * @returns {Drawn}
 */
function Change({ deed, jobs, onEnd, close }) {
	const [phase, setPhase] = useState(deed.warning ? "asking" : "acting");
	const [{ done, misses }, setOutcome] = useState({ done: 0, misses: /** @type {Miss[]} */ ([]) });
	const dialog = useRef({ halted: false, closed: false }).current;
	const first = useRef(/** @type {HTMLElement | null} */ (null));

	/** @returns {Promise<void>} */
	async function act() {
		let now = { done, misses };
		const ordered = oldestFirst(jobs);
		for (const job of ordered) {
			if (dialog.halted || dialog.closed) break;

			const { why, givesUp, inDoubt } = await changeOne(deed, job);
			now = why ? { ...now, misses: [...now.misses, { job, why, inDoubt }] } : { ...now, done: now.done + 1 };
			setOutcome(now);
			if (givesUp) break;
		}

		// Once the dialog is closed, the list may be another one.
		onEnd(dialog.closed ? [] : ordered.slice(now.done + now.misses.length));
		changed();
		const whole = now.done === jobs.length;
		if (!whole && !dialog.closed) return setPhase("ended");

		if (!dialog.closed) close();
		say({ text: `${deed.done} ${shareOf(now, jobs.length)}.`, bad: !whole });
	}

	useLayoutEffect(() => () => void (dialog.closed = true), []);
	useLayoutEffect(() => {
		if (phase !== "acting") return;
		first.current?.focus();
		act();
	}, [phase]);

	const all = plural(jobs.length, "job");
	const untried = jobs.length - done - misses.length;
	const title = {
		asking: `${deed.verb} ${all}?`,
		acting: `${deed.doing} ${all}…`,
		ended: `${deed.done} ${shareOf({ done, misses }, jobs.length)}`,
	}[phase];

	return html`<h2 id="question" aria-live="polite">${title}</h2>
		${phase === "asking" && html`<p>${deed.warning}</p>`}
		${phase === "acting" && html`<progress aria-label=${deed.done} value=${1 - untried / jobs.length}></progress>`}
		${misses.length > 0 && html`<${Misses} misses=${misses} />`}
		${phase === "ended" && untried > 0 && html`<p>It ended before the other ${plural(untried, "job")}.</p>`}
		<div class="actions">
			<button ref=${first} onClick=${phase === "acting" ? () => (dialog.halted = true) : close}>
				${{ asking: "Cancel", acting: "Stop here", ended: "Close" }[phase]}
			</button>
			${phase === "asking" && html`
				<button class="danger" onClick=${() => setPhase("acting")}>${deed.verb} ${all}</button>
			`}
		</div>`;
}

/** @param {{done: number, misses: Miss[]}} outcome @param {number} all @returns {string} */
function shareOf({ done, misses }, all) {
	const unknown = misses.filter(({ inDoubt }) => inDoubt).length;
	const perhaps = unknown > 0 ? `, and perhaps ${count(unknown)} more` : "";
	return done === all ? plural(all, "job") : `${count(done)} of ${plural(all, "job")}${perhaps}`;
}

/** @param {{misses: Miss[]}} props @returns {Drawn} */
function Misses({ misses }) {
	return html`<ul class="misses" aria-label="Jobs that were left">
		${misses.map(({ job, why }) => html`<li>
			<a href=${toJob(job)}>${job.name && html`<${Name} name=${job.name} /> `}${job.id}</a>
			<p class="muted">${why}</p>
		</li>`)}
	</ul>`;
}
