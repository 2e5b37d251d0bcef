// How far a job has come.
import { amount, percent } from "../format.js";
import { often, usePoll } from "../poll.js";
import { html } from "./html.js";

/** @typedef {(job: {id: string}) => Api.Progress | undefined} ProgressOf */

/**
 * Keeps the progress of the 100 oldest running jobs current, with one request for all rows of a view.
 * @param {boolean} wanted
 * @returns {ProgressOf}
 */
export function useProgress(wanted) {
	/** @type {import("../poll.js").Polled<Api.FoundJobs>} */
	const { data } = usePoll(wanted ? "jobs?state=reserved&limit=100" : "", often);
	return ({ id }) => data?.jobs.find((job) => job.id === id)?.progress;
}

/** @param {{of?: Api.Progress, running: boolean}} props @returns {Drawn} */
export function Progress({ of, running }) {
	if (!of) return null;

	const { done, total, message } = of;
	const said = message && html` · <bdi>${message}</bdi>`;
	if (total === undefined) {
		// The key keeps Preact from reusing a bar that has had a value.
		return html`<div class="progress">
			${running && html`<progress key="open" aria-label="Progress"></progress>`}
			<p><b>${amount(done)}</b> done${said}</p>
		</div>`;
	}

	const share = done >= total ? 1 : done / total;
	return html`<div class="progress ${running ? "" : "resting"}">
		<progress aria-label="Progress" value=${String(share)}></progress>
		<p><b>${percent(share)}</b> · ${amount(done)} of ${amount(total)}${said}</p>
	</div>`;
}
