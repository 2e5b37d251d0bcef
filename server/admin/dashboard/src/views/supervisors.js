// The supervisors that "pogod work" runs, each with its commands and their processes.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { to, toJob } from "../address.js";
import { withQuery } from "../api.js";
import { age, count, plural } from "../format.js";
import { often, seldom, usePoll } from "../poll.js";
import { crashesOf, fateOfJobs, sizeOf, stateOf, troubleOf, whyHeld } from "../supervisors.js";
import { html } from "../parts/html.js";
import { Badge, Card, Missing, Name, Note } from "../parts/layout.js";
import { Progress } from "../parts/progress.js";
import { QueueTags } from "../parts/queuetags.js";
import { firstRow, Pages, Table } from "../parts/table.js";

/** @typedef {import("../parts/progress.js").ProgressOf} ProgressOf */
/** @typedef {import("../poll.js").Polled<Api.SupervisorList>} PolledList */
/** @typedef {{polled: PolledList, from: number, seen: boolean}} Listed seen: there was one since the view was opened */

/** The parameter of the address that holds the first supervisor of the page. */
export const pageParam = "supervisors-from";

const pageSize = 20;
const largestPage = 1000;
const mostNamed = 5;

/** With no more supervisors and processes than this, they are unfolded from the start. */
const [fewSupervisors, fewProcesses] = [3, 50];

/** @param {Record<string, string>} params @returns {Listed} */
export function useSupervisors(params) {
	const from = firstRow({ from: params[pageParam] });
	const path = withQuery("supervisors", { match: params.match, limit: pageSize, offset: from || "" });
	/** @type {PolledList} */
	const polled = usePoll(path, often);

	const seen = useRef(false);
	seen.current ||= !!polled.data?.total;
	return { polled, from, seen: seen.current };
}

/** @param {Listed & {params: Record<string, string>, progressOf: ProgressOf}} props @returns {Drawn} */
export function Supervisors({ polled, from, seen, params, progressOf }) {
	const { data, problem } = polled;
	if (!data) return seen && problem && html`<${Card} title="Supervisors"><${Missing} of=${polled} /><//>`;
	if (data.total === 0) return null;

	const isFew = data.total <= fewSupervisors && data.supervisors.flatMap(processesOf).length <= fewProcesses;
	return html`<${Card} title="Supervisors" aside=${count(data.total)}>
		${data.total > pageSize && html`<${Troubled} match=${params.match} />`}
		${data.supervisors.map((supervisor) => html`
			<${Supervisor} key=${supervisor.name} of=${supervisor} open=${isFew}
				isAlone=${data.total === 1} progressOf=${progressOf} />
		`)}
		<${Pages} from=${from} total=${data.total} param=${pageParam} size=${pageSize} />
	<//>`;
}

/** @param {Api.Supervisor} supervisor @returns {Api.SupervisedProcess[]} */
const processesOf = ({ commands }) => commands.flatMap(({ running }) => running);

/**
 * Names those in trouble on any page. The whole list may be large, so it is seldom fetched.
 * @param {{match?: string}} props
 * @returns {Drawn}
 */
function Troubled({ match }) {
	/** @type {PolledList} */
	const { data } = usePoll(withQuery("supervisors", { match, limit: largestPage }), seldom);
	const troubled = data?.supervisors.filter(troubleOf) ?? [];

	return troubled.length > 0 && html`<${Note} tone="warn">
		<b>${plural(troubled.length, "supervisor needs", "supervisors need")} attention.</b>
		${troubled.slice(0, mostNamed).map((supervisor) => html`<p>
			${troubleOf(supervisor)}:${" "}
			<a href=${to("workers", { match: supervisor.name })}><bdi>${supervisor.name}</bdi></a>
		</p>`)}
		${troubled.length > mostNamed && html`<p>And ${count(troubled.length - mostNamed)} more.</p>`}
	<//>`;
}

/**
 * It stays folded or not while others come and go, but unfolds when a search finds only it.
 * @param {{of: Api.Supervisor, open: boolean, isAlone: boolean, progressOf: ProgressOf}} props
 * @returns {Drawn}
 */
