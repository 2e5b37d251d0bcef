// A search goes on in short requests, so its first results show at once, and it stops when nobody asks for more.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { changed, get, problemOf, withQuery } from "../api.js";
import { age, plural, span } from "../format.js";
import { place, remember } from "../place.js";
import { often, repeat, useBusy } from "../poll.js";
import { inUse } from "../parts/hand.js";
import { html } from "../parts/html.js";
import { pageSize } from "../parts/table.js";

/**
 * @typedef {object} Results
 * @property {string} of the filter
 * @property {Api.FoundJob[]} jobs
 * @property {number} scanned
 * @property {number} total
 * @property {string | null} cursor null: there is no more
 * @property {number} requests that it took
 * @property {boolean} searching
 * @property {number} [readAt] when its first rows were read, by Date.now()
 * @property {boolean} [leftOutNotices] it has passed over failure notices
 * @property {Api.SearchReach | null} [reach]
 * @property {Error} [problem]
 */

/** @param {string} of @returns {Results} */
const nothing = (of) => ({ of, jobs: [], scanned: 0, total: 0, cursor: "", requests: 0, searching: true });

/**
 * Results that took one request stay current, except while the list is in use or has a selection. Others are searched
 * again only after a change.
 * @param {Params} filter
 * @param {{current: Element | null}} list
 * @returns {Results & {more: () => void, stop: () => void}}
 */
export function useSearch(filter, list) {
	const of = withQuery("jobs", filter);
	const [state, setState] = useState(nothing(of));
	const latest = useRef(state);
	const running = useRef(new AbortController());

	/** @param {Results} results @returns {void} */
	const show = (results) => setState((latest.current = results));

	/**
	 * Goes on until there are so many jobs.
	 * @param {Results} from
	 * @param {number} wanted
	 * @returns {Promise<void>}
	 */
	async function search(from, wanted) {
		running.current.abort();
		const { signal } = (running.current = new AbortController());

		for (let r = from; r.searching;) {
			try {
				const limit = Math.min(wanted - r.jobs.length, 4 * pageSize);
				/** @type {Api.FoundJobs} */
				const step = await get(withQuery("jobs", { ...filter, limit, cursor: r.cursor ?? "" }), signal);
				const seen = new Set(r.jobs.map((job) => job.id)); // a job may have moved on to a later state
				const jobs = [...r.jobs, ...step.jobs.filter((job) => !seen.has(job.id))];
				r = {
					of,
					jobs,
					readAt: r.readAt ?? Date.now(),
					scanned: r.scanned + step.scanned,
					total: step.total,
					reach: step.reach,
					leftOutNotices: r.leftOutNotices || !!step.dead_letters_left_out,
					cursor: step.next_cursor,
					requests: r.requests + 1,
					searching: step.next_cursor !== null && jobs.length < wanted,
				};
			} catch (thrown) {
				r = { ...latest.current, searching: false, problem: problemOf(thrown) };
			}

			if (signal.aborted) return;
			show(r);
		}
	}

	useLayoutEffect(() => {
		show(nothing(of));
		const stop = repeat(async (_, forced) => {
			const { jobs, requests, searching, cursor, problem } = latest.current;
			const cheap = requests <= 1 && !searching && (cursor === null || jobs.length >= pageSize || !!problem);
			const wanted = Math.max(jobs.length, place().rows ?? 0, pageSize);
			const held = inUse(list.current) || !!list.current?.querySelector(":checked");
			if (forced || (cheap && !held)) await search(nothing(of), wanted);
		}, often * 1.5);

		return () => {
			stop();
			running.current.abort();
		};
	}, [of]);

	const results = state.of === of ? state : nothing(of);
	useBusy(results.searching && results.requests === 0);

	return {
		...results,
		more() {
			show({ ...results, searching: true, problem: undefined });
			remember({ rows: results.jobs.length + pageSize });
			search(latest.current, results.jobs.length + pageSize);
		},
		stop() {
			running.current.abort();
			show({ ...latest.current, searching: false });
		},
	};
}

/** Seconds after which a list that stands still says so. */
const oldAfter = 10;

/**
 * It lies over the list, so that no row moves when it appears.
 * @param {{results: Results}} props
 * @returns {Drawn}
 */
export function Age({ results: { readAt = Date.now(), searching } }) {
	const seconds = (Date.now() - readAt) / 1000;
	return seconds >= oldAfter && !searching && html`<div class="age">
		<p><span>This list is ${span(seconds)} old.</span><button class="link" onClick=${changed}>Refresh</button></p>
	</div>`;
}

/**
 * A job that is not found may still have run, so a search says how far back it has looked.
 * @param {{reach?: Api.SearchReach | null}} props
 * @returns {Drawn}
 */
export function Reach({ reach }) {
	if (!reach) return null;

	const spans = reach.queues.flatMap(({ queue, since }) => (since ? [`${age(since)} in ${queue}`] : []));
	const keepNone = reach.queues.filter(({ since }) => !since).map(({ queue }) => queue);
	const more = reach.total - reach.queues.length;
	const sentences = [
		reach.total === 0 && "Completed jobs are found only while they are kept.",
		keepNone.length > 0 && `Completed jobs are not kept in ${keepNone.join(", ")}.`,
		spans.length > 0 && `Completed jobs reach back ${spans.join(", ")}. Older ones may be gone.`,
		more > 0 && `${plural(more, "more queue has", "more queues have")} dropped some.`,
	];
	return html`<p class="reach muted">${sentences.filter(Boolean).join(" ")}</p>`;
}
