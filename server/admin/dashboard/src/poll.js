// Keeps documents current by asking again. No request waits for news, so none holds a process of an application.
import { useLayoutEffect, useState } from "preact/hooks";
import { events, get, problemOf } from "./api.js";

/** Milliseconds between two questions. */
export const often = 2000;
export const calmly = 5000;
export const seldom = 15_000;

/**
 * Calls ask now, and again after each pause and each change. It rests while the tab is hidden.
 * @param {(signal: AbortSignal, forced: boolean) => Promise<number | void>} ask
 * forced: not just because time has passed. It may return another pause, for once.
 * @param {number} pause
 * @returns {() => void} stops it
 */
export function repeat(ask, pause) {
	let running = new AbortController();
	let timer = 0;

	/** @param {boolean} forced @returns {Promise<void>} */
	async function round(forced) {
		clearTimeout(timer);
		running.abort();
		const { signal } = (running = new AbortController());
		const next = forced || !document.hidden ? await ask(signal, forced) : undefined;
		if (!signal.aborted) timer = setTimeout(round, next ?? pause, false);
	}

	const onChange = () => round(true);
	const onShow = () => document.hidden || round(false);
	events.addEventListener("change", onChange);
	document.addEventListener("visibilitychange", onShow);
	round(true);

	return () => {
		clearTimeout(timer);
		running.abort();
		events.removeEventListener("change", onChange);
		document.removeEventListener("visibilitychange", onShow);
	};
}

let loading = 0;

/**
 * Marks the view as busy while a part of it waits for its first answer.
 * @param {boolean} waits
 * @returns {void}
 */
export function useBusy(waits) {
	useLayoutEffect(() => {
		/** @param {number} by */
		const count = (by) => document.querySelector("main")?.setAttribute("aria-busy", String((loading += by) > 0));
		count(Number(waits));
		return () => count(-Number(waits));
	}, [waits]);
}

/** Milliseconds by which an answer may be late, and that a question gets in any case, as after the tab was hidden. */
const mayBeLate = 8000;
const mayTake = 1000;

/**
 * @typedef {object} Source of a document on the screen; its times are those of Date.now()
 * @property {number} pause
 * @property {number} [answeredAt]
 * @property {number} [waitsSince] for the next answer
 * @property {string} [failure] of the last question
 */

/** @type {Set<Source>} */
const sources = new Set();

/**
 * Whether something on the screen is older than it should be. Nothing may then be called well.
 * @returns {{since: number, why: string} | undefined} since: the oldest such answer, in unix seconds
 */
export function outage() {
	const at = Date.now();
	/** @param {Source} source @returns {boolean} */
	const isLate = ({ pause, answeredAt = at, waitsSince = at }) =>
		at - answeredAt > pause + mayBeLate && at - waitsSince > mayTake;

	const old = [...sources].filter((source) => source.answeredAt && (source.failure || isLate(source)));
	if (old.length === 0) return undefined;

	const since = Math.min(...old.map(({ answeredAt = at }) => answeredAt)) / 1000;
	return { since, why: old.find(({ failure }) => failure)?.failure ?? "The node does not answer." };
}

/**
 * @template T
 * @typedef {{data?: T, problem?: import("./api.js").Problem}} Polled
 * data is the last answer, even if a later question had a problem
 */

/**
 * While the path changes, the answer for the one before stays, so that the page does not flicker.
 * @template T
 * @param {string} path "" asks nothing
 * @param {number} pause
 * @returns {Polled<T>}
 */
export function usePoll(path, pause) {
	const [state, setState] = useState(/** @type {Polled<T> & {path?: string}} */ ({}));
	useBusy(path !== "" && state.path !== path);

	useLayoutEffect(() => {
		if (!path) return undefined;

		/** @type {Source} */
		const source = { pause };
		sources.add(source);
		const stop = repeat(async (signal) => {
			source.waitsSince ??= Date.now();
			try {
				const data = await get(path, signal);
				if (signal.aborted) return;
				[source.answeredAt, source.failure] = [Date.now(), undefined];
				setState({ path, data });
			} catch (thrown) {
				if (signal.aborted) return;
				const problem = problemOf(thrown);
				if (problem.isOwn && problem.status === 404) source.answeredAt = undefined; // it is known to be gone
				source.failure = problem.message;
				setState((old) => ({ path, data: old.path === path ? old.data : undefined, problem }));
			}
			source.waitsSince = undefined;
			if (source.answeredAt && source.failure) return Math.min(pause, often); // the whole page is in doubt
		}, pause);

		return () => {
			stop();
			sources.delete(source);
		};
	}, [path, pause]);

	return path ? state : {};
}

/**
 * Draws the component again each second, for ages that it shows.
 * @returns {void}
 */
export function useSeconds() {
	const [, setTick] = useState(0);
	useLayoutEffect(() => {
		const timer = setInterval(() => document.hidden || setTick((n) => n + 1), 1000);
		return () => clearInterval(timer);
	}, []);
}