function Supervisor({ of: supervisor, open: atFirst, isAlone, progressOf }) {
	const [open, setOpen] = useState(atFirst);
	useLayoutEffect(() => {
		if (isAlone) setOpen(true);
	}, [isAlone]);

	const { name, silent, commands } = supervisor;
	const processes = processesOf(supervisor);
	const trouble = troubleOf(supervisor);
	/** @param {{currentTarget: HTMLDetailsElement}} event @returns {void} */
	const onToggle = ({ currentTarget }) => setOpen(currentTarget.open);

	return html`<details class="supervisor" open=${open} onToggle=${onToggle}>
		<summary>
			<span class="aside">${processes.filter(({ job }) => job).length} of ${processes.length} busy</span>
			<b><bdi>${name}</bdi></b>${" "}
			${trouble && html`<${Badge} tone=${trouble === "Short of memory" ? "warn" : "bad"}>${trouble}<//>`}
		</summary>
		${open && html`
			${silent && html`<${Note} tone="bad">
				<b>No node has heard of it for ${age(supervisor.beat_at)}.</b> ${fateOfJobs(supervisor)}
			<//>`}
			${commands.length === 0 && html`<p class="inside muted">
				It is known only from its jobs, which are among those of the remote workers.
			</p>`}
			${commands.map((command) => html`
				<${Command} key=${command.name} command=${command} supervisor=${supervisor} progressOf=${progressOf} />
			`)}
		`}
	</details>`;
}

/** @typedef {{command: Api.SupervisedCommand, supervisor: Api.Supervisor, progressOf: ProgressOf}} CommandProps */

/** @param {CommandProps} props @returns {Drawn} */
function Command(props) {
	const { name, queues, held, failing, crashes, running } = props.command;
	return html`<div class="command">
		<header>
			<h3><bdi>${name}</bdi></h3>
			<div class="tags"><${QueueTags} queues=${queues} /></div>
			<span class="aside">${sizeOf(props.command)}</span>
		</header>
		${failing && html`<${Note} tone="bad">
			<b>It keeps crashing.</b> ${crashesOf(props.command)} The supervisor’s log says why.
		<//>`}
		${held && html`<${Note} tone="warn">${whyHeld(held)}<//>`}
		${!failing && crashes > 0 && html`<p class="inside muted">${crashesOf(props.command)}</p>`}
		${running.length > 0 && html`<${Processes} ...${props} />`}
	</div>`;
}

/** @param {CommandProps} props @returns {Drawn} */
function Processes({ command, supervisor, progressOf }) {
	/** @type {import("../parts/table.js").Column<Api.SupervisedProcess>[]} */
	const columns = [
		{
			title: "Process",
			style: "w7 muted",
			cell: ({ name, pid, started_at }) => html`<span title=${name}>${pid}</span><p>up ${age(started_at)}</p>`,
		},
		{ title: "State", style: "w6", cell: (process) => stateOf(process, supervisor) },
		{ title: "Job", cell: (process) => html`<${Work} process=${process} progressOf=${progressOf} />` },
		{ title: "Running", style: "number w7 small", cell: ({ job }) => job && age(job.since) },
	];

	return html`<${Table} label="Processes of ${command.name} under ${supervisor.name}" columns=${columns}
		rows=${command.running} id=${(/** @type {Api.SupervisedProcess} */ process) => process.name} />`;
}

/** @param {{process: Api.SupervisedProcess, progressOf: ProgressOf}} props @returns {Drawn} */
function Work({ process: { job, job_count: jobs }, progressOf }) {
	return job && html`<a href=${toJob(job)}>${job.name ? html`<${Name} name=${job.name} />` : job.id}</a>
		<p class="muted">
			of ${job.queue}${job.attempt > 1 && `, attempt ${job.attempt}`}
			${jobs > 1 && `, and ${plural(jobs - 1, "more job")}`}
		</p>
		<${Progress} of=${progressOf(job)} running />`;
}
