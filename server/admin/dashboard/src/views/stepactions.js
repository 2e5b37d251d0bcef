// What can be done with a job that has steps: send it a signal, and choose where its retry begins.
import { pathOf, Problem, send } from "../api.js";
import { childrenOfRetry, retriedWith } from "../family.js";
import { finished, namesOf, tryOf } from "../steps.js";
import { Field, FormButton } from "../parts/form.js";
import { html } from "../parts/html.js";

/**
 * Any job that will still run may come to a wait. A node that counts no steps knows no signals.
 * Beside a wait for children, the button would seem to end that wait.
 * @param {Api.FoundJob} job
 * @returns {boolean}
 */
export function takesSignals({ state, stopping, awaits, step_count: steps }) {
	return steps !== undefined && state !== "completed" && !stopping && awaits?.kind !== "children";
}

/**
 * @param {{job: Api.FoundJob, label: string, style?: string}} props
 * @returns {Drawn}
 */
export function SignalButton({ job: { id, queue, awaits, version }, label, style }) {
	const awaited = awaits?.kind === "signal" ? awaits.name : "";

	/** @param {Record<string, string>} values @returns {Promise<string>} */
	async function act({ name: typed, value }) {
		// A form drops line breaks and outer spaces, which the awaited name may have.
		const name = typed === awaited.replace(/[\r\n]/g, "").trim() ? awaited : typed;
		const body = signalBody({ job: id, version, name }, value);
		/** @type {{woken: boolean, duplicate: boolean}} */
		const answer = await send("POST", pathOf("queues", queue, "signals"), body);

		if (answer.duplicate) return `The job has the signal “${name}” already, and keeps its first value.`;
		if (answer.woken) return `The signal “${name}” has woken the job.`;
		return `The job does not wait for “${name}” now. It keeps the signal until it does.`;
	}

	return html`<${FormButton} label=${label} of="to job ${id}" style=${style} title="Signal job ${id}"
			verb="Send" act=${act}>
		<${Field} label="Name">
			<input name="name" required defaultValue=${awaited} autocomplete="off" autocapitalize="off" />
		<//>
		<${Field} label="Value as JSON (optional)">
			<textarea name="value" rows="3" placeholder="true" spellcheck=${false} autocapitalize="off"></textarea>
		<//>
		<p class="muted">The first signal of a name counts. It cannot be taken back.</p>
	<//>`;
}

/**
 * The value goes as it was typed, because JavaScript would round a large number.
 * @param {{job: string, version: string, name: string}} signal
 * @param {string} value
 * @returns {string}
 */
function signalBody(signal, value) {
	const json = value || "true";
	try {
		JSON.parse(json);
	} catch {
		throw new Problem(400, 'The value is not JSON. Write it like 42, "a text" or {"by": "post"}.');
	}
	return `${JSON.stringify(signal).slice(0, -1)},"value":${json}}`;
}

/**
 * Whether a retry from the start would differ from a plain one. A job in a list has only the number of its steps.
 * @param {Pick<Api.Job, "step_count" | "steps">} job
 * @returns {boolean}
 */
export function hasProgress({ steps, step_count: all = 0 }) {
	return steps ? finished(steps).length > 0 || steps.some((step) => step.children) : all > 0;
}

/**
 * @param {object} props
 * @param {Api.FoundJob & Pick<Api.Job, "steps">} props.job
 * @param {(route: string) => Promise<import("../parts/action.js").Message>} props.retry
 * @param {string} props.style
 * @returns {Drawn}
 */
export function RetryButton({ job, retry, style }) {
	const { id, steps } = job;
	const names = namesOf(finished(steps ?? []));
	const done = names ? html`<bdi>${names}</bdi>` : "all that it has finished";
	const label = retriedWith(job) ? "Retry with failed children…" : "Retry…";
	const pushed = steps?.some((step) => step.children) ? "All children and other jobs" : "Jobs";

	return html`<${FormButton} label=${label} of="job ${id}" style=${style} title="Retry job ${id}?" verb="Retry"
			act=${(/** @type {Record<string, string>} */ values) => retry(values.route)}>
		<div class="options" role="radiogroup" aria-label="Where it begins">
			<label class="option">
				<input type="radio" name="route" value="retry" defaultChecked />
				<b>From the failed step</b>
				<span class="muted">
					It skips ${done}. The step that failed runs again, and then the rest. ${childrenOfRetry(job)}
				</span>
			</label>
			<label class="option">
				<input type="radio" name="route" value="restart" />
				<b>From the start</b>
				<span class="muted">
					It repeats ${done}. ${pushed} that a step has pushed are pushed again. Only signals are kept.
				</span>
			</label>
		</div>
	<//>`;
}

/**
 * The question before a sleep or a wait is ended.
 * @param {Api.Awaited} awaits
 * @returns {[string, string, string]}
 */
export function beforeRunning({ kind, name }) {
	const failed = tryOf({ kind, name });
	if (failed) return ["End the back-off now?", `The step “${failed.step}” gets its next try.`, "Cancel"];
	if (kind === "sleep") return ["End the sleep now?", `The sleep “${name}” ends, and the job goes on.`, "Cancel"];

	const effect = `The wait for “${name}” times out. The job goes on without that signal, and refuses it if it comes.`;
	return ["Time out the wait now?", effect, "Cancel"];
}
