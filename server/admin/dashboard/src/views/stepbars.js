// The steps of a job as bars on a line of time.
import { useState } from "preact/hooks";
import { here } from "../address.js";
import { endingOf, explained } from "../attempts.js";
import { tallyOf } from "../family.js";
import { duration, moment, now, plural, span as roughly, unix } from "../format.js";
import { scaleOf } from "../scale.js";
import { inFolds, isWork, lengthOf, longestFirst, spansOf } from "../spans.js";
import { tryOf } from "../steps.js";
import { Axis, Bar } from "../parts/bar.js";
import { html } from "../parts/html.js";
import { Card } from "../parts/layout.js";
import { StepName } from "./steps.js";

/** @typedef {import("../spans.js").Span} Span */
/** @typedef {import("../scale.js").Scale} Scale */

/** @param {{job: Api.Job}} props @returns {Drawn} */
export function StepBars({ job }) {
	const spans = spansOf(job, now());
	if (spans.length === 0) return null;

	const [work, waits] = [spans.filter(isWork), spans.filter((span) => !isWork(span))];
	const unsure = work.filter((span) => span.unsure);
	const scale = scaleOf(work.filter((span) => !span.unsure), waits, unsure);
	const [longest] = longestFirst(spans);

	return html`<${Card} title="Steps"><div class="bars">
		${work.length > 1 && html`<p class="longest">
			<span class="muted">Longest: </span>
			${longest.name ? html`<${StepName} name=${longest.name} />` : html`<${Label} of=${longest} />`}
			<span>, </span><b>${timeOf(longest)}</b>
		</p>`}
		<${Axis} scale=${scale}><span>${moment(scale.from)}</span> <span>+ ${duration(lengthOf(scale))}</span><//>
		<ol aria-label="Steps">
			${inFolds(spans).map((fold) => html`
				<${fold.length > 1 ? Fold : Row} key=${fold[0].key} spans=${fold} span=${fold[0]} scale=${scale} />
			`)}
		</ol>
		<p class="muted key-to-bars">
			${scale.shortened.length > 0 && "Where the line is dotted, time is drawn shorter. "}
			${unsure.length > 0 && "A time with “up to” includes the wait for a worker."}
		</p>
	</div><//>`;
}

/** @param {{span: Span, scale: Scale}} props @returns {Drawn} */
function Row({ span, scale }) {
	const style = [toneOf(span), !isWork(span) && "idle", span.open && "open"].filter(Boolean).join(" ");

	return html`<li class="span">
		<span class="what"><${Label} of=${span} /></span>
		<${Bar} scale=${scale} of=${span} style=${style} />
		<span class="took">${timeOf(span)}</span>
	</li>`;
}

/** @param {{spans: Span[], scale: Scale}} props @returns {Drawn} */
function Fold({ spans, scale }) {
	const [open, setOpen] = useState(false);
	const all = { from: spans[0].from, to: Math.max(...spans.map(({ to }) => to)) };

	return html`<li class="span">
			<span class="what">
				<button class="link" aria-expanded=${open} onClick=${() => setOpen(!open)}>
					${open ? "Fold" : "Unfold"} ${plural(spans.length, "step")}
				</button>
			</span>
			<${Bar} scale=${scale} of=${all} style="calm many" />
			<span class="took muted">${duration(lengthOf(all))} in all</span>
		</li>
		${open && spans.map((span) => html`<${Row} key=${span.key} span=${span} scale=${scale} />`)}`;
}

/** @param {Span} span @returns {import("../parts/layout.js").Tone} */
function toneOf(span) {
	if (span.failed) return "bad";
	if (span.open) return "accent";
	if (span.step?.timed_out) return "warn";
	return isWork(span) ? "good" : "calm";
}

/** @param {Span} span @returns {string} */
function timeOf(span) {
	const { kind, open, unsure, step, from } = span;
	if (kind === "signal" && !step?.started_at) return "no wait";
	if (!open) return `${unsure ? "up to " : ""}${duration(unsure ? lengthOf(span) || 0.001 : lengthOf(span))}`;

	const isTimed = (kind === "sleep" || kind === "backoff") && step?.until;
	return `${roughly(lengthOf(span))} ${isTimed ? `of ${duration(unix(isTimed) - from)}` : "so far"}`;
}

/** @param {{of: Span}} props @returns {Drawn} */
function Label({ of: { kind, name, step, attempt } }) {
	const named = html`<${StepName} name=${name} />`;
	/** @param {Drawn} text @returns {Drawn} */
	const noted = (text) => html`${named} <span class="muted">${text}</span>`;

	if (kind === "running") return html`<b>Running now</b>`;
	if (attempt) {
		const [ended] = endingOf(explained(attempt));
		if (name) return noted(`threw in attempt ${attempt.attempt}`);
		return html`<b>Attempt ${attempt.attempt}</b> <span class="muted">${ended}</span>`;
	}

	if (step?.children) {
		const list = here({ step: name, state: "", from: "" });
		return noted(html`<a href=${list}>children: ${tallyOf(step.children)}</a>`);
	}
	if (kind === "signal") return noted(step?.timed_out ? "signal, timed out" : "signal");
	if (kind !== "step") return noted(kind === "sleep" ? "sleep" : "back-off");

	const tried = step && tryOf(step);
	return tried ? noted(`try ${tried.number} failed`) : named;
}
