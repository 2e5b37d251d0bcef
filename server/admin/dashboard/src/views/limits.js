// What holds a queue back: its limits, their override, and a pause or hold that ends by itself.
import { pathOf, send } from "../api.js";
import { count, moment, span, unix } from "../format.js";
import { Action } from "../parts/action.js";
import { Field, FormButton, HowLong } from "../parts/form.js";
import { html } from "../parts/html.js";
import { Badge, Card, Facts, When } from "../parts/layout.js";
import { labelOf } from "../parts/waits.js";

/** @type {(keyof Api.Limits)[]} */
const keys = ["concurrency", "rate", "group_concurrency", "group_rate"];

/** @param {keyof Api.Limits} key @returns {boolean} */
const isRate = (key) => key.endsWith("rate");

/** @param {Api.Limits} limits @param {keyof Api.Limits} key @returns {string} */
function inWords(limits, key) {
	const limit = limits[key];
	if (!limit) return "no limit";
	if (typeof limit === "string") return limit;
	return `${count(limit)} at a time${key === "group_concurrency" && limit === 1 ? ", in order" : ""}`;
}

/**
 * Draws nothing for a queue without limits.
 * @param {{queue: Api.Queue}} props
 * @returns {Drawn}
 */
export function Limits({ queue }) {
	const { limits, configured_limits: configured, override_until: until } = queue;
	const set = keys.filter((key) => limits[key] || configured[key]);
	if (set.length === 0 && !until) return null;

	const rows = set.map((key) => [labelOf(key), html`<div class="limit">
		<b>${inWords(limits, key)}</b>
		${limits[key] !== configured[key] && html`<span class="muted">in place of ${inWords(configured, key)}</span>`}
		${queue.waits_for === key && html`<${Badge} tone="accent">Reached<//>`}
	</div>`]);

	const end = async () => {
		await send("DELETE", pathOf("queues", queue.queue, "limits"));
		return { text: `The configured limits of ${queue.queue} apply again.` };
	};

	return html`<${Card} title="Limits" aside="for the whole cluster">
		<${Facts} rows=${rows} />
		${until && html`<footer>
			<span>The override ends <${When} at=${until} /></span>
			<${Action} verb="End override" act=${end} style="small" />
		</footer>`}
	<//>`;
}

/** @param {{queue: Api.Queue}} props @returns {Drawn} */
export function OverrideButton({ queue: { queue, limits, configured_limits: configured } }) {
	/** @param {Record<string, string>} values @returns {Promise<string>} */
	const act = async (values) => {
		const given = keys.filter((key) => values[key] !== "").map((key) => {
			return [key, isRate(key) ? values[key].replace(/^0$/, "") : Number(values[key])];
		});
		const seconds = Number(values.for);
		await send("POST", pathOf("queues", queue, "limits"), { for: seconds, ...Object.fromEntries(given) });
		return `The limits of ${queue} are changed for ${span(seconds)}.`;
	};

	// An override replaces the one before, so the form begins with that.
	const fields = keys.map((key) => html`<${Field} label=${labelOf(key)}>
		<input name=${key} autocomplete="off" placeholder=${configured[key] || "no limit"}
			...${isRate(key) ? {} : { type: "number", min: 0 }}
			defaultValue=${limits[key] === configured[key] ? "" : String(limits[key] || 0)} />
	<//>`);

	return html`<${FormButton} label="Limit…" of=${queue} title="Override the limits of ${queue}" verb="Override"
			act=${act}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${fields}</div>
		<${HowLong} />
	<//>`;
}

/** @param {{queue: Api.Queue}} props @returns {Drawn} */
export function PauseForButton({ queue: { queue, paused, paused_until: until } }) {
	/** @param {Record<string, string>} values @returns {Promise<string>} */
	const act = async (values) => {
		await send("POST", pathOf("queues", queue, "pause"), { for: Number(values.for) });
		return `Paused ${queue} for ${span(Number(values.for))}.`;
	};

	const end = until ? `until ${moment(unix(until))}` : "without an end";
	const [title, effect, verb] = paused
		? [`Replace the pause of ${queue}?`, `It is paused ${end}. After this time, it would resume.`, "Replace"]
		: [`Pause ${queue} for a time`, "What runs now will finish. The queue resumes by itself.", "Pause"];

	return html`<${FormButton} label="Pause for…" of=${queue} title=${title} verb=${verb} act=${act}>
		<p>${effect}</p>
		<${HowLong} />
	<//>`;
}

/**
 * When a queue that stands still goes on by itself.
 * @param {{queue: Api.Queue}} props
 * @returns {Drawn}
 */
export function Resumes({ queue: { paused, paused_until: pause, held_until: hold } }) {
	if (paused && !pause) return null;

	const at = pause && hold && Date.parse(hold) > Date.parse(pause) ? hold : (pause ?? hold);
	return at && html`<span class="muted">resumes <${When} at=${at} /></span>`;
}
