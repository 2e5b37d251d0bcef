// Why a job has failed, at the top of its page.
import { attemptsInFull, endingOf, explained } from "../attempts.js";
import { html } from "../parts/html.js";
import { Card } from "../parts/layout.js";
import { Reason } from "../parts/trace.js";
import { StepName } from "./steps.js";

/** Laravel fails a job with this when its last try has ended in a fatal error or a crash. */
const spentTries = /^Laravel: Illuminate\\Queue\\MaxAttemptsExceededException:/;

/** @param {{job: Api.Job}} props job has failed @returns {Drawn} */
export function Failure({ job }) {
	const attempts = attemptsInFull(job).map(explained);
	const last = attempts.at(-1);
	const isLasts = last?.kept === job.reason;
	const cause = spentTries.test(job.reason) || !isLasts ? attempts.at(isLasts ? -2 : -1) : undefined;
	const step = isLasts && last.failed_step;

	// The attempt that went wrong says more than the rule that has then failed the job.
	const earlier = cause?.reason && html`<p class="muted">Attempt ${cause.attempt} ${endingOf(cause)[0]}:</p>
		<${Reason} text=${cause.reason} line=${cause.own_line} />`;
	const final = html`<${Reason} text=${(isLasts ? last.reason : job.reason) || "No reason was given"}
		open=${!earlier} />`;

	const where = step && html`<span>in the step <${StepName} name=${step} /></span>`;
	return html`<${Card} title="Why it failed" aside=${where}>
		<div class="failure">${earlier} ${earlier && html`<p class="muted">Then the job failed:</p>`} ${final}</div>
	<//>`;
}
