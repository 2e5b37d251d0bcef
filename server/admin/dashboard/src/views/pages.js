// The cluster's pages by route, and their latest errors.
import { useMemo, useRef, useState } from "preact/hooks";
import { here, to } from "../address.js";
import { withQuery } from "../api.js";
import { amount, compact, count, duration, moment, none, now, percent, plural, sentence, unix } from "../format.js";
import { calmly, often, seldom, usePoll } from "../poll.js";
import { inUse } from "../parts/hand.js";
import { drawnSteps } from "../parts/history.js";
import { html } from "../parts/html.js";
import { Badge, Card, Choice, Empty, Figure, Heading, Match, matches, Missing, Note, When } from "../parts/layout.js";
import { Plot } from "../parts/plot.js";
import { firstRow, Pages as Paging, pageSize, Table } from "../parts/table.js";

/** @type {[string, string][]} */
const times = [
	["reload", "Since reload"],
	["5m", "5 min"],
	["1h", "Hour"],
	["24h", "Day"],
	["168h", "Week"],
];

/** @type {(keyof Api.PageSums)[]} */
const orders = ["failed", "requests", "p50", "p95"];

const errorsAtFirst = 5;

/** @param {ViewProps} props @returns {Drawn} */
export function Pages({ params }) {
	const { since = "1h", route = "" } = params;
	/** @type {import("../poll.js").Polled<Api.PageList>} */
	const polled = usePoll(withQuery("pages", { since, route }), /^(reload|5m|1h)$/.test(since) ? often : seldom);
	const { data } = polled;

	const above = route ? ["Pages", to("pages", { since: params.since })] : undefined;
	const heading = html`<${Heading} title=${route || "Pages"} above=${above}>
		${!route && html`<${Match} label="Find a route" value=${params.match} />`}
		<${Choice} label="Time range" options=${times} param="since" value=${since} />
	<//>`;
	if (!data) return html`${heading}<${Missing} of=${polled} />`;

	return html`${heading}
		${data.missing.map(({ node, reason }) => html`<${Note} tone="warn">
			<b>The pages of node ${node} are missing.</b> ${sentence(reason)}
		<//>`)}
		<${Sums} sums=${data.total} label="Requests" note="since ${moment(unix(data.since))}" />
		<${Routes} pages=${data} params=${params} />
		${data.errors.length > 0 && html`<${Errors} errors=${data.errors.filter((e) => isFound(e, params))} />`}
		<${Plots} range=${rangeFor(data.since)} route=${route} />
		${data.nodes.length + data.missing.length > 1 && html`<${Nodes} nodes=${data.nodes} />`}`;
}

/**
 * The overview's figures of pages. A cluster that serves none gets none.
 * @param {{pages: Api.RecentPages}} props
 * @returns {Drawn}
 */
export function RecentPages({ pages }) {
	if (pages.requests === 0 && pages.failed_since_reload === 0) return null;

	const note = pages.missing.length > 0
		? `${plural(pages.missing.length, "node is", "nodes are")} missing`
		: `in the last ${pages.seconds / 60} minutes`;
	return html`<${Sums} sums=${pages} label="Pages" note=${note} href=${to("pages", { since: "5m" })} />`;
}

/** @param {Api.Route} route @returns {string} */
const nameOf = ({ method, route }) => `${method} ${route}`;

/** @param {Api.Route} route @param {Record<string, string>} params @returns {boolean} */
const isFound = (route, params) => matches(nameOf(route), params.match);

/** @param {Api.PageSums} sums @returns {string} */
const failedShare = ({ failed, requests }) => (failed ? percent(failed / requests) : none);

/** @param {{sums: Api.PageSums, label: string, note: string, href?: string}} props @returns {Drawn} */
function Sums({ sums, label, note, href }) {
	return html`<div class="figures four">
		<${Figure} label=${label} value=${count(sums.requests)} note=${note} href=${href} />
		<${Figure} label="Failed pages" value=${count(sums.failed)} tone=${sums.failed ? "bad" : undefined}
			note=${sums.failed ? `${failedShare(sums)} of them` : "no 5xx"} href=${href} />
		<${Figure} label="Median page time" value=${duration(sums.p50)} note="half are quicker" href=${href} />
		<${Figure} label="Page time p95" value=${duration(sums.p95)} note="1 in 20 takes longer" href=${href} />
	</div>`;
}

/** @type {import("../parts/table.js").Column<Api.PageSums>[]} */
const sumColumns = [
	{ title: "Requests", order: "requests", style: "number w6 small", cell: (row) => count(row.requests) },
	{
		title: "Failed",
		order: "failed",
		style: "number w6",
		cell: ({ failed }) => (failed ? html`<b class="bad">${count(failed)}</b>` : html`<span class="faint">0</span>`),
	},
	{ title: "Failure rate", style: "number w7 medium muted", cell: failedShare },
	{ title: "Median", order: "p50", style: "number w6 medium", cell: (row) => duration(row.p50) },
	{ title: "p95", order: "p95", style: "number w6", cell: (row) => duration(row.p95) },
];

/** @param {{route: Api.Route}} props @returns {Drawn} */
function RouteLink({ route }) {
	return html`<a class="row route" href=${here({ route: route.route, match: "", from: "" })}>
		<span class="muted">${route.method}</span> <bdi>${route.route}</bdi>
	</a>`;
}

/** @param {{pages: Api.PageList, params: Record<string, string>}} props @returns {Drawn} */
function Routes({ pages: { routes, other }, params }) {
	const order = orders.find((key) => key === params.order) ?? "failed";
	const from = firstRow(params);

	const found = routes.filter((row) => isFound(row, params)).sort((a, b) => (b[order] ?? -1) - (a[order] ?? -1));
	if (other && !params.match) found.push({ ...other, method: "", route: "", guessed: false });

	/** @type {import("../parts/table.js").Column<Api.Route & Api.PageSums>[]} */
	const columns = [
		{
			title: "Route",
			cell: (row) => row.route
				? html`<${RouteLink} route=${row} />`
				: html`<span class="muted">All others</span>`,
		},
		...sumColumns,
	];

	return html`<${Card}>
		${found.length === 0 && html`<${Empty} title=${params.match ? "No such route" : "No pages in this time"}>
			Each request that PHP answers is counted here. Static files and WebSockets are not.
		<//>`}
		${found.length > 0 && html`
			<${Table} label="Routes" columns=${columns} order=${order} rows=${found.slice(from, from + pageSize)}
				id=${(/** @type {Api.Route} */ row) => `${row.guessed} ${nameOf(row)}`} />
			<${Paging} from=${from} total=${found.length} />
		`}
		${found.some((row) => row.guessed) && html`<footer>
			<p>Some routes are guessed from paths. A page names its own with <code>pogo_page_route()</code>.</p>
		</footer>`}
	<//>`;
}

