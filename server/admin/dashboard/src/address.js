// The address of a view is the fragment, such as #/jobs?state=failed. So it can be shared, under any prefix.
import { useEffect, useState } from "preact/hooks";
import { withQuery } from "./api.js";

/** @typedef {{view: string, params: Record<string, string>}} Address */

/** @param {string} view @param {Params} [params] @returns {string} */
export function to(view, params = {}) {
	return withQuery(`#/${view}`, params);
}

/** @param {{queue: string, id: string}} job @returns {string} */
export function toJob({ queue, id }) {
	return to("job", { queue, id });
}

/** @returns {Address} */
function current() {
	const [, view = "", query = ""] = /^#\/([^?]*)\??(.*)$/.exec(location.hash) ?? [];
	return { view, params: Object.fromEntries(new URLSearchParams(query)) };
}

/**
 * The present address with some parameters changed.
 * @param {Params} changes
 * @returns {string}
 */
export function here(changes) {
	const { view, params } = current();
	return to(view, { ...params, ...changes });
}

/** @param {string} address @returns {void} */
export function go(address) {
	location.hash = address;
}

/**
 * Goes there without a step in the browser's history.
 * @param {string} address
 * @returns {void}
 */
export function replace(address) {
	location.replace(address);
}

/** @returns {Address} */
export function useAddress() {
	const [address, setAddress] = useState(current);
	useEffect(() => {
		const follow = () => setAddress(current());
		addEventListener("hashchange", follow);
		follow();
		return () => removeEventListener("hashchange", follow);
	}, []);
	return address;
}
