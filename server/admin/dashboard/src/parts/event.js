// What the entries of a job's time line are made of.
import { to, toJob } from "../address.js";
import { moment, unix } from "../format.js";
import { html } from "./html.js";
import { Name, When } from "./layout.js";

/**
 * @param {{title: Drawn, at?: string | null, tone?: string, children?: Drawn}} props
 * @returns {Drawn}
 */
export function Event({ title, at, tone = "calm", children }) {
	return html`<li class="event-${tone}">
		<header>
			<h3>${title}</h3>
			${at && html`<span class="muted">${moment(unix(at))} · <${When} at=${at} /></span>`}
		</header>
		${children}
	</li>`;
}

/** @param {{origin: Api.Origin | null}} props @returns {Drawn} */
export function Origin({ origin }) {
	if (!origin) return null;

	const { kind, name } = origin;
	if (kind === "job") {
		return html`by the job <a href=${toJob(origin)}>${name ? html`<${Name} name=${name} />` : origin.id}</a>`;
	}
	if (kind === "schedule") return html`by the schedule <a href=${to("schedule", { name })}>${name}</a>`;
	if (kind === "api" && !name) return "through the API";
	return html`${kind === "api" ? "through the API, by" : `by the ${kind}`} <code>${name}</code>`;
}
