// The processes over time of all that follows the load. A node has this history only of itself.
import { useMemo } from "preact/hooks";
import { withQuery } from "../api.js";
import { amount } from "../format.js";
import { calmly, seldom, usePoll } from "../poll.js";
import { firstStep } from "../parts/history.js";
import { html } from "../parts/html.js";
import { Missing } from "../parts/layout.js";
import { Plot } from "../parts/plot.js";

/** @typedef {Api.Sized & {host: string, title: string}} Scaling host is its name in the history */

/** @param {Api.Sized} sized @returns {boolean} */
export const scales = (sized) => /** @type {number} */ (sized.max_processes) > sized.processes;

/** @param {Api.Report | null | undefined} report @returns {Scaling[]} */
export function scalingOf(report) {
	if (!report) return [];

	return [
		...report.workers.map((w) => ({ ...w, host: `worker/${w.name}`, title: `Worker ${w.name}` })),
		{ ...report.web, host: "pages", title: "Pages" },
		...report.pools.map((pool) => ({ ...pool, host: `pool/${pool.name}`, title: `Pool ${pool.name}` })),
	].filter(scales);
}

/** @param {{scaling: Scaling[], range: string}} props @returns {Drawn} */
export function ProcessPlots({ scaling, range }) {
	/** @type {import("../poll.js").Polled<Api.ProcessPlots>} */
	const polled = usePoll(withQuery("history/processes", { range }), range === "hour" ? calmly * 2 : seldom);
	const { data } = polled;
	if (!data) return html`<div class="plots absent"><${Missing} of=${polled} /></div>`;

	return html`<div class="plots">
		${scaling.map((of) => html`<${ProcessPlot} key=${of.host} of=${of} history=${data} />`)}
	</div>`;
}

/** @param {{of: Scaling, history: Api.ProcessPlots}} props @returns {Drawn} */
function ProcessPlot({ of: { host, title, processes: least, max_processes: most }, history }) {
	const drawn = useMemo(() => {
		const recorded = history.hosts.find(({ name }) => name === host);
		if (!recorded) return undefined;

		const first = firstStep(recorded.processes, recorded.processes.length);
		const times = recorded.processes.map((_, i) => history.from + i * history.step).slice(first);
		const lines = [
			{ label: "Processes", colour: "accent", values: recorded.processes.slice(first), filled: true },
			{ label: "Busy", colour: "good", values: recorded.busy.slice(first) },
			{ label: "Least", colour: "faint", values: times.map(() => least), dashed: true },
			{ label: "Most", colour: "faint", values: times.map(() => most), dashed: true },
		];
		return { times, lines };
	}, [history, least, most]);

	/** @param {number} n @returns {string} */
	const whole = (n) => (Number.isInteger(n) ? String(n) : "");
	return drawn && html`<${Plot} ...${drawn} title=${title} marks=${history.marks} format=${amount} tick=${whole} />`;
}
