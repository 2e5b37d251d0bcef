// What can be done with one job.
import { toJob } from "../address.js";
import { pathOf, send, withQuery } from "../api.js";
import { cancelledWith, relativesOfDelete } from "../family.js";
import { isSetAside, stateOf } from "../states.js";
import { Action } from "../parts/action.js";
import { html } from "../parts/html.js";
import { Icon } from "../parts/icon.js";
import { Badge } from "../parts/layout.js";
import { FreeButton, howItStops, isOffer, remoteName } from "../parts/remote.js";
import { beforeRunning, hasProgress, RetryButton, SignalButton, takesSignals } from "./stepactions.js";

/** @type {Record<Api.State, import("../parts/layout.js").Tone>} */
export const stateTones = { ready: "calm", delayed: "calm", reserved: "accent", failed: "bad", completed: "good" };

/**
 * A stopped job is among the completed ones, but has not done its work.
 * @param {{job: Api.FoundJob}} props
 * @returns {Drawn}
 */
export function StateBadge({ job }) {
	const { state, stopping, stopped, worker } = job;
	if (stopping || stopped) return html`<${Badge} tone="warn">${stopped ? "Stopped" : "Stopping"}<//>`;
	if (isOffer(worker)) return html`<${Badge} tone="calm">Starting<//>`;
	return html`<${Badge} tone=${stateTones[/** @type {Api.State} */ (state)]}>${stateOf(job)}<//>`;
}

/**
 * @param {{job: Api.Job, onGone: (successor: string) => void}} props job is completed, with all of its payload
 * @returns {Drawn}
 */
export function RunAgain({ job, onGone }) {
	const { id, queue, stopped } = job;
	const act = async () => {
		onGone(toJob(await send("POST", pathOf("queues", queue, "jobs", id, "rerun"))));
		return { text: "It runs again, as a new job." };
	};

	const effect = stopped
		? "It starts from the beginning, and repeats what it did before it was stopped."
		: "It is completed, and will do all its work a second time. It also counts again for a batch or a chain.";
	const steps = hasProgress(job) ? " All its steps run again, and push their jobs again. It keeps its signals." : "";
	return html`<${Action} verb="Run again" act=${act} ask=${[`Run job ${id} again?`, effect + steps, "Cancel"]} />`;
}

/**
 * The node refuses if the job is no longer as it was shown.
 * @param {Api.FoundJob} job
 * @returns {Promise<{stopping?: boolean}>}
 */
export function deleteJob({ queue, id, state, version }) {
	if (state === "failed") return send("DELETE", pathOf("queues", queue, "failed", id));
	return send("DELETE", withQuery(pathOf("queues", queue, "jobs", id), { version }));
}

/**
 * @param {{job: Api.FoundJob, inRow?: boolean, onGone?: (successor?: string) => void}} props
 * successor is the address of the job that a retry has made
 * @returns {Drawn}
 */
export function JobActions({ job, inRow, onGone }) {
	const { id, queue, state, stopping, awaits, version } = job;
	const waits = awaits?.kind === "signal";
	const remote = state === "reserved" && remoteName(job.worker);
	const cancels = cancelledWith(job) > 0;
	const retry = async (route = "retry") => {
		/** @type {{queue: string, id: string}} */
		const made = await send("POST", pathOf("queues", queue, "failed", id, route));
		onGone?.(toJob(made));
		return { text: "Retried as a new job.", href: onGone ? undefined : toJob(made) };
	};

	const run = async () => {
		await send("POST", pathOf("queues", queue, "jobs", id, "run"), { version, time_out_waits: waits });
		if (waits) return { text: `The wait for “${awaits.name}” has timed out.` };
		if (job.predecessor) return { text: "The job is due, and runs once the job before it has ended." };
		return { text: "The job is ready, and runs when a worker is free." };
	};

	const remove = async () => {
		const answer = await deleteJob(job);
		if (answer.stopping) return { text: `The job was asked to stop.${remote ? ` ${howItStops(remote)}` : ""}` };

		onGone?.();
		return { text: cancels ? "Deleted the job. Its unfinished children are being cancelled." : "Deleted the job." };
	};

	const of = inRow ? `job ${id}` : undefined;
	const style = inRow ? "small" : "primary";
	const verb = state === "reserved" ? "Stop" : "Delete";
	const ofStop = remote ? `It is not tried again. ${howItStops(remote)}` : "It is interrupted, and not tried again.";
	const effect = state === "reserved" ? ofStop : "This cannot be undone.";

	const retryButton = hasProgress(job)
		? html`<${RetryButton} job=${job} style=${style} retry=${retry} />`
		: html`<${Action} verb="Retry" of=${of} style=${style} act=${retry} />`;

	// A row has room for one button. For a job that waits, that is the signal.
	const runs = state === "delayed" && !isSetAside(job) && awaits?.kind !== "children" && !(waits && inRow);

	return html`${state === "failed" && retryButton}
		${waits && html`<${SignalButton} job=${job} label=${inRow ? "Signal…" : "Send a signal…"} style=${style} />`}
		${runs && html`<${Action} verb=${waits ? "Time out the wait" : "Run now"} of=${of}
			style=${waits ? "" : style} act=${run} ask=${awaits ? beforeRunning(awaits) : undefined} />`}
		${!waits && !inRow && takesSignals(job) && html`<${SignalButton} job=${job} label="Send a signal…" />`}
		${remote && !inRow && html`<${FreeButton} job=${job} worker=${remote} />`}
		${state !== "completed" && !stopping && html`
			<${Action} verb=${cancels ? `${verb} and cancel children` : verb} of=${of} style=${inRow ? "plain" : ""}
					act=${remove} ask=${[`${verb} job ${id}?`, `${effect} ${relativesOfDelete(job)}`]}>
				${inRow ? html`<${Icon} name="delete" />` : undefined}
			<//>
		`}`;
}
