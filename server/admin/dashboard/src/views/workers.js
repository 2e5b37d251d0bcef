// What each process of each node does now, and each remote worker and supervisor.
import { to, toJob } from "../address.js";
import { age, count, headline, none, sentence } from "../format.js";
import { often, usePoll } from "../poll.js";
import { whyHeld } from "../supervisors.js";
import { RangeChoice, rangeOf } from "../parts/history.js";
import { html } from "../parts/html.js";
import { Badge, Card, Empty, Heading, Match, Missing, Name, Note, When } from "../parts/layout.js";
import { Progress, useProgress } from "../parts/progress.js";
import { QueueTags } from "../parts/queuetags.js";
import { Table } from "../parts/table.js";
import { titleOf } from "./cluster.js";
import { Daemons, FailingDaemons } from "./daemons.js";
import { RemoteWorkers } from "./remoteworkers.js";
import { ProcessPlots, scales, scalingOf } from "./scaling.js";
import { pageParam, Supervisors, useSupervisors } from "./supervisors.js";

/** @typedef {import("../parts/progress.js").ProgressOf} ProgressOf */

/** @param {ViewProps} props @returns {Drawn} */
export function Workers({ params, overview }) {
	/** @type {import("../poll.js").Polled<{nodes: Api.NodeView[]}>} */
	const polled = usePoll("nodes", often);
	const nodes = polled.data?.nodes;
	const scaling = scalingOf(nodes?.find((node) => node.self)?.report);
	const progressOf = useProgress(overview.jobs.reserved > 0);
	const range = rangeOf(params);
	const supervisors = useSupervisors(params);
	const withRemote = overview.remote_workers.total > 0 || supervisors.seen || !!params.match;
	const shown = withRemote ? nodes?.filter((node) => !runsNothing(node)) : nodes;

	return html`<${Heading} title="Workers">
			${withRemote && html`
				<${Match} label="Find a remote worker" page=${["from", pageParam]} value=${params.match} />
			`}
			${scaling.length > 0 && html`<${RangeChoice} range=${range} />`}
		<//>
		${nodes && html`<${FailingDaemons} nodes=${nodes} />`}
		<${Supervisors} ...${supervisors} params=${params} progressOf=${progressOf} />
		${withRemote && html`<${RemoteWorkers} params=${params} progressOf=${progressOf} />`}
		${!nodes && html`<${Missing} of=${polled} />`}
		${shown?.map((node) => html`
			${overview.nodes.total > 1 && html`<h2 class="part">${titleOf(node)}</h2>`}
			${node.self && scaling.length > 0 && html`<${ProcessPlots} scaling=${scaling} range=${range} />`}
			<${OfNode} key=${node.id} node=${node} withRemote=${withRemote} progressOf=${progressOf} />
		`)}`;
}

/** @param {Api.NodeView} node @returns {boolean} */
const runsNothing = ({ report }) =>
	!!report && !report.web.mode && !report.daemons && report.workers.length + report.pools.length === 0;

