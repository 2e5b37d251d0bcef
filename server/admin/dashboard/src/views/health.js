// Is anything wrong, and what do I do?
import { useState } from "preact/hooks";
import { to } from "../address.js";
import { plural, sentence } from "../format.js";
import { seldom, usePoll } from "../poll.js";
import { html } from "../parts/html.js";
import { Icon } from "../parts/icon.js";
import { causeOf } from "../parts/waits.js";
import { lastBackup, ofBackup } from "./backup.js";
import { ofOutboxes } from "./outboxes.js";
import { ofPages } from "./pages.js";
import { ofScheduledTasks } from "./scheduledtasks.js";

/** @typedef {{tone: "bad" | "warn" | "calm", text: string, advice?: string, href?: string}} Finding */

const mostAtFirst = 4;

/** @param {{overview: Api.Overview}} props @returns {Drawn} */
export function Health({ overview }) {
	/** @type {import("../poll.js").Polled<Api.Findings>} */
	const doctor = usePoll("doctor", seldom);
	/** @type {import("../poll.js").Polled<Api.NoticeList>} */
	const notices = usePoll("notices", seldom);
	const [all, setAll] = useState(false);

	const found = findings(overview, notices.data?.open ?? [], doctor.data?.findings ?? []);
	const wrong = found.filter(({ tone }) => tone !== "calm");
	const atFirst = Math.min(Math.max(wrong.length, 2), mostAtFirst);
	const tone = wrong[0]?.tone ?? "good";

	const verdict = wrong.length ? `${plural(wrong.length, "thing needs", "things need")} attention` : "All is well";
	const nodes = plural(overview.nodes.total, "node");
	const queues = plural(overview.queues.total, "queue");

	const items = (all ? found : found.slice(0, atFirst)).map(({ tone, text, advice, href }) => html`<li class=${tone}>
		<p>${href ? html`<a href=${href}>${text}</a>` : html`<b>${text}</b>`} <span class="muted">${advice}</span></p>
	</li>`);

	return html`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${tone}><${Icon} name=${tone} />${verdict}</h2>
			<div class="aside">${nodes} · ${queues} · ${workersOf(overview)} · ${lastBackup(overview.backup)}</div>
		</header>
		${found.length > 0 && html`<ul>${items}</ul>`}
		${found.length > atFirst && html`<footer>
			<button class="link" onClick=${() => setAll(!all)}>
				${all ? "Show fewer" : more(wrong.length - atFirst, found.length - Math.max(wrong.length, atFirst))}
			</button>
		</footer>`}
	</section>`;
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

/**
 * @param {Api.Overview} overview
 * @param {Api.NoticeList["open"]} notices
 * @param {Api.Findings["findings"]} checks
 * @returns {Finding[]} the worst first
 */
function findings(overview, notices, checks) {
	const all = [
		...ofCluster(overview),
		...ofBackup(overview.backup),
		...ofOutboxes(overview.outboxes),
		...ofScheduledTasks(overview.troubled_tasks),
		...ofWork(overview, notices),
		...ofDoctor(overview.notes, checks),
	];
	const order = ["bad", "warn", "calm"];
	return [...ofPages(overview.pages), ...all].sort((a, b) => order.indexOf(a.tone) - order.indexOf(b.tone));
}

/** @param {Api.Overview} overview @returns {Generator<Finding>} */
function* ofCluster({ nodes, ready, reason }) {
	const href = to("cluster");
	if (!nodes.leader) {
		yield {
			tone: "bad",
			href,
			text: "The cluster has no leader.",
			advice: "Nothing can change until most of its voting nodes are up.",
		};
	} else if (!ready) {
		yield { tone: "bad", href, text: "This node is not ready.", advice: sentence(reason) };
	}

	const advice = nodes.leader ? "The others go on without it. Start it again, or replace it." : "Start it again.";
	for (const name of nodes.down) yield { tone: "bad", href, text: `Node ${name} is down.`, advice };

	for (const name of nodes.silent) {
		yield { tone: "warn", href, text: `Node ${name} does not answer.`, advice: "It may hang, or be overloaded." };
	}
}

/**
 * @param {Api.Overview} overview
 * @param {Api.NoticeList["open"]} notices
 * @returns {Generator<Finding>}
 */
function* ofWork({ unserved, schedules, queues, jobs }, notices) {
	for (const name of unserved) {
		yield {
			tone: "warn",
			href: to("queue", { name }),
			text: `No worker takes the jobs of ${name}.`,
			advice: "Add the queue to a [[worker]] and reload the configuration, or start a remote worker for it.",
		};
	}

	for (const name of schedules.failing) {
		yield {
			tone: "warn",
			href: to("schedule", { name }),
			text: `The schedule ${name} is failing.`,
			advice: "Its runs show why.",
		};
	}

	for (const name of schedules.paused_names) {
		yield {
			tone: "warn",
			href: to("schedule", { name }),
			text: `The schedule ${name} is paused.`,
			advice: "It starts no run until you resume it.",
		};
	}

	// A notice without a subject stands for many.
	for (const { kind, subject, text } of notices) {
		const said = { tone: /** @type {const} */ ("warn"), text: sentence(text) };
		if (kind === "wait" && !unserved.includes(subject)) {
			const limit = queues.limited.find(({ queue }) => queue === subject);
			yield {
				...said,
				href: to(subject ? "queue" : "queues", { name: subject }),
				advice: limit
					? `Its jobs wait for ${causeOf(limit.waits_for)}, so more processes would not help.`
					: "Give it more processes or remote workers, or look for slow jobs.",
			};
		} else if (kind === "failures") {
			yield {
				...said,
				href: to("jobs", { state: "failed", queue: subject }),
				advice: jobs.failed ? "Mend the cause, then retry them." : "None of them is left.",
			};
		} else if (kind === "remote_job_silent") {
			yield { ...said, href: to("workers"), advice: "Otherwise its job waits for its time-out." };
		} else if (kind === "worker_failing") {
			yield { ...said, tone: "bad", href: to("workers"), advice: "It is started again after each crash." };
		} else if (kind === "schedule_missed") {
			const href = to(subject ? "schedule" : "schedules", { name: subject });
			const canFill = subject ? schedules.missed.includes(subject) : schedules.missed.length > 0;
			const advice = canFill ? "Back-fill it, if that work is still needed." : "It goes on with its next run.";
			yield { ...said, href, advice };
		}
	}

	if (jobs.failed > 0) {
		const text = `${plural(jobs.failed, "job has", "jobs have")} failed.`;
		yield {
			tone: "warn",
			href: to("jobs", { state: "failed" }),
			text,
			advice: "Look at the reasons, then retry or delete.",
		};
	}

	if (queues.paused_total === 1) {
		const [name] = queues.paused;
		yield {
			tone: "calm",
			href: to("queue", { name }),
			text: `The queue ${name} is paused.`,
			advice: "Its jobs wait until you resume it.",
		};
	} else if (queues.paused_total > 1) {
		const advice = queues.paused.join(", ") + (queues.paused_total > queues.paused.length ? ", …" : ".");
		yield { tone: "calm", href: to("queues"), text: `${plural(queues.paused_total, "queue")} are paused:`, advice };
	}
}

/** What doctor and the notes say for a terminal, and the findings above with a link. */
const saidAbove = /^(?:member .* cannot be reached|process \d+ is not ready|no worker |\w+ outbox(?:es)? ha)/;

/** @param {string[]} notes @param {Api.Findings["findings"]} checks @returns {Generator<Finding>} */
export function* ofDoctor(notes, checks) {
	// Doctor repeats the notes. Those of the overview are fresher, and may have other figures.
	const own = checks.filter((check) => check.advice !== "do what the line says");
	for (const { check, level, text, advice } of own) {
		if (level === "ok" || /^queues?\b/.test(check) || check === "failed pages" || saidAbove.test(text)) continue;

		if (check === "node") {
			const href = text.startsWith("daemon ") ? to("workers") : undefined;
			yield { tone: level === "problem" ? "bad" : "warn", href, text: sentence(text), advice: sentence(advice) };
		} else {
			// A warning about the machine is advice: it lasts, and must not hide what has just gone wrong.
			const about = `${check[0].toUpperCase()}${check.slice(1)}:`;
			yield { tone: level === "problem" ? "bad" : "calm", text: about, advice: `${text}. ${sentence(advice)}` };
		}
	}

	for (const note of notes.filter((text) => !saidAbove.test(text))) {
		const [, text = note, advice = ""] = /^(.{12,}?)[:.] (.*)$/s.exec(note) ?? [];
		if (!own.some((check) => check.text.startsWith(text) && check.text !== note)) {
			yield { tone: "warn", text: sentence(text), advice: sentence(advice) };
		}
	}
}
