// The workers that take jobs over HTTP. They belong to the cluster, and to none of its nodes.
import { toJob } from "../address.js";
import { mayOperate, withQuery } from "../api.js";
import { age, count, plural } from "../format.js";
import { often, usePoll } from "../poll.js";
import { html } from "../parts/html.js";
import { Card, Empty, Missing, Name, Note, When } from "../parts/layout.js";
import { Progress } from "../parts/progress.js";
import { FreeButton } from "../parts/remote.js";
import { firstRow, Pages, pageSize, Table } from "../parts/table.js";

/** @typedef {{worker: Api.RemoteWorker, job?: Api.RemoteJob}} Row */
/** @typedef {import("../parts/progress.js").ProgressOf} ProgressOf */

/** @param {{params: Record<string, string>, progressOf: ProgressOf}} props @returns {Drawn} */
export function RemoteWorkers({ params, progressOf }) {
	const from = firstRow(params);
	const path = withQuery("remote-workers", { match: params.match, limit: pageSize, offset: from || "" });
	/** @type {import("../poll.js").Polled<Api.RemoteWorkerList>} */
	const polled = usePoll(path, often);
	const { data } = polled;

	return html`<${Card} title="Remote workers" aside=${data && `${count(data.running)} of ${count(data.total)} busy`}>
		${!data && html`<${Missing} of=${polled} />`}
		${data?.incomplete && html`<${Note} tone="warn">
			Workers without a job may be missing: a node has not reported all of them.
		<//>`}
		${data?.total === 0 && html`<${Empty} title="No remote worker${params.match ? " has such a name" : ""}">
			One is listed while it holds a job, and for 30 seconds after it last asked for one.
		<//>`}
		${!!data?.total && html`
			<${WorkerTable} workers=${data.workers} progressOf=${progressOf} />
			<${Pages} from=${from} total=${data.total} />
		`}
	<//>`;
}

/** @param {{workers: Api.RemoteWorker[], progressOf: ProgressOf}} props @returns {Drawn} */
function WorkerTable({ workers, progressOf }) {
	/** @type {(import("../parts/table.js").Column<Row> | false)[]} */
	const columns = [
		{
			title: "Worker and queues",
			style: "remote-worker",
			cell: ({ worker: { name, queues, release } }) => html`<bdi>${name}</bdi>
				<p class="muted" title=${queues.join(", ")}>${queues.join(", ")}</p>
				${release && html`<p class="muted" title=${release}>Release <bdi>${release}</bdi></p>`}`,
		},
		{ title: "Job", cell: (row) => html`<${Work} ...${row} progressOf=${progressOf} />` },
		{ title: "Running", style: "number w6 small", cell: ({ job }) => job && age(job.since) },
		{
			title: "Lease ends",
			style: "number w8 medium",
			cell: ({ job }) => job && html`<${When} at=${job.lease_ends_at} />`,
		},
		mayOperate() && {
			title: "Actions",
			style: "buttons w7",
			cell: ({ worker, job }) => job && html`<${FreeButton} job=${job} worker=${worker.name} inRow />`,
		},
	];

	/** @param {Api.RemoteWorker} worker @returns {Row[]} */
	const rowsOf = (worker) => (worker.jobs.length ? worker.jobs.map((job) => ({ worker, job })) : [{ worker }]);
	/** @param {Row} row @returns {string} the same from one job to the next, so that a worker keeps its place */
	const id = ({ worker, job }) => `${job ? worker.jobs.indexOf(job) : 0} ${worker.name}`;
	return html`<${Table} label="Remote workers" columns=${columns} rows=${workers.flatMap(rowsOf)} id=${id} />`;
}

/** @param {Row & {progressOf: ProgressOf}} props @returns {Drawn} */
function Work({ worker, job, progressOf }) {
	if (!job) return html`None<p class="muted">asked <${When} at=${worker.polled_at} /></p>`;

	const unlisted = job === worker.jobs.at(-1) ? worker.job_count - worker.jobs.length : 0;
	return html`<a href=${toJob(job)}>${job.name ? html`<${Name} name=${job.name} />` : job.id}</a>
		<p class="muted">
			of ${job.queue}${job.attempt > 1 && `, attempt ${job.attempt}`}
			${unlisted > 0 && `, and ${plural(unlisted, "more job")}`}
		</p>
		<${Progress} of=${progressOf(job)} running />`;
}
