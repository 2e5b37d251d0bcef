// Nothing moves under a pointer or a finger: the row that it is on keeps its place on the screen.

/** Milliseconds for which a row counts as touched after the finger has left. */
const touchLasts = 3000;

/** @typedef {{left: number, top: number, inPage: number}} Spot top is on the screen, and inPage in the document */

/** @type {{row: HTMLTableRowElement, spot: Spot} | undefined} */
let held;
let lifted = 0;

/** @param {Element} element @returns {Spot} */
export function spotOf(element) {
	const { left, top } = element.getBoundingClientRect();
	return { left, top, inPage: top + scrollY };
}

/**
 * Whether the pointer, a finger or the keyboard is in an element. A list keeps its order meanwhile, or a button could
 * move to another row just before it is pressed.
 * @param {Element | null} element
 * @returns {boolean}
 */
export function inUse(element) {
	if (!element) return false;

	const pointed = matchMedia("(hover: hover)").matches && element.matches(":hover");
	return pointed || rowsUpToHand(element) > 0 || !!element.querySelector(":focus-visible");
}

/**
 * @param {Element | null} list
 * @returns {number} how many of its rows lie under the hand or above it; 0: the hand is elsewhere
 */
export function rowsUpToHand(list) {
	return held && list?.contains(held.row) ? held.row.sectionRowIndex + 1 : 0;
}

/**
 * Scrolls by as much as the page has grown or shrunk above the row, and makes the room that this needs.
 * @returns {void}
 */
export function keepRowInPlace() {
	if (!held?.row.isConnected || Math.abs(spotOf(held.row).inPage - held.spot.inPage) < 1) return;

	const { style } = document.body;
	const wanted = spotOf(held.row).inPage - held.spot.top;
	if (wanted < 0) style.paddingTop = `${(parseFloat(style.paddingTop) || 0) - wanted}px`;
	else style.minHeight = `${wanted + innerHeight}px`;
	scrollTo(scrollX, Math.max(wanted, 0));
	hold(held.row);
}

/** @param {HTMLTableRowElement | null} [row] without one, it lets go @returns {void} */
function hold(row) {
	held = row ? { row, spot: spotOf(row) } : undefined;
	if (!row) document.body.style.paddingTop = "";
}

/** @param {PointerEvent} event @returns {void} */
function follow({ target }) {
	clearTimeout(lifted);
	hold(target instanceof Element ? /** @type {HTMLTableRowElement | null} */ (target.closest("tbody tr")) : null);
}

/** @param {PointerEvent} event @returns {void} */
function leave({ relatedTarget, pointerType }) {
	if (!relatedTarget) lifted = setTimeout(hold, pointerType === "mouse" ? 0 : touchLasts);
}

/** @returns {void} */
export function followHand() {
	addEventListener("pointerover", follow);
	addEventListener("pointermove", follow);
	addEventListener("pointerout", leave);
	addEventListener("scroll", () => hold(held?.row), { passive: true });

	// Who types or goes elsewhere wants other rows.
	addEventListener("keydown", () => hold());
	addEventListener("hashchange", () => {
		hold();
		document.body.style.minHeight = "";
	});
}
