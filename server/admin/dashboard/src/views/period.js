// The filters by time of a list of jobs.
import { go, here } from "../address.js";
import { moment, unix } from "../format.js";
import { openDialog } from "../parts/action.js";
import { Field } from "../parts/form.js";
import { html } from "../parts/html.js";

/**
 * What the filters compare, in each state.
 * @param {string | undefined} state
 * @returns {string}
 */
export function timeName(state) {
	if (!state) return "Ended or pushed";
	return { failed: "Failed", completed: "Ended" }[state] ?? "Pushed";
}

/** @param {string} text @returns {boolean} whether a browser reads this time as the node does */
const isInstant = (text) => /^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(text) && !isNaN(unix(text));

/**
 * The value of since or before, as people read it.
 * @param {string} text
 * @returns {string}
 */
export function timeText(text) {
	if (text.trim().toLowerCase() === "reload") return "PHP's last reload";
	if (text.trim().toLowerCase() === "previous-reload") return "PHP's reload before the last";
	if (isInstant(text)) return moment(unix(text));
	if (/^\d{4}[-/]/.test(text)) return /(?:Z|UTC|GMT|:\d\d\s*[+-][\d:]+)$/i.test(text) ? text : `${text} UTC`;
	return /^[\d.]+$/.test(text) ? `${text} s ago` : `${text} ago`;
}

const choices = [
	["", "Any time"],
	["reload", "Since PHP reloaded"],
	["1h", "1 hour"],
	["24h", "24 hours"],
];

/**
 * A reload says nothing of remote workers, so the node refuses it where they run.
 * @param {{filter: Record<string, string>, reloadedAt: string, hasRemote: boolean}} props
 * @returns {Drawn}
 */
export function PeriodChoice({ filter, reloadedAt, hasRemote }) {
	const { since = "", before, state } = filter;
	const reloaded = `This node last reloaded or started on ${moment(unix(reloadedAt))}`;
	const offered = choices.filter(([key]) => key !== "reload" || !hasRemote);
	const open = () => openDialog((close) => html`<${Between} filter=${filter} close=${close} />`);

	return html`<div class="period">
		<div class="choice" role="group" aria-label="${timeName(state)} when">
			${offered.map(([key, name]) => html`<a href=${here({ since: key, before: "" })}
				title=${key === "reload" ? reloaded : undefined} aria-current=${key === since && !before}>${name}</a>`)}
		</div>
		<button class="link" onClick=${open}>Other times…</button>
		${since === "reload" && html`<a href=${here({ since: "previous-reload" })}>Since the reload before</a>`}
	</div>`;
}

/** @param {string | undefined} text @returns {string} the value of a field for a local time */
function localTime(text = "") {
	if (!isInstant(text)) return "";
	const at = new Date(text);
	return new Date(at.getTime() - at.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
}

/** @param {{filter: Record<string, string>, close: () => void}} props @returns {Drawn} */
function Between({ filter, close }) {
	/** @param {SubmitEvent} event @returns {void} */
	function onSubmit(event) {
		event.preventDefault();
		const typed = new FormData(/** @type {HTMLFormElement} */ (event.target));
		/** @param {string} name @returns {string} */
		const instant = (name) => (typed.get(name) ? new Date(String(typed.get(name))).toISOString() : "");

		close();
		go(here({ since: instant("since"), before: instant("before") }));
	}

	const latest = localTime(new Date().toISOString());
	return html`<form onSubmit=${onSubmit}>
		<h2 id="question">${timeName(filter.state)} when?</h2>
		<${Field} label="Since">
			<input type="datetime-local" name="since" max=${latest} defaultValue=${localTime(filter.since)} />
		<//>
		<${Field} label="Before">
			<input type="datetime-local" name="before" max=${latest} defaultValue=${localTime(filter.before)} />
		<//>
		<p>Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}. An empty field sets no limit.</p>
		<div class="actions">
			<button type="button" onClick=${close}>Cancel</button>
			<button class="primary">Show jobs</button>
		</div>
	</form>`;
}
