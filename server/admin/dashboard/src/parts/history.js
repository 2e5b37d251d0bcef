// The plots of the whole cluster, a queue or a name.
import { useMemo } from "preact/hooks";
import { withQuery } from "../api.js";
import { amount, compact, duration, now } from "../format.js";
import { calmly, seldom, usePoll } from "../poll.js";
import { html } from "./html.js";
import { Card, Choice, Empty, Missing } from "./layout.js";
import { Plot } from "./plot.js";

/** @type {[string, string][]} */
const ranges = [
	["hour", "Hour"],
	["day", "Day"],
	["week", "Week"],
];

/** @param {Record<string, string>} params @returns {string} */
export function rangeOf(params) {
	return ranges.some(([key]) => key === params.range) ? params.range : "hour";
}

/** @param {{range: string}} props @returns {Drawn} */
export function RangeChoice({ range }) {
	return html`<${Choice} label="Time range" options=${ranges} param="range" value=${range} />`;
}

/**
 * @param {string} range
 * @param {Params} [subject]
 * @returns {import("../poll.js").Polled<Api.Plot>}
 */
export function useHistory(range, subject) {
	return usePoll(withQuery("history", { range, ...subject }), range === "hour" ? calmly * 2 : seldom);
}

/**
 * Jobs a minute, in the last minute that is over.
 * @param {Api.Plot | undefined} hour
 * @param {Api.Measure} of
 * @returns {number | null}
 */
export function lastMinute(hour, of) {
	if (!hour) return null;
	const steps = hour[of].slice(-1 - Math.ceil(60 / hour.step), -1).filter((n) => n !== null);
	return steps.length ? (steps.reduce((a, b) => a + b) * 60) / (steps.length * hour.step) : null;
}

/** A young node's plot begins at its start, but has at least so many steps. */
const fewestSteps = 30;

/** @param {Api.Series} series @param {number} end @returns {number} */
export function firstStep(series, end) {
	return Math.max(Math.min(series.findIndex((n) => n !== null) - 1, end - fewestSteps), 0);
}

/**
 * The steps of a history that are drawn, and how to cut a series to them.
 * @param {{from: number, step: number}} history
 * @param {Api.Series} known it is null where nothing was recorded
 * @returns {{times: number[]} & Record<"cut" | "perMinute", (series: Api.Series) => Api.Series>}
 */
export function drawnSteps({ from, step }, known) {
	const begun = now() - (from + (known.length - 1) * step);
	const end = known.length - Number(begun < 30); // so short a part of a step gives a wild rate
	const first = firstStep(known, end);

	/** @param {Api.Series | null} series @returns {Api.Series} */
	const cut = (series) => (series ?? []).slice(first, end);
	/** @param {Api.Series} series @returns {Api.Series} */
	const perMinute = (series) => cut(series.map((n, i) => {
		return n === null ? n : (n * 60) / (i === series.length - 1 ? Math.min(begun, step) : step);
	}));

	return { times: cut(known).map((_, i) => from + (first + i) * step), cut, perMinute };
}

/** @param {Api.Plot} history @returns {{times: number[]} & Record<Api.Measure, Api.Series>} */
function prepare(history) {
	const { times, cut, perMinute } = drawnSteps(history, history.pushed);
	return {
		times,
		pushed: perMinute(history.pushed),
		done: perMinute(history.done),
		failed: perMinute(history.failed),
		postponed: perMinute(history.postponed),
		waiting: cut(history.waiting),
		wait_p50: cut(history.wait_p50),
		wait_p95: cut(history.wait_p95),
		run_p50: cut(history.run_p50),
		run_p95: cut(history.run_p95),
	};
}

/** @typedef {{history: import("../poll.js").Polled<Api.Plot>}} HistoryProps */

/** @param {HistoryProps & {backlog?: boolean}} props a name has no backlog @returns {Drawn} */
export function CountPlots({ history, backlog = true }) {
	const { data } = history;
	const s = useMemo(() => data && prepare(data), [data]);

	if (!data || !s) return html`<div class="plots absent"><${Missing} of=${history} /></div>`;
	if (!data.tracked) {
		return html`<${Card}>
			<${Empty} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;
	}

	const shared = { times: s.times, marks: data.marks, format: amount, tick: compact };
	const rates = [
		{ label: "Pushed", colour: "faint", values: s.pushed },
		{ label: "Completed", colour: "accent", values: s.done, filled: true },
		{ label: "Failed", colour: "bad", values: s.failed },
		...(s.postponed.some(Boolean) ? [{ label: "Postponed", colour: "warn", values: s.postponed }] : []),
	];
	const ready = [{ label: "Ready", colour: "accent", values: s.waiting, filled: true }];

	return html`<div class="plots">
		<${Plot} key=${rates.length} ...${shared} title="Jobs a minute" lines=${rates} />
		${backlog && html`<${Plot} ...${shared} title="Ready jobs" lines=${ready} />`}
	</div>`;
}

/** @param {HistoryProps} props @returns {Drawn} */
export function TimePlots({ history: { data } }) {
	const s = useMemo(() => data && prepare(data), [data]);
	if (!data?.tracked || !s) return null;

	const shared = { times: s.times, marks: data.marks, format: duration, tick: duration, log: true };
	/** @param {Api.Series} p50 @param {Api.Series} p95 @returns {import("./plot.js").Line[]} */
	const lines = (p50, p95) => [
		{ label: "p95", colour: "faint", values: p95 },
		{ label: "Median", colour: "accent", values: p50 },
	];

	return html`<div class="plots">
		<${Plot} ...${shared} title="Wait time" lines=${lines(s.wait_p50, s.wait_p95)} />
		<${Plot} ...${shared} title="Run time" lines=${lines(s.run_p50, s.run_p95)} />
	</div>`;
}
