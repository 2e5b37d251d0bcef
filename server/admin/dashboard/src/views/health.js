// Is anything wrong, and what do I do? The node is the judge: this card draws its list, whatever the kinds are.
import { useState } from "preact/hooks";
import { moment, plural, relative, sentence, span } from "../format.js";
import { outage } from "../poll.js";
import { html } from "../parts/html.js";
import { Icon } from "../parts/icon.js";

const mostAtFirst = 4;

/** @type {Record<string, string>} */
const tones = { problem: "bad", warning: "warn", hint: "calm" };

/** @param {{overview: Api.Overview}} props @returns {Drawn} */
export function Health({ overview }) {
	const [all, setAll] = useState(false);

	const found = overview.problems;
	const wrong = found.filter(({ level }) => level !== "hint");
	const atFirst = Math.min(Math.max(wrong.length, 2), mostAtFirst);
	const [verdict, tone] = verdictOn(wrong);
	const nodes = plural(overview.nodes.total, "node");
	const queues = plural(overview.queues.total, "queue");

	return html`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${tone}><${Icon} name=${tone} />${verdict}</h2>
			<div class="aside">${nodes} · ${queues} · ${workersOf(overview)} · ${lastBackup(overview.backup)}</div>
		</header>
		${found.length > 0 && html`<ul>${(all ? found : found.slice(0, atFirst)).map(item)}</ul>`}
		${found.length > atFirst && html`<footer>
			<button class="link" onClick=${() => setAll(!all)}>
				${all ? "Show fewer" : more(wrong.length - atFirst, found.length - Math.max(wrong.length, atFirst))}
			</button>
		</footer>`}
	</section>`;
}

/** @param {Api.HealthProblem[]} wrong @returns {[string, string]} the verdict and its tone */
function verdictOn(wrong) {
	const away = outage();
	if (away) return [`Unknown since ${moment(away.since)}`, "warn"];
	if (wrong.length === 0) return ["All is well", "good"];
	return [`${plural(wrong.length, "thing needs", "things need")} attention`, tones[wrong[0].level]];
}

/** @param {Api.HealthProblem} problem @returns {Drawn} */
function item({ level, since, text, detail, advice, view }) {
	const rest = [detail, advice, level === "hint" ? "" : `it began ${relative(since)}`].filter(Boolean).map(sentence);
	return html`<li class=${tones[level]}>
		<p>${view ? html`<a href=${`#/${view}`}>${sentence(text)}</a>` : html`<b>${sentence(text)}</b>`}${" "}
			<span class="muted">${rest.join(" ")}</span></p>
	</li>`;
}

/** @param {Api.Overview["backup"]} backup @returns {string} */
function lastBackup(backup) {
	// The words stay on one line when the header wraps.
	return (backup ? `last backup ${span(backup.age_seconds)} ago` : "no backup yet").replaceAll(" ", "\u00a0");
}

/** @param {Api.Overview} overview @returns {string} */
function workersOf(overview) {
	const own = plural(overview.processes.total, "worker process", "worker processes");
	if (overview.remote_workers.total === 0) return own;

	const remote = plural(overview.remote_workers.total, "remote worker");
	return overview.processes.total > 0 ? `${own} · ${remote}` : remote;
}

/**
 * Counts hints apart, because the verdict does not count them.
 * @param {number} things that need attention
 * @param {number} hints
 * @returns {string}
 */
function more(things, hints) {
	const parts = [things > 0 && `${things} more`, hints > 0 && plural(hints, "hint")];
	return `Show ${parts.filter(Boolean).join(", and ")}`;
}
