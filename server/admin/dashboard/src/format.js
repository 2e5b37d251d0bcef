// Numbers and times as people read them.

/**
 * Making a format takes milliseconds, so it waits until one is needed.
 * @template T
 * @param {() => T} make
 * @returns {() => T}
 */
function once(make) {
	/** @type {T | undefined} */
	let made;
	return () => (made ??= make());
}

const whole = once(() => new Intl.NumberFormat("en"));
const short = once(() => new Intl.NumberFormat("en", { notation: "compact", maximumSignificantDigits: 3 }));
const dayAndTime = once(
	() =>
		new Intl.DateTimeFormat("en-GB", {
			day: "numeric",
			month: "short",
			hour: "2-digit",
			minute: "2-digit",
			second: "2-digit",
			timeZoneName: "short",
		}),
);
const timeOfDay = once(() => new Intl.DateTimeFormat("en-GB", { hour: "2-digit", minute: "2-digit" }));
const weekday = once(() => new Intl.DateTimeFormat("en-GB", { weekday: "short", day: "numeric" }));

/** Stands for a figure that there is not. */
export const none = "–";

/** @param {number} n @returns {string} */
export const count = (n) => whole().format(n);

/**
 * At most five characters.
 * @param {number} n
 * @returns {string}
 */
export const compact = (n) => short().format(n);

/** @param {number | null} n @returns {string} */
export function amount(n) {
	if (n === null) return none;
	if (n > 0 && n < 0.01) return "<0.01";
	return n >= 100 ? count(Math.round(n)) : String(Number(n.toFixed(n >= 10 ? 1 : 2)));
}

/**
 * @param {number} n
 * @param {string} one
 * @param {string} [many]
 * @returns {string}
 */
export function plural(n, one, many = `${one}s`) {
	return `${count(n)} ${n === 1 ? one : many}`;
}

/** @param {number} n @returns {string} */
export function bytes(n) {
	const power = Math.min(Math.floor(Math.log2(Math.max(n, 1)) / 10), 4);
	return `${amount(n / 1024 ** power)} ${["B", "KiB", "MiB", "GiB", "TiB"][power]}`;
}

/**
 * Rounds down, so that 100% is all of it.
 * @param {number} share from 0 to 1
 * @returns {string}
 */
export function percent(share) {
	return share > 0 && share < 0.01 ? "<1%" : `${Math.floor(share * 100 + 1e-9)}%`;
}

/**
 * A measured time.
 * @param {number | null} seconds
 * @returns {string}
 */
export function duration(seconds) {
	if (seconds === null) return none;
	if (seconds < 0.001) return "<1 ms";
	if (seconds < 0.9995) return `${amount(Math.round(seconds * 10_000) / 10)} ms`;
	if (seconds < 59.95) return `${amount(Math.round(seconds * 10) / 10)} s`;
	return span(Math.round(seconds));
}

/**
 * A time that goes by, in its two largest units.
 * @param {number} seconds
 * @returns {string}
 */
export function span(seconds) {
	const s = Math.max(Math.floor(seconds), 0);
	/**
	 * @param {number} large
	 * @param {string} unit
	 * @param {number} small
	 * @param {string} rest
	 * @returns {string}
	 */
	const two = (large, unit, small, rest) => {
		const left = Math.floor((s % large) / small);
		return `${Math.floor(s / large)} ${unit}${left && s < 10 * large ? ` ${left} ${rest}` : ""}`;
	};

	if (s < 60) return `${s} s`;
	if (s < 3600) return two(60, "min", 1, "s");
	return s < 86_400 ? two(3600, "h", 60, "min") : two(86_400, "d", 3600, "h");
}

/** Milliseconds by which the node's clock is ahead of this machine's. */
let ahead = 0;

/** Without news from the node, ages stop at this time of Date.now(): nobody knows whether a job still waits or runs. */
let knownUntil = Infinity;

/**
 * Ages count by the node's clock. A small difference is only the age of its answer.
 * @param {string} at
 * @returns {void}
 */
export function followClock(at) {
	const difference = Date.parse(at) - Date.now();
	if (Math.abs(difference - ahead) > 3000) ahead = difference;
	knownUntil = Date.now() + 10_000;
}

/** @returns {number} unix seconds */
export const now = () => (Math.min(Date.now(), knownUntil) + ahead) / 1000;

/** @param {string} at @returns {number} unix seconds */
export const unix = (at) => Date.parse(at) / 1000;

/** @param {string} at @returns {string} */
export const age = (at) => span(now() - unix(at));

/** @param {string} at @returns {string} */
export function relative(at) {
	const past = now() - unix(at);
	if (Math.abs(past) < 1) return past > 0 ? "just now" : "now";
	if (past > 0) return `${span(past).split(" ", 2).join(" ")} ago`;
	return `in ${span(past > -60 ? -past : Math.floor(-past / 60) * 60)}`;
}

/**
 * The name of the browser's zone, such as CET or GMT-5.
 * @returns {string}
 */
export const zone = () =>
	dayAndTime()
		.formatToParts()
		.find(({ type }) => type === "timeZoneName")?.value ?? "";

/**
 * In the browser's zone, as are the next two. Only this one names it.
 * @param {number} seconds
 * @returns {string}
 */
export const moment = (seconds) => dayAndTime().format(seconds * 1000);

/** @param {number} seconds @returns {string} */
export const clock = (seconds) => timeOfDay().format(seconds * 1000);

/** @param {number} seconds @returns {string} */
export const day = (seconds) => weekday().format(seconds * 1000);

/**
 * The node's messages begin in lower case and have no full stop.
 * @param {string} text
 * @returns {string}
 */
export function sentence(text) {
	const begun = /^(?!pogo)[a-z]+[ ,]/.test(text) ? text[0].toUpperCase() + text.slice(1) : text;
	return /[.!?]$/.test(begun) || !begun ? begun : `${begun}.`;
}

/**
 * The first line of a reason, without the mark of Laravel's package and the folders of its file.
 * @param {string} reason
 * @returns {string}
 */
export function headline(reason) {
	return reason
		.split("\n", 1)[0]
		.replace(/^Laravel: /, "")
		.replace(/ in \/\S*\/(?=[^/\s]+:(?:\d+|‹…›)$)/, " in ");
}

/**
 * A headline without the namespace of its exception, which alone would fill a narrow row.
 * @param {string} reason
 * @returns {string}
 */
export function shortHeadline(reason) {
	return headline(reason).replace(/^(?:\w+\\)+(?=\w+(?:: | in |$))/, "");
}

/** @type {Record<Api.State, string> & Record<string, string>} */
export const stateNames = {
	ready: "Ready",
	delayed: "Delayed",
	reserved: "Running",
	failed: "Failed",
	completed: "Completed",
};