/** @param {{node: Api.NodeView, withRemote: boolean, progressOf: ProgressOf}} props @returns {Drawn} */
function OfNode({ node, withRemote, progressOf }) {
	const { report } = node;
	if (!report) {
		return html`<${Note} tone=${node.up ? "warn" : "bad"}>
			${node.up ? sentence(node.error) : `Node ${titleOf(node)} is down.`}
		<//>`;
	}

	// Those without processes of their own come and go. They share a card, so that the others stay where they are.
	const steady = report.workers.filter((worker) => worker.processes > 0);
	const own = steady.filter(takesJobs);
	const others = steady.filter((worker) => !takesJobs(worker));
	const passing = report.workers.filter((worker) => worker.processes === 0).flatMap((worker) => worker.list);

	return html`
		${own.length === 0 && !withRemote && html`<${Card}>
			<${Empty} title="No workers here">
				${report.web.mode
					? html`Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
						and run <code>pogod config reload</code>. Or start a remote worker.`
					: html`Start a remote worker, with <code>POGOD_URL</code> and <code>POGOD_TOKEN</code>.`}
			<//>
		<//>`}
		<${Cards} workers=${own} progressOf=${progressOf} />
		<${Others} report=${report} />
		<${Cards} workers=${others} progressOf=${progressOf} />
		<${Daemons} daemons=${report.daemons} />
		${passing.length > 0 && html`<${Card} title="Runs of schedules, and other processes">
			<${Processes} label="Other processes" list=${passing} progressOf=${progressOf} />
		<//>`}
	`;
}

/** @param {Api.WorkerReport} worker @returns {boolean} */
const takesJobs = ({ kind, sweeper }) => kind !== "schedule" && !sweeper;

/** @param {{workers: Api.WorkerReport[], progressOf: ProgressOf}} props @returns {Drawn} */
function Cards({ workers, progressOf }) {
	return html`<div class="workers">
		${workers.map((worker) => html`<${Worker} key=${worker.name} worker=${worker} progressOf=${progressOf} />`)}
	</div>`;
}

const stateWords = new Map([
	["waiting", "Free"],
	["starting", "Starting"],
	["draining", "Stopping"],
	["running", "Busy"],
]);

/** @param {{label: string, list: Api.Activity[], progressOf: ProgressOf}} props @returns {Drawn} */
function Processes({ label, list, progressOf }) {
	/** @type {import("../parts/table.js").Column<Api.Activity>[]} */
	const columns = [
		{ title: "Process", style: "w6 muted", cell: ({ pid }) => pid || none },
		{
			title: "Job",
			style: "work",
			cell: ({ job, state }) => !job
				? html`<span class="muted">${stateWords.get(state) ?? state}</span>`
				: html`<div class="with-badge">
					<a class="row" href=${toJob(job)}>
						${job.name ? html`<${Name} name=${job.name} />` : `${job.id} of ${job.queue}`}
					</a>
					${job.attempt > 1 && html`<${Badge} tone="warn">Attempt ${job.attempt}<//>`}
				</div>
				<${Progress} of=${progressOf(job)} running />`,
		},
		{ title: "Running", style: "number w6", cell: ({ job }) => job && age(job.since) },
		{
			title: "Stack",
			style: "buttons to-stack",
			cell: ({ job }) => job && html`<a aria-label="Stack of job ${job.id}"
				href=${to("job", { queue: job.queue, id: job.id, stack: "1" })}>Stack</a>`,
		},
	];

	/** @param {Api.Activity} process @returns {string} one may hold several jobs, or have no pid yet */
	const id = (process) => `${process.pid} ${list.indexOf(process)}`;
	return html`<${Table} label=${label} columns=${columns} rows=${list} id=${id} />`;
}

/** @param {{worker: Api.WorkerReport, progressOf: ProgressOf}} props @returns {Drawn} */
function Worker({ worker, progressOf }) {
	const name = worker.schedule ? `Schedule ${worker.schedule}` : worker.name;
	const title = html`${name} ${worker.stalled && html`<${Badge} tone="bad">Stalled<//>`}`;
	const processes = Math.max(worker.processes, worker.list.length);
	const bounds = scales(worker) ? ` · ${boundsOf(worker)} processes` : "";

	return html`<${Card} title=${title} aside="${worker.running} of ${processes} busy${bounds}">
		<div class="tags inside"><${Serves} worker=${worker} /></div>
		${worker.held_by && html`<p class="inside muted">${whyHeld(worker.held_by)}</p>`}
		<${Processes} label="Processes of ${worker.name}" list=${worker.list} progressOf=${progressOf} />
		${worker.last_error && html`
			<footer class=${worker.stalled ? "stalled" : "last-error"} title=${worker.last_error}>
				<p>Last error <${When} at=${worker.last_error_at} />: ${headline(worker.last_error)}</p>
			</footer>
		`}
	<//>`;
}

/** @param {{worker: Api.WorkerReport}} props @returns {Drawn} */
function Serves({ worker: { schedule, sweeper, queues } }) {
	if (sweeper) return html`<span class="muted">It sweeps the outbox, and takes no job.</span>`;
	if (schedule) return html`<a class="tag" href=${to("schedule", { name: schedule })}>Its runs</a>`;
	return html`<${QueueTags} queues=${queues} />`;
}

/** @param {Api.Sized} sized @returns {string} */
const boundsOf = (sized) => (scales(sized) ? `${sized.processes} to ${sized.max_processes}` : `${sized.processes}`);

/** @param {Api.Sized} sized @returns {number} */
const sizeOf = (sized) => (scales(sized) ? /** @type {number} */ (sized.current_processes) : sized.processes);

/** @typedef {Omit<Api.Report["pools"][0], "failed"> & {failed: number | null}} Other */

/**
 * The processes that run no jobs.
 * @param {{report: Api.Report}} props
 * @returns {Drawn}
 */
function Others({ report: { web, pools, started_at: started } }) {
	const pages = {
		...web,
		name: `Pages, in ${web.mode} mode`,
		running: web.busy,
		queued: web.waiting,
		done: web.requests,
		failed: web.failures ?? null,
	};
	const rows = [...(web.mode ? [pages] : []), ...pools.map((pool) => ({ ...pool, name: `Pool ${pool.name}` }))];

	/** @type {(import("../parts/table.js").Column<Other> | false)[]} */
	const columns = [
		{ title: "Pages and pools", cell: (row) => row.name },
		{ title: "Busy", style: "number w6", cell: (row) => `${row.running} of ${sizeOf(row)}` },
		rows.some(scales) && { title: "Processes", style: "number w7 small", cell: boundsOf },
		{ title: "Waiting", style: "number w6", cell: (row) => count(row.queued) },
		{ title: "Served", style: "number w8 small", cell: (row) => count(row.done) },
		{
			title: "Failed",
			style: "number w6 small",
			cell: ({ failed }) => (failed === null ? none : count(failed)),
		},
	];

	return rows.length > 0 && html`<${Card}>
		<${Table} label="Pages and pools" columns=${columns} rows=${rows}
			id=${(/** @type {Other} */ row) => row.name} />
		<footer class="small"><p>Served and failed count from the node's start, <${When} at=${started} />.</p></footer>
	<//>`;
}
