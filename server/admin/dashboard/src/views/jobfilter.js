// The filters of a list of jobs. The address, the chips and the dialogs all follow from this one table, so none of
// them can show a filter that is not sent, or hide one that is.
import { stateNames } from "../format.js";
import { timeName, timeText } from "./period.js";

const labels = {
	state: "State",
	queue: "Queue",
	q: "Search",
	id: "Id",
	name: "Name",
	name_contains: "Name contains",
	unnamed: "Name",
	tag: "Tag",
	group: "Group",
	text: "Payload contains",
	error: "Error contains",
	reason: "Reason",
	since: "since",
	before: "before",
};

/** @type {import("./understood.js").Known} */
export const jobFilters = {
	...Object.fromEntries(Object.keys(labels).map((key) => [key, null])),
	state: Object.keys(stateNames),
	unnamed: ["1", "true"],
};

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

			const state = stateNames[/** @type {Api.State} */ (value)];
			return { key, label, value: { state, unnamed: "none", reason: reason || `group ${value}` }[key] ?? value };
		});
}

/**
 * Whether the node knows the reasons of these jobs without reading them.
 * @param {Record<string, string>} filter
 * @returns {boolean}
 */
export function isTallied(filter) {
	const tallied = ["state", "queue", "name", "name_contains", "unnamed", "reason", "since", "before"];
	return Object.keys(filter).every((key) => tallied.includes(key));
}
