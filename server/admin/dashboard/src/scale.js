// Where a time lies on a line. Waits are drawn shorter, so that a day's sleep leaves room for steps of milliseconds.

/** @typedef {import("./spans.js").Interval} Interval */

/**
 * @typedef {object} Scale
 * @property {number} from unix seconds
 * @property {number} to
 * @property {(interval: Interval) => {left: number, width: number, shortened: boolean}} place in shares of the line
 * @property {Interval[]} shortened the times that have less room than their due
 */

/** In seconds. Times are kept in milliseconds, so work that is quicker still needs some room. */
const leastWork = 0.001;

/** The most that one wait takes of the line, and all of them together, for each part that the work takes. */
const [oneWait, allWaits] = [0.25, 1];

/**
 * @param {Interval[]} work is drawn to scale
 * @param {Interval[]} [waits] are shortened, as are the gaps
 * @param {Interval[]} [unsure] may be work or a wait. None gets more room than all the work.
 * @returns {Scale}
 */
export function scaleOf(work, waits = [], unsure = []) {
	const times = [...new Set([...work, ...waits, ...unsure].flatMap(({ from, to }) => [from, to]))];
	times.sort((a, b) => a - b);
	const pieces = times.slice(1).map((to, i) => ({ from: times[i], to }));
	const lengths = pieces.map(({ from, to }) => to - from);

	const [busy, perhaps] = [covered(times, work), covered(times, unsure)];
	const worked = Math.max(sum(lengths.filter((_, i) => busy[i])), leastWork);
	const idle = lengths.filter((_, i) => !busy[i] && !perhaps[i]);
	const waitsFit = work.length + unsure.length === 0 || sum(idle) <= worked * allWaits;
	const longestWait = waitsFit ? Infinity : limitOf(idle, worked);
	const rooms = lengths.map((length, i) => (busy[i] ? length : Math.min(length, perhaps[i] ? worked : longestWait)));

	// Up to each time: the room, and the seconds that were left out.
	const upTo = new Map([[times[0], { room: 0, lost: 0 }]]);
	let [room, lost] = [0, 0];
	for (const [i, { to }] of pieces.entries()) {
		room += rooms[i];
		lost += lengths[i] - rooms[i];
		upTo.set(to, { room, lost });
	}

	return {
		from: times[0],
		to: times[times.length - 1],
		shortened: pieces.filter((_, i) => rooms[i] < lengths[i]),
		place({ from, to }) {
			const [begins, ends] = [from, to].map((time) => upTo.get(time) ?? { room: 0, lost: 0 });
			const whole = room || 1;
			return {
				left: begins.room / whole,
				width: (ends.room - begins.room) / whole,
				shortened: ends.lost > begins.lost,
			};
		},
	};
}

/** @param {number[]} numbers @returns {number} */
const sum = (numbers) => numbers.reduce((all, n) => all + n, 0);

/**
 * @param {number[]} times sorted, with both ends of each interval
 * @param {Interval[]} intervals
 * @returns {boolean[]} for each time, whether an interval goes on after it
 */
function covered(times, intervals) {
	/** @type {Map<number, number>} */
	const changes = new Map();
	for (const { from, to } of intervals) {
		changes.set(from, (changes.get(from) ?? 0) + 1);
		changes.set(to, (changes.get(to) ?? 0) - 1);
	}

	let depth = 0;
	return times.map((time) => (depth += changes.get(time) ?? 0) > 0);
}

/**
 * The most room for one wait. What a short one leaves goes to the longer ones.
 * @param {number[]} waits their lengths
 * @param {number} worked
 * @returns {number}
 */
function limitOf(waits, worked) {
	let left = worked * allWaits;
	for (const [i, length] of waits.toSorted((a, b) => a - b).entries()) {
		const share = Math.min(left / (waits.length - i), worked * oneWait);
		if (length > share) return share;
		left -= length;
	}
	return Infinity;
}
