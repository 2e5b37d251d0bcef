// Starts the dashboard: finds out who is asking, and draws the view that the address names.
import { render } from "preact";
import { useEffect, useErrorBoundary, useLayoutEffect, useRef, useState } from "preact/hooks";
import { go, to, useAddress } from "./address.js";
import { events, loadSession, mayRead, problemOf, session, signOut } from "./api.js";
import { followClock, moment, sentence, span } from "./format.js";
import { usePlace } from "./place.js";
import { calmly, often, outage, usePoll, useSeconds } from "./poll.js";
import { Overlays } from "./parts/action.js";
import { guardGestures } from "./parts/gesture.js";
import { html } from "./parts/html.js";
import { Card, Empty, Heading, Missing, Note } from "./parts/layout.js";
import { Navigation } from "./parts/navigation.js";
import { Batches } from "./views/batches.js";
import { Channels } from "./views/channels.js";
import { Cluster } from "./views/cluster.js";
import { Job } from "./views/job.js";
import { Jobs } from "./views/jobs.js";
import { Locks } from "./views/locks.js";
import { Names, OneName } from "./views/names.js";
import { Overview } from "./views/overview.js";
import { Pages } from "./views/pages.js";
import { OneQueue, Queues } from "./views/queues.js";
import { OneScheduledTask } from "./views/scheduledtasks.js";
import { OneSchedule, Schedules } from "./views/schedules.js";
import { SignIn } from "./views/signin.js";
import { Understood } from "./views/understood.js";
import { Workers } from "./views/workers.js";

/**
 * Each view with its entry in the navigation, and the parameters that say what it is about. It starts anew when one
 * of these changes.
 * @type {Map<string, [(props: ViewProps) => Drawn, string, ...string[]]>}
 */
const views = new Map([
	["", [Overview, ""]],
	["pages", [Pages, "pages", "route"]],
	["queues", [Queues, "queues"]],
	["queue", [OneQueue, "queues", "name"]],
	["jobs", [Jobs, "jobs"]],
	["job", [Job, "jobs", "queue", "id", "step"]],
	["names", [Names, "names"]],
	["name", [OneName, "names", "name", "queue"]],
	["batches", [Batches, "batches"]],
	["schedules", [Schedules, "schedules"]],
	["schedule", [OneSchedule, "schedules", "name"]],
	["scheduled-task", [OneScheduledTask, "schedules", "id"]],
	["locks", [Locks, "locks"]],
	["workers", [Workers, "workers"]],
	["channels", [Channels, "channels"]],
	["cluster", [Cluster, "cluster"]],
]);

/** @returns {Drawn} */
function App() {
	const address = useAddress();
	const [known, setKnown] = useState(/** @type {import("./poll.js").Polled<Api.Identity>} */ ({}));
	const asking = useRef(false);

	/** @returns {Promise<void>} */
	async function ask() {
		if (asking.current) return;

		asking.current = true;
		try {
			setKnown({ data: await loadSession() });
		} catch (thrown) {
			const problem = problemOf(thrown);
			setKnown((old) => ({ data: [401, 403].includes(problem.status) ? undefined : old.data, problem }));
			setTimeout(ask, calmly);
		}
		asking.current = false;
	}

	/** @returns {Promise<void>} */
	async function leave() {
		const told = signOut();
		setKnown({ data: session });
		await told;
		setKnown({ data: session });
		ask();
	}

	useLayoutEffect(() => {
		ask();
		events.addEventListener("refused", ask);
		addEventListener("storage", ask); // another tab has signed in or out
	}, []);

	if (!known.data) return html`<main class="alone" aria-busy=${!known.problem}><${Missing} of=${known} /></main>`;
	if (!mayRead() || address.view === "sign-in") return html`<${SignIn} address=${address} onDone=${ask} />`;
	return html`<${Shell} address=${address} onSignOut=${leave} />`;
}

/**
 * @param {{address: import("./address.js").Address, onSignOut: () => void}} props
 * @returns {Drawn}
 */
function Shell({ address, onSignOut }) {
	const { view, params } = address;
	/** @type {import("./poll.js").Polled<Api.Overview>} */
	const polled = usePoll("overview", often);
	const { data: overview } = polled;
	const away = outage();
	useLayoutEffect(() => overview && followClock(overview.at), [overview]);
	useSeconds();
	useSearchKey();

	const [View, entry, ...about] = views.get(view) ?? [Unknown, "none"];
	const key = JSON.stringify([view, about.map((name) => params[name])]);
	const main = usePlace(address, key);

	// The overview and the cluster's view say so themselves.
	const leaderless = overview && !away && !overview.nodes.leader && view !== "" && view !== "cluster";
	const content = overview
		? html`<${Guarded} key=${key}>
			<${Understood} address=${{ view, params }}><${View} params=${params} overview=${overview} /><//>
		<//>`
		: html`<${Missing} of=${polled} />`;

	return html`<button class="skip" onClick=${() => main.current?.focus()}>Skip to the content</button>
		<${Navigation} entry=${entry} overview=${overview} away=${!!away} onSignOut=${onSignOut} />
		<main ref=${main} tabindex="-1">
			<div role="alert" class="doubt">
				${away && html`<${Note} tone="bad">
					<b>${sentence(away.why)}</b> What you see is from ${moment(away.since)}
					<span aria-hidden="true">, ${span(Date.now() / 1000 - away.since)} ago</span>.
					This page keeps trying.
				<//>`}
				${leaderless && html`<${Note} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${content}
		</main>
		<${Overlays} />`;
}

/**
 * Keeps a fault of one view from the rest of the page.
 * @param {{children: Drawn}} props
 * @returns {Drawn}
 */
function Guarded({ children }) {
	const [fault] = useErrorBoundary((thrown) => reportError(thrown));
	if (!fault) return children;

	return html`<${Note} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(fault)}
	<//>`;
}

/**
 * The key / leads to the view's search field, or else to the search for jobs.
 * @returns {void}
 */
function useSearchKey() {
	useEffect(() => {
		const field = () => /** @type {HTMLElement | null} */ (document.querySelector("main input[type=search]"));

		/** @param {KeyboardEvent} event @returns {void} */
		function onKey(event) {
			if (event.key !== "/" || event.ctrlKey || event.metaKey) return;
			if (document.querySelector("input:focus, dialog[open]")) return;

			event.preventDefault();
			if (field()) return field()?.focus();
			addEventListener("hashchange", () => setTimeout(() => field()?.focus()), { once: true });
			go(to("jobs"));
		}

		addEventListener("keydown", onKey);
		return () => removeEventListener("keydown", onKey);
	}, []);
}

/** @returns {Drawn} */
function Unknown() {
	return html`<${Heading} title="Not found" />
		<${Card}><${Empty} title="No view has this address">Begin at <a href=${to("")}>the overview</a>.<//><//>`;
}

document.body.replaceChildren();
guardGestures();
render(html`<${App} />`, document.body);
