// The steps, sleeps and signals on a job's time line.
import { useMemo, useState } from "preact/hooks";
import { here, toJob } from "../address.js";
import { tallyOf } from "../family.js";
import { bytes, count, duration, moment, plural, unix } from "../format.js";
import { inOneLine, isEncrypted, isSecret, parseJSON } from "../payload.js";
import { timeOf, tryOf, waitsForever } from "../steps.js";
import { Event, Origin } from "../parts/event.js";
import { html } from "../parts/html.js";
import { When } from "../parts/layout.js";
import { Tree } from "../parts/tree.js";

/** A long run of steps shows so many at each of its ends. */
const atEachEnd = 5;

/** In characters. A longer result is folded, and one that is much longer is not read until it is unfolded. */
const shortResult = 100;
const longResult = 4096;

/** @param {{name: string}} props @returns {Drawn} */
export function StepName({ name }) {
	return html`<bdi class="step-name">${name}</bdi>`;
}

/** @param {{awaits: Api.Awaited}} props @returns {Drawn} */
export function Awaits({ awaits: { kind, name } }) {
	const failed = tryOf({ kind, name });
	if (failed) return html`Waits for try ${failed.number + 1} of <${StepName} name=${failed.step} />`;
	if (kind === "children") return html`Waits for the children of <${StepName} name=${name} />`;
	return html`${kind === "sleep" ? "Sleeps at" : "Waits for the signal"} <${StepName} name=${name} />`;
}

/** @param {{job: Api.FoundJob}} props job sleeps or waits @returns {Drawn} */
export function Until({ job }) {
	if (!job.due_at || waitsForever(job)) return "without a time-out";
	return html`until ${moment(unix(job.due_at))} (<${When} at=${job.due_at} />)`;
}

/** @param {{name: string, counts: Api.Family}} props name is that of their step @returns {Drawn} */
export function ChildrenLink({ name, counts }) {
	return html`<p><a href=${here({ step: name, state: "", from: "" })}>${tallyOf(counts)}</a></p>`;
}

/**
 * Steps that follow each other.
 * @param {{steps: Api.Step[]}} props
 * @returns {Drawn}
 */
export function Steps({ steps }) {
	const [open, setOpen] = useState(false);
	/** @param {Api.Step[]} some @returns {Drawn} */
	const draw = (some) => some.map((step) => html`<${Step} key="${step.kind} ${step.name}" step=${step} />`);

	// The button stays in its place, so the keyboard does not lose it.
	const folds = steps.length > 3 * atEachEnd;
	const rest = steps.slice(atEachEnd);
	return html`${draw(steps.slice(0, atEachEnd))}
		${folds && html`<li class="fold">
			<button class="link" aria-expanded=${open} onClick=${() => setOpen(!open)}>
				${open ? "Hide" : "Show"} ${plural(rest.length - atEachEnd, "more step")}
			</button>
		</li>`}
		${draw(folds && !open ? rest.slice(-atEachEnd) : rest)}`;
}

/** @param {{step: Api.Step}} props @returns {Drawn} */
function Step({ step }) {
	const [what, tone] = wordsOf(step);
	const failed = tryOf(step);
	const title = html`<span class="muted">${what}</span> <${StepName} name=${failed?.step ?? step.name} />`;
	const Outcome = failed ? Thrown : StepResult;

	return html`<${Event} title=${title} at=${timeOf(step)} tone="${tone} step">
		<p class="muted">${courseOf(step)}${step.sent_by && html`, sent <${Origin} origin=${step.sent_by} />`}</p>
		${step.result && step.result !== "null" && html`<${Outcome} step=${step} text=${step.result} />`}
		${step.children && html`<${ChildrenLink} name=${step.name} counts=${step.children} />`}
		${step.pushed_count > 0 && html`<${Pushed} step=${step} />`}
	<//>`;
}

/** @param {Api.Step} step @returns {[string, import("../parts/layout.js").Tone]} */
function wordsOf({ kind, name, children, ended_at: ended, timed_out: timedOut }) {
	const failed = tryOf({ kind, name });
	if (failed) return kind === "step" ? [`Failed try ${failed.number} of`, "bad"] : ["Back-off of", "calm"];
	if (children?.failed || children?.cancelled) return ["Children of", "bad"];
	if (children) return ["Children of", children.open ? "accent" : "good"];
	if (kind === "step") return ["Step", "good"];
	if (kind === "sleep") return ["Sleep", ended ? "calm" : "warn"];
	return ended && !timedOut ? ["Signal", "accent"] : ["No signal", "warn"];
}

/**
 * How a sleep or a wait went.
 * @param {Api.Step} step
 * @returns {string}
 */
function courseOf({ kind, started_at: started, ended_at: ended, until, timed_out: timedOut }) {
	if (kind === "step" || (kind === "children" && !ended)) return "";
	if (!started) return "came before any wait for it";
	if (!ended) return "was cut off, because the job expired";

	const lasted = duration(unix(ended) - unix(started));
	if (kind === "children") return `${timedOut ? "timed out" : "ended"} after ${lasted}`;

	const early = !until || unix(ended) < unix(until) ? ", ended early by hand" : "";
	if (kind === "sleep") return `slept for ${lasted}${early}`;
	return timedOut ? `timed out after ${lasted}${early}` : `came after a wait of ${lasted}`;
}

/** @param {{text: string}} props text is the error of a failed try, in JSON @returns {Drawn} */
function Thrown({ text }) {
	if (isEncrypted(text)) return html`<p class="result muted">Error encrypted</p>`;
	return html`<p class="why">${text.startsWith('"') ? JSON.parse(text) : text}</p>`;
}

/** @param {{step: Api.Awaited, text: string}} props text is JSON @returns {Drawn} */
export function StepResult({ step: { kind, name }, text }) {
	const [open, setOpen] = useState(false);
	const label = kind === "signal" ? "Value" : "Result";
	const discreet = text.length > longResult || isSecret(name);
	const value = useMemo(() => (discreet && !open ? undefined : parseJSON(text)), [text, discreet && !open]);
	const gist = useMemo(
		() => (discreet || !value?.members ? bytes(new Blob([text]).size) : inOneLine(value) || "empty"),
		[text, discreet],
	);

	if (isEncrypted(text)) return html`<p class="result muted">${label} encrypted</p>`;
	if (value && !discreet && !value.members && text.length <= shortResult) {
		return html`<p class="result">
			<span class="muted">${label} </span><span class="tree"><${Tree} value=${value} /></span>
		</p>`;
	}

	const onToggle = (/** @type {{currentTarget: HTMLDetailsElement}} */ e) => setOpen(e.currentTarget.open);
	return html`<details class="result" onToggle=${onToggle}>
		<summary>${label} <bdi>${gist}</bdi></summary>
		${open && html`<div class="tree" tabindex="0" role="group" aria-label="${label} of ${name}">
			<${Tree} value=${value} />
		</div>`}
	</details>`;
}

/** @param {{step: Api.Step}} props @returns {Drawn} */
function Pushed({ step: { pushed, pushed_count: all } }) {
	return html`<p class="pushed muted">
		<span>Pushed </span>
		${pushed.map((job) => html`<a class="tag" href=${toJob(job)}>
			<bdi>${job.queue}</bdi> <span class="muted">${job.id}</span>
			${job.duplicate && html`<span> had the key, so no job was pushed</span>`}
		</a>`)}
		${all > pushed.length && html`<span> and ${count(all - pushed.length)} more</span>`}
	</p>`;
}
