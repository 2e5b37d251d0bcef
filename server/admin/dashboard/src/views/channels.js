import { pathOf, withQuery } from "../api.js";
import { count, none, plural } from "../format.js";
import { calmly, usePoll } from "../poll.js";
import { html } from "../parts/html.js";
import { Card, Choice, Empty, Heading, Match, Missing, Note } from "../parts/layout.js";
import { Table } from "../parts/table.js";
import { HubLimits } from "./hublimits.js";

/** @typedef {Api.ChannelList["channels"][0]} Channel */

/** @type {import("../parts/table.js").Column<Channel>[]} */
const columns = [
	{ title: "Channel", cell: ({ name }) => html`<bdi title=${name}>${name}</bdi>` },
	{ title: "Kind", style: "w7 small muted", cell: ({ kind }) => kind },
	{
		title: "Users",
		style: "number w6 small",
		cell: ({ users }) => (users === null ? html`<span class="faint">${none}</span>` : count(users)),
	},
	{ title: "Subscribers", style: "number w7", cell: ({ subscribers }) => count(subscribers) },
];

/** @param {ViewProps} props @returns {Drawn} */
export function Channels({ params }) {
	/** @type {import("../poll.js").Polled<{apps: Api.AppSize[]}>} */
	const all = usePoll("apps", calmly);
	const apps = all.data?.apps ?? [];
	const app = apps.find(({ id }) => id === params.app) ?? apps.at(0);

	/** @type {import("../poll.js").Polled<Api.ChannelList>} */
	const polled = usePoll(
		app ? withQuery(pathOf("apps", app.id, "channels"), { match: params.match, limit: 100 }) : "",
		calmly,
	);
	const { channels, total = 0, unanswered = [] } = polled.data ?? {};

	const noChannels = params.match ? "No channel has such a name" : "No channel has a subscriber";
	const card = app && html`
		<${Card} title=${app.id} aside="${plural(app.connections, "connection")} · ${plural(app.channels, "channel")}">
			${!channels && html`<${Missing} of=${polled} />`}
			${channels?.length === 0 && html`<${Empty} title=${noChannels}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!channels?.length && html`
				<${Table} label="Channels" columns=${columns} rows=${channels}
					id=${(/** @type {Channel} */ c) => c.name} />
				${total > channels.length && html`<footer>
					The largest ${channels.length} of ${count(total)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;

	return html`<${Heading} title="Channels">
			${app && html`<${Match} label="Find a channel" value=${params.match} />`}
			${apps.length > 1 && html`
				<${Choice} label="App" param="app" value=${app?.id} options=${apps.map(({ id }) => [id, id])} />
			`}
		<//>
		${!all.data && html`<${Missing} of=${all} />`}
		${all.data && !app && html`<${Card}>
			<${Empty} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${unanswered.length > 0 && html`<${Note} tone="warn">
			The sockets of ${unanswered.join(", ")} are not counted.
		<//>`}
		${app && html`<${HubLimits} />`}
		${card}`;
}
