// A time as a bar on a line. Its figure always stands beside it, so a screen reader skips the bar.
import { html } from "./html.js";

/** @param {{left: number, width: number}} place in shares @returns {Record<string, string>} */
const styleOf = ({ left, width }) => ({ "--left": `${left * 100}%`, "--width": `${width * 100}%` });

/**
 * @param {{scale: import("../scale.js").Scale, of: import("../spans.js").Interval, style: string}} props
 * style has a tone, and may have "idle" and "open"
 * @returns {Drawn}
 */
export function Bar({ scale, of, style }) {
	const place = scale.place(of);
	return html`<span class="track" aria-hidden="true">
		<span class="bar ${style} ${place.shortened ? "shortened" : ""}" style=${styleOf(place)}></span>
	</span>`;
}

/**
 * The line above some bars. It is dotted where time is drawn shorter.
 * @param {{scale: import("../scale.js").Scale, children: Drawn}} props children stand at its two ends
 * @returns {Drawn}
 */
export function Axis({ scale, children }) {
	return html`<span class="axis">
		${children}
		<span class="track" aria-hidden="true">
			${scale.shortened.map((part) => html`<span class="gap" style=${styleOf(scale.place(part))}></span>`)}
		</span>
	</span>`;
}
