// The filters of a list of jobs. The address, the chips and the dialogs all follow from this one table, so none of
// them can show a filter that is not sent, or hide one that is.
import { stateNames } from "../format.js";
import { timeName, timeText } from "./period.js";

const labels = {
	state: "State",
	queue: "Queue",
	q: "Search",
	id: "Id",
	name: "Class",
	name_contains: "Class contains",
	unnamed: "Class",
	tag: "Tag",
	group: "Group",
	text: "Payload contains",
	error: "Error contains",
	reason: "Reason",
	dead_letter: "Failure notices",
	awaits_signal: "Waits for a signal",
	since: "since",
	before: "before",
};

/** @type {import("./understood.js").Known} */
export const jobFilters = {
	...Object.fromEntries(Object.keys(labels).map((key) => [key, null])),
	state: Object.keys(stateNames),
	unnamed: ["1", "true"],
	dead_letter: ["1"],
	awaits_signal: ["0"],
};

/**
 * The filter that lists, counts and actions send for an address. It leaves out pogod's own failure notices, unless the
 * address asks for them or for one job.
 * @param {Record<string, string>} params
 * @returns {Record<string, string>}
 */
export function filterOf(params) {
	return params.id ? params : { dead_letter: "0", ...params };
}

/**
 * A filter in words.
 * @param {Record<string, string>} filter
 * @param {string} reason the label of its group, if that is known
 * @returns {{key: string, label: string, value: string}[]}
 */
export function describe(filter, reason) {
	return Object.entries(labels)
		.filter(([key]) => filter[key])
		.map(([key, label]) => {
			const value = filter[key];
			if (key === "since" || key === "before") {
				return { key, label: `${timeName(filter.state)} ${label}`, value: timeText(value) };
			}

			if (key === "dead_letter" || key === "awaits_signal") {
				return { key, label, value: value === "0" ? "left out" : "only these" };
			}

			const state = stateNames[/** @type {Api.State} */ (value)];
			return { key, label, value: { state, unnamed: "none", reason: reason || "not known" }[key] ?? value };
		});
}

/**
 * Whether the node knows the reasons of these jobs without reading them.
 * @param {Record<string, string>} filter
 * @returns {boolean}
 */
export function isTallied(filter) {
	const tallied = ["state", "queue", "name", "name_contains", "unnamed", "reason", "dead_letter", "since", "before"];
	return Object.keys(filter).every((key) => tallied.includes(key));
}
