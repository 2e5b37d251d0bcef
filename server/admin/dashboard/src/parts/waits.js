// What jobs that are due wait for, other than a free process.

/** @type {Map<string, {label: string, cause: string}>} */
const waits = new Map([
	["pause", { label: "Paused", cause: "the end of the pause" }],
	["name_pause", { label: "Paused", cause: "the end of its class's pause" }],
	["predecessor", { label: "Waiting", cause: "the end of the job before it" }],
	["hold", { label: "Held", cause: "the end of the queue's hold" }],
	["concurrency", { label: "Concurrency", cause: "the queue's concurrency limit" }],
	["rate", { label: "Rate", cause: "the queue's rate limit" }],
	["group_hold", { label: "Group held", cause: "the end of the group's hold" }],
	["group_concurrency", { label: "Group concurrency", cause: "the group's concurrency limit" }],
	["group_rate", { label: "Group rate", cause: "the group's rate limit" }],
]);

/** @param {string} wait @returns {string} */
export const labelOf = (wait) => waits.get(wait)?.label ?? wait;

/**
 * Short enough for a badge.
 * @param {string} wait
 * @returns {string}
 */
export const briefly = (wait) => (/concurrency|rate/.test(wait) ? `${labelOf(wait)} limit` : labelOf(wait));

/**
 * What follows "waits for".
 * @param {string} wait
 * @returns {string}
 */
export const causeOf = (wait) => waits.get(wait)?.cause ?? (wait || "a free process");
