// The groups of a queue, and their holds.
import { useRef, useState } from "preact/hooks";
import { to } from "../address.js";
import { mayOperate, pathOf, send, withQuery } from "../api.js";
import { count, now, plural, span, stateNames, unix } from "../format.js";
import { calmly, usePoll } from "../poll.js";
import { Action } from "../parts/action.js";
import { FormButton, HowLong } from "../parts/form.js";
import { html } from "../parts/html.js";
import { Card, CountLink, Empty, Missing } from "../parts/layout.js";
import { Table } from "../parts/table.js";
import { briefly } from "../parts/waits.js";

const mostAtFirst = 6;
const most = 100;

/** The node lists no more than so many, the largest first. */
const mostListed = 1000;

/**
 * @param {string} queue "" asks nothing
 * @returns {import("../poll.js").Polled<Api.GroupList>}
 */
function useGroups(queue) {
	return usePoll(queue && withQuery(pathOf("queues", queue, "groups"), { limit: mostListed }), calmly);
}

/** @param {string} until @returns {string} */
const heldFor = (until) => `Held for ${span(unix(until) - now())}`;

/**
 * Draws nothing for a queue without groups. They come and go with their jobs, so once it is there it stays.
 * @param {{queue: Api.Queue}} props
 * @returns {Drawn}
 */
export function Groups({ queue: { queue, groups: exist, limits } }) {
	const [all, setAll] = useState(false);
	const polled = useGroups(exist > 0 ? queue : "");
	const { groups: listed = [], total = 0 } = polled.data ?? {};
	const groups = listed
		.toSorted((a, b) => Number(!!b.held_until) - Number(!!a.held_until))
		.slice(0, all ? most : mostAtFirst);

	const used = useRef(false);
	used.current ||= exist > 0 || !!limits.group_concurrency || !!limits.group_rate;
	if (!used.current) return null;

	const more = total > mostAtFirst && html`<span>${plural(total, "group")}</span>
		<button class="link" onClick=${() => setAll(!all)}>
			${all ? "Show fewer" : total > most ? `Show ${count(most)}` : "Show all"}
		</button>`;

	return html`<${Card} title="Held and largest groups" aside=${more}>
		${exist > 0 && !polled.data
			? html`<${Missing} of=${polled} />`
			: groups.length === 0 && html`<${Empty} title="No groups now">A group shows while it has jobs to run.<//>`}
		${groups.length > 0 && html`<${GroupTable} queue=${queue} groups=${groups} />`}
	<//>`;
}

/** @param {{queue: string, groups: Api.Group[]}} props @returns {Drawn} */
function GroupTable({ queue, groups }) {
	/** @type {(import("../parts/table.js").Column<Api.Group> | false)[]} */
	const columns = [
		{
			title: "Group",
			cell: ({ group, held_until: until, waits_for: wait }) => html`<div class="with-badge">
					<a class="row" href=${to("jobs", { queue, group })} title=${group}><bdi>${group}</bdi></a>
				</div>
				<p class=${until ? "warn" : "muted"}>${until ? heldFor(until) : briefly(wait)}</p>`,
		},
		{
			title: "Ready",
			style: "number w6",
			cell: ({ group, pending }) => html`<${CountLink} n=${pending} label="ready in ${group}"
				href=${to("jobs", { queue, group, state: "ready" })} />`,
		},
		{
			title: stateNames.reserved,
			style: "number w6 small",
			cell: ({ group, reserved }) => html`<${CountLink} n=${reserved} label="running in ${group}"
				href=${to("jobs", { queue, group, state: "reserved" })} />`,
		},
		mayOperate() && {
			title: "Actions",
			style: "buttons w7",
			cell: (g) => html`<${HoldButton} queue=${queue} group=${g.group} held=${!!g.held_until} style="small" />`,
		},
	];

	return html`<${Table} label="Groups" columns=${columns} rows=${groups}
		id=${(/** @type {Api.Group} */ g) => g.group} />`;
}

/**
 * Whether one group is held, with the button that changes it.
 * @param {{queue: string, group: string}} props
 * @returns {Drawn}
 */
export function Hold({ queue, group }) {
	const { data } = useGroups(queue);
	if (data?.queue !== queue) return null;

	const found = data.groups.find((g) => g.group === group);
	const until = found?.held_until;
	const isUnknown = !found && data.groups.length === mostListed;
	return html`${until && html`<span class="warn">${heldFor(until)}</span>`}
		${isUnknown && html`<span class="muted">Among so many groups, its hold is unknown.</span>`}
		${!until && html`<${HoldButton} queue=${queue} group=${group} held=${false} />`}
		${(until || isUnknown) && html`<${HoldButton} queue=${queue} group=${group} held />`}`;
}

/** @param {{queue: string, group: string, held: boolean, style?: string}} props @returns {Drawn} */
function HoldButton({ queue, group, held, style }) {
	const resume = async () => {
		await send("POST", pathOf("queues", queue, "resume"), { group });
		return { text: `Resumed the group ${group}.` };
	};
	if (held) return html`<${Action} verb="Resume" of="the group ${group}" act=${resume} style=${style} />`;

	/** @param {Record<string, string>} values @returns {Promise<string>} */
	const hold = async (values) => {
		await send("POST", pathOf("queues", queue, "pause"), { group, for: Number(values.for) });
		return `The group ${group} is held for ${span(Number(values.for))}.`;
	};

	return html`<${FormButton} label="Hold…" of="the group ${group}" style=${style} verb="Hold" act=${hold}
			title=${html`Hold the group <bdi>${group}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${queue} goes on.</p>
		<${HowLong} />
	<//>`;
}
