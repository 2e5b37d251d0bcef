// The commands that a node keeps running.
import { age, count, none } from "../format.js";
import { html } from "../parts/html.js";
import { Badge, Card, Note, Text, When } from "../parts/layout.js";
import { Table } from "../parts/table.js";
import { titleOf } from "./cluster.js";

/** @type {import("../parts/table.js").Column<Api.Daemon>[]} */
const columns = [
	{ title: "Daemon", cell: ({ name }) => html`<bdi title=${name}>${name}</bdi>` },
	{ title: "Last exit", style: "medium muted", cell: (daemon) => (daemon.last_exit ? lastExit(daemon) : none) },
	{ title: "State", style: "w7", cell: stateOf },
	{ title: "Process", style: "number w6 small muted", cell: ({ pid }) => pid || none },
	{ title: "Up", style: "number w6 small", cell: ({ started_at }) => (started_at ? age(started_at) : none) },
	{ title: "Restarts", style: "number w6", cell: ({ restarts }) => count(restarts) },
];

/** @param {{daemons?: Api.Daemon[]}} props @returns {Drawn} */
export function Daemons({ daemons = [] }) {
	return daemons.length > 0 && html`<${Card}>
		<${Table} label="Daemons" columns=${columns} rows=${daemons}
			id=${(/** @type {Api.Daemon} */ row) => row.name} />
	<//>`;
}

/**
 * The overview links to the top of the view, so these stand there.
 * @param {{nodes: Api.NodeView[]}} props
 * @returns {Drawn}
 */
export function FailingDaemons({ nodes }) {
	return nodes.flatMap((node) => {
		const where = nodes.length > 1 ? ` on ${titleOf(node)}` : "";
		const failing = node.report?.daemons?.filter((daemon) => daemon.failing) ?? [];
		return failing.map((daemon) => html`
			<${Failing} key="${node.id} ${daemon.name}" daemon=${daemon} where=${where} />
		`);
	});
}

/** @param {{daemon: Api.Daemon, where: string}} props @returns {Drawn} */
function Failing({ daemon, where }) {
	const { name, last_output: output } = daemon;
	return html`<${Card}>
		<${Note} tone="bad"><b>Daemon <bdi>${name}</bdi> keeps failing${where}.</b> Last exit ${lastExit(daemon)}<//>
		${output && html`<${Text} label="Last output of ${name}${where}">${output}<//>`}
	<//>`;
}

/** @param {Api.Daemon} daemon @returns {Drawn} */
function stateOf({ state, failing }) {
	if (failing) return html`<${Badge} tone="bad">Failing<//>`;
	if (state === "running") return html`<${Badge} tone="good">Running<//>`;
	return html`<${Badge} tone="warn">${state === "stopping" ? "Stopping" : "Waiting"}<//>`;
}

/** @param {Api.Daemon} daemon @returns {Drawn} */
function lastExit({ last_exit, last_exit_at }) {
	return html`<${When} at=${last_exit_at} />: ${last_exit}`;
}
