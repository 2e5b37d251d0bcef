import { age, bytes, count, duration, moment, none, plural, sentence } from "../format.js";
import { often, outage, seldom, usePoll } from "../poll.js";
import { html } from "../parts/html.js";
import { Badge, Card, Facts, Heading, Missing, Note, When } from "../parts/layout.js";

/** @param {Api.Member} node @returns {string} */
export const titleOf = (node) => node.name || node.id;

/** @returns {(id: string) => string} what people call a node */
export function useNodeNames() {
	/** @type {import("../poll.js").Polled<{nodes: Api.NodeView[]}>} */
	const { data } = usePoll("nodes", seldom * 4);
	return (id) => data?.nodes.find((node) => node.id === id)?.name || id;
}

/** @returns {Drawn} */
export function Cluster() {
	/** @type {import("../poll.js").Polled<{nodes: Api.NodeView[]}>} */
	const polled = usePoll("nodes", often);
	const nodes = polled.data?.nodes;

	return html`<${Heading} title="Cluster" />
		${!nodes ? html`<${Missing} of=${polled} />` : html`
			<${Standing} nodes=${nodes} />
			<div class="nodes">${nodes.map((node) => html`<${Node} key=${node.id} node=${node} />`)}</div>
		`}`;
}

/** @param {{nodes: Api.NodeView[]}} props @returns {Drawn} */
function Standing({ nodes }) {
	const voters = nodes.filter((node) => node.voter);
	const down = nodes.filter((node) => !node.up).map(titleOf);
	const spare = voters.filter((node) => node.up).length - (Math.floor(voters.length / 2) + 1);

	const away = outage();
	if (away) {
		return html`<${Note} tone="warn">
			<b>Unknown since ${moment(away.since)}.</b> Below is what was known then.
		<//>`;
	}

	if (nodes.length === 1) {
		return html`<${Note} tone="calm">
			<b>One node.</b> With three, any one may fail. To begin, stop this node, and then
			run <code>pogod cluster init</code> with its configuration.
		<//>`;
	}

	const lead = down.length
		? `${down.join(", ")} ${down.length > 1 ? "are" : "is"} down.`
		: `All ${nodes.length} nodes are up.`;
	if (spare < 0 || !nodes.some((node) => node.leader)) {
		return html`<${Note} tone="bad">
			<b>${lead}</b> There is no leader, and nothing can change until most voting nodes reach each other.
		<//>`;
	}

	const margin = spare
		? `${plural(spare, down.length ? "more voting node" : "voting node")} may fail.`
		: "It stops if a further voting node fails.";
	return html`<${Note} tone=${down.length ? "warn" : "good"}>
		<b>${lead}</b> ${down.length > 0 && "The cluster goes on. "}${margin}
	<//>`;
}

/** @param {boolean} bad @param {string} text @returns {Drawn} */
const marked = (bad, text) => html`<span class=${bad ? "bad" : ""}>${text}</span>`;

/** @param {number | null} ms @returns {Drawn} */
function offset(ms) {
	if (ms === null) return none;
	return marked(
		Math.abs(ms) >= 1000,
		Math.abs(ms) < 1 ? "in step" : `${duration(Math.abs(ms) / 1000)} ${ms > 0 ? "ahead" : "behind"}`,
	);
}

/** @param {{node: Api.NodeView}} props @returns {Drawn} */
function Node({ node }) {
	const { report, up } = node;
	const role = node.leader ? "Leader" : node.voter ? "Follower" : "No vote";
	const badge = html`<${Badge} tone=${!up ? "bad" : node.leader ? "accent" : "calm"}>${up ? role : "Down"}<//>`;
	const disk = report?.storage;

	const facts = [
		["Last heard", !up && html`<${When} at=${node.last_heard_at} />`],
		["Behind by", node.lag ? plural(node.lag, "change") : "nothing"],
		["Clock", up && offset(node.clock_offset_ms)],
		["Round trip", up && !node.self && duration(node.round_trip_ms / 1000)],
		["Free disk", disk && marked(disk.low_space, bytes(disk.disk_free_bytes))],
		["Data and log", disk && `${bytes(disk.file_bytes)} and ${bytes(disk.log_bytes)}`],
		["A write takes", disk && marked(disk.slow, disk.sync_median_ms ? duration(disk.sync_median_ms / 1000) : none)],
		["WebSockets", report?.hub && count(report.hub.connections)],
		["Up for", report && age(report.started_at)],
		["Version", report?.version],
		["Address", node.address],
		["Id", html`<code>${node.id}</code>`],
	];

	return html`<${Card} title=${html`${titleOf(node)} ${badge}`} aside=${node.self && "shows this page"}>
		${report?.notes.map((note) => html`<${Note} tone="warn">${sentence(note)}<//>`)}
		${up && node.error && html`<${Note} tone="warn">${sentence(node.error)}<//>`}
		<${Facts} rows=${facts} />
	<//>`;
}
