import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { to } from "../address.js";
import { session } from "../api.js";
import { compact } from "../format.js";
import { withStorage } from "../storage.js";
import { html } from "./html.js";
import { Icon } from "./icon.js";

export const logo = new URL("icon.svg", import.meta.url).href; // beside the bundle

/** @type {Map<string, keyof Api.Uses>} the views that only some clusters need */
const features = new Map([
	["pages", "pages"],
	["schedules", "schedules"],
	["locks", "locks"],
	["channels", "websockets"],
]);

/**
 * @param {{entry: string, overview?: Api.Overview, away: boolean, onSignOut: () => void}} props
 * @returns {Drawn}
 */
export function Navigation({ entry, overview, away, onSignOut }) {
	const list = useRef(/** @type {Element | null} */ (null));
	useLayoutEffect(() => {
		// On a telephone the entries scroll sideways.
		const current = /** @type {HTMLElement | null | undefined} */ (list.current?.querySelector("[aria-current]"));
		list.current?.scrollTo((current?.offsetLeft ?? 0) - 100, 0);
	}, [entry, !overview]);

	const troubledTasks = overview?.troubled_tasks?.total ?? 0;

	/** @type {[string, string, number?, string?][]} a view, its title, and how many things are wrong there, and how */
	const entries = [
		["", "Overview"],
		["pages", "Pages", overview?.pages.failing, "failed lately"],
		["queues", "Queues"],
		["jobs", "Jobs", overview?.jobs.failed, "failed"],
		["names", "Job classes"],
		["batches", "Batches"],
		["schedules", "Schedules", overview && overview.schedules.failing_total + troubledTasks, "failing"],
		["locks", "Locks"],
		["workers", "Workers"],
		["channels", "Channels"],
		["cluster", "Cluster", overview?.nodes.down.length, "down"],
	];
	const { application } = session;
	const shown = entries.filter(([view, , wrong]) => view === entry || wrong || isUsed(view, overview));
	const who = session.name === "anyone" ? overview?.node.mode : session.name;

	return html`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${to("")}>
			<img src=${logo} alt="" width="24" height="24" />
			<span>${application?.name ?? "pogod"}</span>
		</a>
		<ul ref=${list}>
			${shown.map(([view, title, wrong, how]) => html`<li>
				<a href=${to(view)} aria-current=${view === entry ? "page" : undefined}>
					<${Icon} name=${view || "overview"} />
					${title}
					${!!wrong && html`<span class="wrong">${compact(wrong)}<span class="unseen"> ${how}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${overview && html`<p class="live ${away ? "bad" : "good"}" title="pogod ${overview.node.version}">
					${overview.node.name}
				</p>`}
				<p>${who}${session.role === "read" && " · read only"}</p>
				${application && /^https?:/.test(application.url) && html`
					<p><a href=${application.url}>To the application</a></p>
				`}
			</div>
			${session.session && html`<button class="link" onClick=${onSignOut}>Sign out</button>`}
			<${ThemeButton} />
		</div>
	</nav>`;
}

/**
 * Whether the cluster does what a view is about.
 * @param {string} view
 * @param {Api.Overview} [overview]
 * @returns {boolean}
 */
function isUsed(view, overview) {
	if (view === "batches") return !!session.batches;

	const feature = features.get(view);
	return !feature || !!overview?.uses[feature];
}

const themeKey = "pogod theme";
const darkSystem = matchMedia("(prefers-color-scheme: dark)");

/** @param {string | null} theme null: as the system has it @returns {void} */
function applyTheme(theme) {
	document.documentElement.dataset.theme = theme ?? (darkSystem.matches ? "dark" : "light");
	dispatchEvent(new Event("theme")); // plots cannot use the style sheet
}

const followSystem = () => applyTheme(withStorage((storage) => storage.getItem(themeKey)));
darkSystem.addEventListener("change", followSystem);
followSystem();

/** @returns {Drawn} */
function ThemeButton() {
	const [, redraw] = useState("");
	const other = document.documentElement.dataset.theme === "dark" ? "light" : "dark";

	/** @returns {void} */
	function onClick() {
		const asSystem = (other === "dark") === darkSystem.matches;
		withStorage((storage) => (asSystem ? storage.removeItem(themeKey) : storage.setItem(themeKey, other)));
		applyTheme(other);
		redraw(other);
	}

	return html`<button class="plain" aria-label="Use ${other} colours" title="Use ${other} colours" onClick=${onClick}>
		<${Icon} name="theme" />
	</button>`;
}
