// An action on all jobs that match: it counts them, asks, and then shows how far it has got.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { changed, get, mayOperate, problemOf, send, withQuery } from "../api.js";
import { plural, sentence } from "../format.js";
import { openDialog, say } from "../parts/action.js";
import { html } from "../parts/html.js";
import { stopsLate } from "../parts/remote.js";
import { Facts, Note } from "../parts/layout.js";
import { addContents, Contained, noContents, sharedReason } from "./contents.js";
import { describe } from "./jobfilter.js";

/**
 * @typedef {object} Deed
 * @property {string} path
 * @property {string} verb
 * @property {string} doing
 * @property {string} done
 * @property {string} effect
 * @property {string} [skips] why else it leaves a job out
 * @property {boolean} [danger]
 * @property {Params} [options] what its request has beside the filter
 */

/** @type {Deed} */
const retry = {
	path: "jobs/retry",
	verb: "Retry",
	doing: "Retrying",
	done: "Retried",
	effect: "Each becomes a new job in its queue. One with steps goes on from its failed step, or failed children.",
	skips: ", had a unique key that is taken, or had a parent that has gone on",
};

/** @type {Deed} */
const restart = {
	...retry,
	effect: "Each becomes a new job in its queue. One with steps repeats them all, and pushes their jobs again.",
	options: { from_start: "true" },
};

/** @type {Deed} */
const run = {
	path: "jobs/run",
	verb: "Run",
	doing: "Making ready",
	done: "Made ready",
	effect: "Their delay, back-off or sleep ends now. A wait for a signal, other jobs or a paused class goes on.",
	skips: ", or waited for a signal, other jobs or a paused class",
	options: { time_out_waits: "false" }, // so that a node which would end the waits refuses the request
};

/** @type {Deed} */
const timeOut = {
	...run,
	effect: "Their delay, back-off or sleep ends now. Each wait for a signal times out, and its job then refuses " +
		"the signal. A wait for other jobs or a paused class goes on.",
	danger: true,
	skips: ", or waited for other jobs or a paused class",
	options: { time_out_waits: "true" },
};

/** @type {Deed} */
const remove = {
	path: "jobs/delete",
	verb: "Delete",
	doing: "Deleting",
	done: "Deleted",
	effect: "This cannot be undone. Their unfinished children are cancelled.",
	danger: true,
};

/** @type {Deed} */
const forget = { ...remove, effect: "This cannot be undone. Their unfinished children go on." };

/** @type {Deed} */
const stop = {
	...remove,
	verb: "Stop",
	doing: "Stopping",
	done: "Stopped",
	effect: `They are interrupted, and not tried again. Their unfinished children are cancelled. ${stopsLate}`,
};

/** @type {Map<unknown, Deed[]>} */
const deeds = new Map([
	["failed", [retry, forget]],
	["delayed", [run, remove]],
	["ready", [remove]],
	["reserved", [stop]],
]);

/** @type {Map<Deed, {label: string, deed: Deed}>} what a checkbox in its dialog makes of a deed */
const variants = new Map([
	[retry, { label: "Retry jobs with steps from the start", deed: restart }],
	[run, { label: "Also time out the waits for a signal", deed: timeOut }],
]);

/**
 * @param {{filter: Record<string, string>, reason: string}} props
 * reason: the label of the filter's group
 * @returns {Drawn}
 */
export function BulkButtons({ filter, reason }) {
	if (!mayOperate()) return null;

	return deeds.get(filter.state)?.map((deed) => {
		const open = () => openDialog((close) => html`
			<${Bulk} deed=${deed} filter=${filter} reason=${reason} close=${close} />
		`);
		return html`<button key=${deed.verb} class=${deed === retry ? "primary" : ""} onClick=${open}>
			${deed === run ? "Run all now…" : `${deed.verb} all…`}
		</button>`;
	});
}

/**
 * @typedef {object} Progress
 * @property {"counting" | "asking" | "acting" | "ended"} phase
 * @property {number} matched
 * @property {string} until keeps the action from jobs that came after the count
 * @property {Record<string, string>} filter with the times that the count has used, so that "1h" does not move
 * @property {import("./contents.js").Contents} contents
 * @property {number} share of the count, from 0 to 1
 * @property {number} done
 * @property {number} skipped
 * @property {boolean} [stopped]
 * @property {import("../api.js").Problem} [problem]
 */

/** @param {Deed} deed @param {Progress} progress @returns {string} */
function outcomeOf(deed, { done, problem }) {
	if (!problem?.leavesDoubt) return `${deed.done} ${plural(done, "job")}`;
	return `${deed.done} ${done > 0 ? `at least ${plural(done, "job")}` : "an unknown number of jobs"}`;
}

/**
 * @param {Record<string, string>} filter
 * @returns {{progress: Progress, act: (deed: Deed) => Promise<void>, halt: () => void}}
 */
