import { html } from "./html.js";

/** Outlines on a grid of 16. */
const outlines = {
	overview: "M1.5 8.5h3l2-5.5 3 10 2-4.5h3",
	pages: "M2 3h12v10H2zM2 6h12M4.25 4.5h.01",
	queues: "M2.5 4h11M2.5 8h8M2.5 12h5",
	jobs: "M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",
	names: "M2.5 2.5h5l6 6-5 5-6-6zM5.5 5.5h.01",
	batches: "M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",
	schedules: "M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",
	locks: "M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",
	workers: "M4 4h8v8H4zM6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",
	channels:
		"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5" +
		"M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 010 9.2",
	cluster: "M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",
	good: "M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",
	warn: "M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",
	bad: "M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",
	calm: "M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",
	close: "M4.5 4.5l7 7M11.5 4.5l-7 7",
	delete: "M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",
	theme: "M8 2a6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8 9.5l5-5M8 13l5.8-5.8",
};

/** @param {{name: keyof typeof outlines}} props @returns {Drawn} */
export function Icon({ name }) {
	return html`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${outlines[name]} /></svg>`;
}
