// The kinds of jobs. Those without a name stand under their queue.
import { to } from "../address.js";
import { mayOperate, withQuery } from "../api.js";
import { amount, count, duration, none } from "../format.js";
import { calmly, usePoll } from "../poll.js";
import { CountPlots, RangeChoice, rangeOf, TimePlots, useHistory } from "../parts/history.js";
import { html } from "../parts/html.js";
import { Card, CountLink, Empty, Figure, Heading, Match, matches, Missing, Name, Note } from "../parts/layout.js";
import { Reasons, useReasons } from "../parts/reasons.js";
import { firstRow, Pages, pageSize, Table } from "../parts/table.js";
import { AllNamePauses, PauseNameButton } from "./namepauses.js";

/** @typedef {"pushed" | "done" | "failed" | "wait_p50" | "wait_p95" | "run_p50" | "run_p95"} Order */

/** @type {Order[]} */
const orders = ["pushed", "done", "failed", "wait_p50", "wait_p95", "run_p50", "run_p95"];

/** @param {{name?: string, queue?: string}} kind @returns {Params} the filter for its jobs */
const filterOf = ({ name, queue }) => (name ? { name } : { queue, unnamed: 1 });

/** @param {string} range @returns {import("../poll.js").Polled<Api.HistoryTable>} */
const useNames = (range) => usePoll(withQuery("history/names", { range }), calmly * 2);

/** @param {Api.HistoryRow} row @param {number} seconds @returns {string} */
const rate = (row, seconds) => (seconds ? amount((row.done * 60) / seconds) : none);

/** @param {Api.HistoryRow} row @returns {string} */
const failing = ({ done, failed }) =>
	failed ? `${amount(Math.round((failed * 1000) / (done + failed)) / 10)}%` : none;

/**
 * @param {Api.HistoryTable | undefined} table
 * @param {Api.HistoryRow} row
 * @returns {string} "" unless its jobs have become slower
 */
function slowdownOf(table, row) {
	const found = table?.slower?.find(({ name, queue }) => name === row.name && queue === row.queue);
	return found ? `Slower since the reload: from ${duration(found.before)} to ${duration(found.after)}` : "";
}

