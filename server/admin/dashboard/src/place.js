// Back returns to the place at which a view was left. Each entry of the browser's history holds its own.
import { useLayoutEffect, useRef } from "preact/hooks";

/**
 * @typedef {object} Place
 * @property {number} [top] how far the page was scrolled
 * @property {string} [link] the address of the link that was followed
 * @property {number} [rows] that a list had loaded
 */

/** Milliseconds for which a view may take to become as long as it was. */
const drawnWithin = 10_000;

/** Milliseconds after the last scrolling. Safari allows only three changes of the history in a second. */
const restsAfter = 350;

let returning = false;
let resting = 0;

/** @returns {Place} */
export const place = () => history.state ?? {};

/** @param {Place} changes @returns {void} */
export function remember(changes) {
	history.replaceState({ ...place(), ...changes }, "");
}

/**
 * A new view begins at its top, for the keyboard too. One that is returned to begins where it was left.
 * @param {object} address
 * @param {string} key of the view
 * @returns {{current: HTMLElement | null}} for the element that holds the view
 */
export function usePlace(address, key) {
	const main = useRef(/** @type {HTMLElement | null} */ (null));
	const shown = useRef(key);

	useLayoutEffect(() => {
		if (shown.current !== key) {
			if (!main.current?.contains(document.activeElement)) main.current?.focus({ preventScroll: true });
			scrollTo(0, 0);
		}
		shown.current = key;
		return place().top === undefined ? undefined : returnTo(place());
	}, [address]);

	return main;
}

/**
 * A view is short until its data has come, so the browser cannot find the place by itself.
 * @param {Place} left
 * @returns {() => void} gives up
 */
function returnTo({ top = 0, link }) {
	const ended = new AbortController();
	const observer = new ResizeObserver(follow);
	const timer = setTimeout(giveUp, drawnWithin);

	/** @returns {void} */
	function giveUp() {
		returning = false;
		clearTimeout(timer);
		observer.disconnect();
		ended.abort();
	}

	/** @returns {void} */
	function follow() {
		scrollTo(0, top);
		const links = [...(document.querySelector("main")?.getElementsByTagName("a") ?? [])];
		const followed = links.find(({ hash }) => hash === link);
		followed?.focus({ preventScroll: true });
		if (scrollY >= top - 1 && (followed || !link)) giveUp();
	}

	returning = true;
	for (const byHand of ["wheel", "pointerdown", "keydown"]) {
		addEventListener(byHand, giveUp, { signal: ended.signal, passive: true });
	}
	observer.observe(document.body);
	return giveUp;
}

/** @param {MouseEvent} event @returns {void} */
function onClick({ target }) {
	const link = target instanceof Element ? target.closest("a") : null;
	if (link) remember({ top: scrollY, link: link.closest("main") ? link.hash : undefined });
}

/** @returns {void} */
function onScroll() {
	clearTimeout(resting);
	if (!returning) resting = setTimeout(() => remember({ top: scrollY, link: undefined }), restsAfter);
}

history.scrollRestoration = "manual";
addEventListener("click", onClick);
addEventListener("scroll", onScroll, { passive: true });
addEventListener("popstate", () => clearTimeout(resting));
