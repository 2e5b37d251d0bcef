import { to } from "../address.js";
import { plural } from "../format.js";
import { html } from "./html.js";

const most = 12;

/** @param {{queues: string[]}} props that a worker takes @returns {Drawn} */
export function QueueTags({ queues }) {
	return html`${queues.slice(0, most).map((name) => html`<a class="tag" href=${to("queue", { name })}>${name}</a>`)}
		${queues.length > most && html`<span class="muted">and ${plural(queues.length - most, "more queue")}</span>`}`;
}