/** @param {ViewProps} props @returns {Drawn} */
export function Names({ params, overview }) {
	const range = rangeOf(params);
	const polled = useNames(range);
	const order = orders.find((key) => key === params.order) ?? "done";
	const from = firstRow(params);

	const { rows = [], other = null, seconds = 0 } = polled.data ?? {};
	const slowdowns = new Map(rows.map((row) => [row, slowdownOf(polled.data, row)]));
	const found = rows
		.filter((row) => matches(row.name || row.queue, params.match))
		.sort((a, b) => (b[order] ?? -1) - (a[order] ?? -1));
	const slowerFirst = !params.order && !!polled.data?.slower;
	if (slowerFirst) found.sort((a, b) => Number(!slowdowns.get(a)) - Number(!slowdowns.get(b)));
	if (other && !params.match) found.push(other);

	/**
	 * @param {string} title
	 * @param {Order} key
	 * @param {string} style
	 * @returns {import("../parts/table.js").Column<Api.HistoryRow>}
	 */
	const time = (title, key, style) => ({
		title,
		order: key,
		style: `number w7 ${style}`,
		cell: (row) => duration(row[key]),
	});

	/** @type {(import("../parts/table.js").Column<Api.HistoryRow> | false)[]} */
	const columns = [
		{
			title: "Job class",
			cell: (row) => row === other
				? html`<span class="muted">All others</span>`
				: html`<a class="row"
						href=${to("name", { name: row.name, queue: row.name ? "" : row.queue, range: params.range })}>
					${row.name
						? html`<${Name} name=${row.name} />`
						: html`<span class="muted">Unnamed in </span>${row.queue}`}
				</a>
				${slowdowns.get(row) && html`<p class="remark warn">${slowdowns.get(row)}</p>`}`,
		},
		{ title: "Completed", order: "done", style: "number w7", cell: (row) => count(row.done) },
		{ title: "A minute", style: "number w6 huge", cell: (row) => rate(row, seconds) },
		{
			title: "Failed",
			order: "failed",
			style: "number w6",
			cell: (row) => row === other
				? count(row.failed)
				: html`<${CountLink} n=${row.failed} tone="bad" label="failed"
					href=${to("jobs", { state: "failed", ...filterOf(row) })} />`,
		},
		{ title: "Failure rate", style: "number w7 large muted", cell: failing },
		time("Median wait", "wait_p50", "large"),
		time("Wait p95", "wait_p95", "medium"),
		time("Median run", "run_p50", "medium"),
		time("Run p95", "run_p95", "small"),
		mayOperate() && {
			title: "Actions",
			style: "buttons w7 large",
			cell: (row) => row.name && html`<${PauseNameButton} name=${row.name} style="small" />`,
		},
	];

	const noNames = params.match ? "No job has had such a class" : `No jobs in the last ${range}`;
	return html`<${Heading} title="Job classes">
			<${Match} label="Find a class" value=${params.match} />
			<${RangeChoice} range=${range} />
		<//>
		<${AllNamePauses} overview=${overview} />
		<${Card}>
			${!polled.data && html`<${Missing} of=${polled} />`}
			${polled.data && found.length === 0 && html`<${Empty} title=${noNames}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${found.length > 0 && html`
				<${Table} label="Job classes" columns=${columns} order=${slowerFirst ? undefined : order}
					rows=${found.slice(from, from + pageSize)}
					id=${(/** @type {Api.HistoryRow} */ row) => `${row.queue} ${row.name}`} />
				<${Pages} from=${from} total=${found.length} />
			`}
		<//>`;
}

/** @param {ViewProps} props @returns {Drawn} */
export function OneName({ params, overview }) {
	const { name = "", queue = "" } = params;
	const filter = filterOf(params);
	const range = rangeOf(params);
	const history = useHistory(range, filter);
	const reasons = useReasons(filter);
	const { data } = useNames(range);
	const row = data?.rows.find((r) => r.name === name && (name || r.queue === queue));
	const slowdown = row && slowdownOf(data, row);

	const above = ["Job classes", to("names", { range: params.range })];
	return html`<${Heading} title=${name || `Unnamed in ${queue}`} above=${above}>
			<a class="button" href=${to("jobs", filter)}>Show its jobs</a>
			${name && html`<${PauseNameButton} name=${name} />`}
			<${RangeChoice} range=${range} />
		<//>
		${slowdown && html`<${Note} tone="warn">${slowdown}, in the median.<//>`}
		<div class="figures">
			<${Figure} label="Completed" value=${row ? count(row.done) : none}
				note="${row && data ? rate(row, data.seconds) : 0} a minute"
				href=${to("jobs", { state: "completed", ...filter })} />
			<${Figure} label="Failed" value=${row ? count(row.failed) : none}
				note=${row?.failed ? `${failing(row)} of those that ended` : `in the last ${range}`}
				tone=${row?.failed ? "bad" : undefined} href=${to("jobs", { state: "failed", ...filter })} />
			<${Figure} label="Median wait" value=${duration(row?.wait_p50 ?? null)} note="half start sooner" />
			<${Figure} label="Wait p95" value=${duration(row?.wait_p95 ?? null)} note="1 in 20 waits longer" />
			<${Figure} label="Median run" value=${duration(row?.run_p50 ?? null)} note="half are quicker" />
			<${Figure} label="Run p95" value=${duration(row?.run_p95 ?? null)} note="1 in 20 runs longer" />
		</div>
		${name && html`<${AllNamePauses} overview=${overview} name=${name} />`}
		<${CountPlots} history=${history} backlog=${false} />
		<${TimePlots} history=${history} />
		<${Reasons} polled=${reasons} filter=${filter} />`;
}
