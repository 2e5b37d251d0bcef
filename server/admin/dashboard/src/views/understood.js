// A view that left out a filter would show more than its address says, and its buttons would act on all of that.
import { here, to } from "../address.js";
import { html } from "../parts/html.js";
import { Card, Empty, Heading } from "../parts/layout.js";
import { jobFilters } from "./jobfilter.js";

/** @typedef {Record<string, string[] | null>} Known each parameter of a view, with its values; null: any text */

/** @param {...string} names @returns {Known} */
const anyText = (...names) => Object.fromEntries(names.map((name) => [name, null]));

/**
 * The parameters of each view that narrows a list.
 * @param {import("../address.js").Address} address
 * @returns {Known | undefined}
 */
function knownIn({ view, params }) {
	return new Map([
		["pages", anyText("since", "route", "match", "order", "from")],
		["jobs", jobFilters],
		["queues", anyText("match", "order", "from")],
		["names", anyText("match", "order", "from", "range")],
		// A name is counted in all queues. Only the jobs without one stand under their queue.
		["name", anyText(params.name ? "name" : "queue", "range")],
		["batches", anyText("match", "from")],
		["schedules", anyText("match", "from", "task", "tasks-from")],
		["workers", anyText("match", "from", "supervisors-from", "range")],
		["locks", anyText("prefix", "from")],
		["channels", anyText("app", "match")],
	]).get(view);
}

/**
 * The first parameter that a view does not understand.
 * @param {import("../address.js").Address} address
 * @returns {{name: string, why: string} | undefined}
 */
function faultOf(address) {
	const known = knownIn(address);
	if (!known) return undefined;

	// Only the address as it was typed can have a parameter twice.
	const typed = new URLSearchParams(/\?(.*)$/.exec(location.hash)?.[1]);
	for (const [name, value] of Object.entries(address.params)) {
		if (!Object.hasOwn(known, name)) return { name, why: `is none of ${Object.keys(known).join(", ")}` };
		if (typed.getAll(name).length > 1) return { name, why: "is given more than once" };
		if (value === "") return { name, why: "is empty" };

		const allowed = known[name];
		if (allowed && !allowed.includes(value)) return { name, why: `must be ${allowed.join(" or ")}` };
	}
	return undefined;
}

/**
 * Draws a view only if it understands all of its address.
 * @param {{address: import("../address.js").Address, children: Drawn}} props
 * @returns {Drawn}
 */
export function Understood({ address, children }) {
	const fault = faultOf(address);
	if (!fault) return children;

	return html`<${Heading} title="Not understood" />
		<${Card}><${Empty} title="This address has a filter that is not understood">
			<code><bdi>${fault.name}</bdi></code> ${fault.why}. Mend the address,${" "}
			<a href=${here({ [fault.name]: "" })}>leave this filter out</a>, or${" "}
			<a href=${to("")}>begin at the overview</a>.
		<//><//>`;
}