/** @param {{errors: Api.PageError[]}} props @returns {Drawn} */
function Errors({ errors }) {
	const [all, setAll] = useState(false);
	const list = useRef(/** @type {Element | null} */ (null));
	const held = useRef(errors);
	if (!inUse(list.current)) held.current = errors; // a message stays in its place while it is read
	if (errors.length === 0) return null;

	const more = errors.length > errorsAtFirst && html`<button class="link" onClick=${() => setAll(!all)}>
		${all ? "Show fewer" : `Show all ${count(errors.length)}`}
	</button>`;

	return html`<${Card} title="Latest errors" aside=${more}>
		<ul class="page-errors" ref=${list}>
			${(all ? held.current : held.current.slice(0, errorsAtFirst)).map((e) => html`<li>
				<div>
					<${Badge} tone="bad">${e.status}${e.status < 500 && ", cut off"}<//>
					<${RouteLink} route=${e} />
					<span class="muted"><${When} at=${e.at} /> on <bdi>${e.node}</bdi></span>
				</div>
				<p class=${e.message ? "" : "muted"}>${e.message || "The page gave no reason."}</p>
			</li>`)}
		</ul>
	<//>`;
}

/** @param {string} since @returns {string} the shortest range of the history that goes back so far */
function rangeFor(since) {
	const hours = (now() - unix(since)) / 3600;
	if (hours > 24.5) return "week";
	return hours > 1.05 ? "day" : "hour";
}

/** @param {{range: string, route: string}} props @returns {Drawn} */
function Plots({ range, route }) {
	/** @type {import("../poll.js").Polled<Api.PageHistory>} */
	const history = usePoll(withQuery("history/pages", { range, route }), range === "hour" ? calmly * 2 : seldom);
	const { data } = history;
	const steps = useMemo(() => data && drawnSteps(data, data.requests), [data]);
	if (!data || !steps) return html`<div class="plots absent"><${Missing} of=${history} /></div>`;

	const shared = { times: steps.times, marks: data.marks };
	const rates = [
		{ label: "Requests", colour: "accent", values: steps.perMinute(data.requests), filled: true },
		{ label: "Failed", colour: "bad", values: steps.perMinute(data.failed) },
	];
	const durations = [
		{ label: "p95", colour: "faint", values: steps.cut(data.p95) },
		{ label: "Median", colour: "accent", values: steps.cut(data.p50) },
	];

	return html`<div class="plots">
		<${Plot} ...${shared} title="Pages a minute" lines=${rates} format=${amount} tick=${compact} />
		<${Plot} ...${shared} title="Page time" lines=${durations} format=${duration} tick=${duration} log />
	</div>`;
}

/** @param {{nodes: Api.PageList["nodes"]}} props @returns {Drawn} */
function Nodes({ nodes }) {
	/** @type {import("../parts/table.js").Column<Api.PageList["nodes"][0]>[]} */
	const columns = [
		{ title: "Node", cell: (row) => html`<bdi>${row.node}</bdi>` },
		{ title: "Since", style: "number w8 large muted", cell: (row) => html`<${When} at=${row.since} />` },
		...sumColumns.map((column) => ({ ...column, order: undefined })),
	];

	return html`<${Card} title="By node">
		<${Table} label="Pages by node" columns=${columns} rows=${nodes}
			id=${(/** @type {{node: string}} */ row) => row.node} />
	<//>`;
}
