// One gesture is one action. This holds for every button of the page, and no button has to ask for it.
import { followHand, keepRowInPlace, spotOf } from "./hand.js";

/** Milliseconds that a double click may take, and that one needs to notice a change and hold back a click. */
const moment = 500;

/** Pixels between the two taps of a double tap. */
const near = 24;

/** Pixels by which a button may shift, and is still where one aims. */
const slightly = 4;

/** @type {WeakMap<Element, import("./hand.js").Spot & {label: string}>} */
const seen = new WeakMap();

/** The last click that has counted. */
let last = { at: -Infinity, x: 0, y: 0, onButton: false };

/**
 * Drops the second half of a double click that begins or ends on a button.
 * @param {MouseEvent} event
 * @returns {void}
 */
function onClick(event) {
	const { detail: clicks, timeStamp: at, clientX: x, clientY: y, target } = event;
	if (clicks === 0) return; // by the keyboard

	// Not every browser counts taps.
	const again = clicks > 1 || (at - last.at < moment && Math.hypot(x - last.x, y - last.y) < near);
	const onButton = target instanceof Element && !!target.closest("button");
	if (again && (onButton || last.onButton)) drop(event);
	else last = { at, x, y, onButton };
}

/**
 * A held Enter acts once. The space bar does so by itself.
 * @param {KeyboardEvent} event
 * @returns {void}
 */
function onKey(event) {
	if (event.repeat && event.key === "Enter" && !(event.target instanceof HTMLTextAreaElement)) drop(event);
}

/** @param {Event} event @returns {void} */
function drop(event) {
	event.preventDefault();
	event.stopPropagation();
}

/**
 * A button that has just appeared, moved or changed its meaning takes no click: that was meant for what was there.
 * @returns {void}
 */
function onRedraw() {
	keepRowInPlace();

	const unsteady = [...document.querySelectorAll("button")].filter((button) => {
		const was = seen.get(button);
		const is = { ...spotOf(button), label: `${button.ariaLabel} ${button.textContent}` };
		seen.set(button, is);
		if (is.top > innerHeight || is.top < -near) return false;
		if (was?.label !== is.label) return true;

		/** @param {"left" | "top" | "inPage"} measure @returns {boolean} */
		const differs = (measure) => Math.abs(is[measure] - was[measure]) > slightly;
		return differs("left") || (differs("top") && differs("inPage")); // scrolling changes only one of the two
	});
	for (const button of unsteady) button.animate({ pointerEvents: ["none", "none"] }, moment);
}

/** @returns {void} */
export function guardGestures() {
	followHand();
	document.addEventListener("click", onClick, { capture: true });
	document.addEventListener("keydown", onKey, { capture: true });
	new MutationObserver(onRedraw).observe(document.body, { subtree: true, childList: true, characterData: true });
	new ResizeObserver(() => requestAnimationFrame(onRedraw)).observe(document.body);
}