function useBulk(filter) {
	const nothing = { matched: 0, until: "", contents: noContents(), share: 0, done: 0, skipped: 0 };
	const [progress, setProgress] = useState(/** @type {Progress} */ ({ phase: "counting", filter, ...nothing }));
	const halted = useRef(false);
	const closed = useRef(false);

	// Without this, a count and a change take fewer jobs than the list has found.
	const asListed = filter.q ? { wide: "true" } : undefined;

	/** @returns {Promise<void>} */
	async function countAll() {
		// Saying what the jobs are slows the count, and a whole queue or state needs no such check.
		const broad = ["queue", "state", "dead_letter", "awaits_signal"];
		const contents = Object.keys(filter).every((key) => broad.includes(key)) ? "" : 1;

		let p = progress;
		try {
			for (let cursor = /** @type {string | null} */ (""), scanned = 0; cursor !== null && !halted.current;) {
				/** @type {Api.CountedJobs} */
				const step = await get(withQuery("jobs/count", { ...p.filter, ...asListed, contents, cursor }));
				[cursor, scanned] = [step.next_cursor, scanned + step.scanned];
				if (step.contents) addContents(p.contents, step.contents);

				const { since, before } = step;
				p = {
					...p,
					filter: { ...p.filter, ...(since && { since }), ...(before && { before }) },
					matched: p.matched + step.count,
					until: p.until || (step.until ?? ""),
					share: scanned / (step.total || 1),
				};
				setProgress({ ...p, phase: cursor === null ? "asking" : "counting" });
			}
		} catch (thrown) {
			setProgress({ ...p, phase: "asking", matched: 0, problem: problemOf(thrown) });
		}
	}

	/** @param {Deed} deed @returns {Promise<void>} */
	async function act(deed) {
		/** @type {Progress} */
		let p = { ...progress, phase: "acting" };
		/** @type {string | null} */
		let cursor = "";

		try {
			while (cursor !== null && !halted.current) {
				setProgress(p);
				/** @type {Params} */
				const body = { ...p.filter, ...asListed, ...deed.options, until: p.until, ...(cursor && { cursor }) };
				/** @type {Api.ChangedJobs} */
				const step = await send("POST", deed.path, body);
				cursor = step.next_cursor;
				p = { ...p, done: p.done + step.count, skipped: p.skipped + (step.skipped ?? 0) };
			}
		} catch (thrown) {
			const problem = problemOf(thrown);
			p = { ...p, done: p.done + problem.count, problem };
		}

		setProgress({ ...p, phase: "ended", stopped: cursor !== null });
		if (closed.current) {
			const why = p.problem ? sentence(p.problem.message) : "Closing the dialog has stopped it.";
			say({ text: `${outcomeOf(deed, p)}. ${cursor === null ? "" : why}`, bad: cursor !== null });
		}
		changed();
	}

	const halt = () => void (halted.current = true);
	useLayoutEffect(() => {
		countAll();
		return () => void (halted.current = closed.current = true);
	}, []);

	return { progress, act, halt };
}

/**
 * @param {{deed: Deed, filter: Record<string, string>, reason: string, close: () => void}} props
 * @returns {Drawn}
 */
function Bulk({ deed: offered, filter, reason, close }) {
	const [deed, setDeed] = useState(offered);
	const variant = variants.get(offered);
	const option = variant && html`<label class="option">
		<input type="checkbox" checked=${deed !== offered}
			onChange=${() => setDeed(deed === offered ? variant.deed : offered)} />
		<span>${variant.label}</span>
	</label>`;

	return html`<${Question} deed=${deed} filter=${filter} reason=${reason} option=${option} close=${close} />`;
}

/**
 * @param {{deed: Deed, filter: Record<string, string>, reason: string, option: Drawn, close: () => void}} props
 * @returns {Drawn}
 */
function Question({ deed, filter, reason, option, close }) {
	const { progress, act, halt } = useBulk(filter);
	const { phase, matched, done, skipped, stopped, problem } = progress;
	const jobs = plural(matched, "job");
	const asks = phase === "asking" && matched > 0;

	// It names the very filter that is sent.
	const sent = { ...progress.filter, queue: filter.queue ?? "all queues" };
	const described = describe(sent, sharedReason(progress.contents) || reason);

	// The first button is always harmless, and takes the focus back when the other one goes.
	const first = useRef(/** @type {HTMLElement | null} */ (null));
	useLayoutEffect(() => {
		if (phase === "counting" || phase === "acting") first.current?.focus();
	}, [phase]);

	const title = {
		counting: "Counting…",
		asking: matched ? `${deed.verb} ${jobs}?` : problem ? "The jobs could not be counted" : "No job matches",
		acting: `${deed.doing} ${jobs}…`,
		ended: outcomeOf(deed, progress),
	}[phase];

	const orElse = skipped ? (deed.skips ?? "") : "";
	const leftOut = done < matched ? `The other ${plural(matched - done, "job")} had changed meanwhile${orElse}.` : "";
	const text = {
		counting: `${jobs} so far.`,
		asking: matched ? `${deed.effect} Jobs that arrive from now on are left alone.` : "",
		acting: `${plural(done, "job")} so far. It goes on while this stays open.`,
		ended: problem?.leavesDoubt ? "" : stopped ? `It ended before all ${jobs} were done.` : leftOut,
	}[phase];

	return html`<h2 id="question" aria-live="polite">${title}</h2>
		<${Facts} rows=${described.map(({ label, value }) => [label, html`<bdi>${value}</bdi>`])} />
		${asks && progress.contents.queues.size > 0 && html`
			<${Contained} contents=${progress.contents} total=${matched} ofGroup=${!!filter.reason} />
		`}
		<p>${text}</p>
		${asks && option}
		${phase === "counting" && html`<progress aria-label="Counted" value=${progress.share}></progress>`}
		${phase === "acting" && html`<progress aria-label=${deed.done} value=${(done + skipped) / matched}></progress>`}
		${problem && html`<${Note} tone="bad">${sentence(problem.message)}<//>`}
		<div class="actions">
			<button ref=${first} onClick=${phase === "acting" ? halt : close}>
				${phase === "acting" ? "Stop here" : asks || phase === "counting" ? "Cancel" : "Close"}
			</button>
			${asks && html`<button class=${deed.danger ? "danger" : "primary"} onClick=${() => act(deed)}>
				${deed.verb} ${jobs}
			</button>`}
		</div>`;
}
