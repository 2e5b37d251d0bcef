// Reads PHP's exceptions from the texts that a job keeps. Any of these may be cut off at any place.
import { sourcesOf } from "./sources.js";

/** @typedef {{file: string, line: number, within: string}} Place file is "" within a function of PHP itself */
/** @typedef {Place & {own: boolean}} Frame own: it is the application's code */

/**
 * @template [F=Frame]
 * @typedef {object} Thrown
 * @property {string} name its class; "" for a fatal error
 * @property {string} message
 * @property {F[]} frames from the place that threw, outwards
 * @property {boolean} cut its outer frames were not kept
 */

/** @typedef {{chain: Thrown[], root: string}} Trace chain has the last exception first, and then its causes */

const className = String.raw`[\w\\\u0080-\uffff]+`;
const anonymous = /@anonymous[^\n]*?:\d+\$[\da-f]+/g;

/** A queued closure has its whole code in place of a file's name. */
const closureScheme = "laravel-serializable-closure://";

const phpFile = String.raw`(?:/|[A-Z]:\\|phar://)(?=[^\n]*(?:\.php\b|\.phtml|/artisan:|/console:))[^\n]*`;
const location = new RegExp(String.raw`^(.*)(?: in |\n)(${phpFile}|${closureScheme}.*):(\d+)$`, "s");
const naming = new RegExp(`^(${className}(?:@anonymous)?)(?:: (.*))?$`, "s");
const separator = "\n\nNext ";
const next = new RegExp(`${separator}(?=${className})`);

/** A text that begins with what is surely a class, and not just a word before a colon. */
const classFirst = /^(?:\w+\\|\w*(?:Exception|Error)(?:@anonymous|:| in ))/;

/**
 * @param {string} text a reason
 * @returns {Trace | undefined} nothing if it names no place in PHP
 */
export function readTrace(text) {
	// The reason of a child repeats its last exception at the beginning.
	const whole = text.replace(anonymous, "@anonymous");
	const [before = "", head] = /^Laravel: (?:(.*?)\nCaused by these, from the first on:\n)?/s.exec(whole) ?? [];
	const chain = blocksOf(whole.slice(before.length).trimEnd()).reverse().flatMap(readBlock);
	const last = head && readHeadline(head);
	if (last && last.name !== chain[0].name) chain.unshift({ ...last, cut: true });
	if (!chain.some(({ frames }) => frames.length > 0)) return undefined;

	const { root, isOwn, shorten } = sourcesOf(chain.map(({ frames }) => frames));
	return {
		root,
		chain: chain.map(({ message, frames, ...rest }) => ({
			...rest,
			message: root ? message.replaceAll(` in ${root}/`, " in ") : message,
			frames: frames.map((frame, i) => ({
				...frame,
				file: shorten(frame.file),
				// The script that starts a worker is in every trace, and is at fault only if it has thrown itself.
				own: isOwn(frame.file) && (i === 0 || frame.within !== "{main}"),
			})),
		})),
	};
}

/**
 * Parts a chain of exceptions. A "Next" before the place of an exception is a word of its message, unless a class
 * follows: the place may have been cut off.
 * @param {string} text
 * @returns {string[]} the first exception first
 */
function blocksOf(text) {
	/** @type {string[][]} */
	const blocks = [];
	let hasPlace = true;
	for (const part of text.split(next)) {
		if (hasPlace || classFirst.test(part)) blocks.push([]);
		blocks[blocks.length - 1].push(part);
		hasPlace = /\nStack trace:|:\d+\n#0 |\.php:\d+$/.test(part) || location.test(part);
	}
	return blocks.map((parts) => parts.join(separator));
}

/**
 * One stack trace with the headlines above it. Symfony's bundle lists the causes there, without traces of their own.
 * @param {string} block
 * @returns {Thrown<Place>[]}
 */
function readBlock(block) {
	const traceAt = block.search(/\nStack trace:(?=\n|$)|(?<=:\d+)\n#0 /);
	const above = traceAt < 0 ? block : block.slice(0, traceAt);
	const [, ...calls] = block.slice(above.length).split(/\n#\d+ /);
	const headlines = above.replace(/(?<=:\d+)\n(?:S[a-z ]*|#\d*|\n[Next]*)(?:\.\.\.)?$/, "").split("\nCaused by ");
	const [thrown, ...causes] = headlines.map(readHeadline);
	// A shortened headline may have lost its place. Its calls count only if they are PHP's.
	if (thrown.frames.length === 0 && !calls.some((call) => /\.php\(\d+\): /.test(call))) {
		return [{ ...readHeadline(above), cut: calls.length > 0 }];
	}

	// PHP lists each call with the place from which it was made. That place is within the function of the next call.
	const { frames } = thrown;
	for (const call of calls) {
		const inner = frames.at(-1) ?? { file: "", line: 0, within: "" };
		if (call.startsWith("{main}")) {
			inner.within ||= "{main}";
			return [{ ...thrown, frames: frames.map(inClosure) }, ...causes];
		}

		const parts = /^(?:\[internal function\]|(.+?)\((\d+)\)): (.*)$/s.exec(call);
		if (!parts) break;

		const outer = { file: parts[1] ?? "", line: Number(parts[2] ?? 0), within: "" };
		const isSamePlace = frames.length === 1 && outer.file === inner.file && outer.line === inner.line;
		inner.within = functionOf(parts[3]);
		// What a function of PHP throws has the place of its call.
		if (isSamePlace) Object.assign(inner, outer);
		else frames.push(outer);
	}
	return [{ ...thrown, frames: frames.map(inClosure), cut: calls.length > 0 }, ...causes];
}

/** @param {string} headline @returns {Thrown<Place>} */
function readHeadline(headline) {
	const found = location.exec(headline);
	// Across a cut in the middle, a path of the message would join the end of the file's.
	const isJoined = found?.[2].includes("...") && !found[2].startsWith(closureScheme);
	const [, said = headline, file, line] = (!isJoined && found) || [];
	const [, name = "", message = name ? "" : said] = naming.exec(said) ?? [];
	return { name, message, frames: file ? [{ file, line: Number(line), within: "" }] : [], cut: false };
}

/** @param {string} call @returns {string} without arguments; "" if it was cut off */
function functionOf(call) {
	const closure = /^(.*?(?:->|::))?[\w\\]*\{closure/.exec(call.split(/\((?!\))/, 1)[0]);
	if (closure) return `${closure[1] ?? ""}{closure}`;
	return call.includes("(") ? `${call.split("(", 1)[0]}()` : "";
}

/** @param {Place} place @returns {Place} for a queued closure, with its line of code */
function inClosure(place) {
	if (!place.file.startsWith(closureScheme)) return place;

	const line = place.line - 1; // Laravel puts a line before it
	const code = place.file.slice(closureScheme.length).split("\n")[line - 1] ?? "";
	return { file: "queued closure", line, within: code.trim() };
}

/**
 * The innermost line of the application: of the last exception, or else of a cause.
 * @param {Trace} trace
 * @returns {Frame | undefined}
 */
export const ownLine = ({ chain }) => chain.flatMap(({ frames }) => frames).find(({ own }) => own);

/**
 * Joins the frames that follow each other and are not the application's. An own frame stands alone.
 * @param {Frame[]} frames
 * @returns {Frame[][]}
 */
export function inRuns(frames) {
	/** @type {Frame[][]} */
	const runs = [];
	for (const [i, frame] of frames.entries()) {
		if (i > 0 && !frame.own && !frames[i - 1].own) runs[runs.length - 1].push(frame);
		else runs.push([frame]);
	}
	return runs;
}

/** Where an exception with a trace begins. If the output's beginning was not kept, that may be at a later one. */
const printed = new RegExp(
	String.raw`^(?:(?:PHP )?Fatal error: +Uncaught |Next )?` +
		String.raw`(?=${className}(?:@anonymous.*?)?(?::(?: .*)?$| in )` +
		String.raw`(?:(?!\nStack trace:)[^])*(?<=:\d+)\nStack trace:\n#0 )`,
	"gm",
);

/**
 * Parts an output from the exception at its end. PHP prints an uncaught one, and Laravel's worker one that is tried
 * again.
 * @param {string} output
 * @returns {{output: string, exception: string}}
 */
export function partException(output) {
	const starts = [...output.matchAll(printed)];
	// A line of the job's own log can look like a headline, so the one nearest to the first trace counts.
	// So can a line of a message, such as PostgreSQL's "DETAIL: ...", so a sure class goes first.
	const traceAt = output.indexOf("\nStack trace:\n#0 ", starts[0]?.index);
	const before = starts.filter(({ index }) => index < traceAt);
	const marked = before.find(([mark]) => mark);
	const sure = before.findLast(
		({ index }) => index < (marked?.index ?? traceAt) && classFirst.test(output.slice(index)),
	);
	const start = marked && marked[0] !== "Next " ? marked : (sure ?? marked ?? before.at(-1));
	if (!start) return { output, exception: "" };

	return { output: output.slice(0, start.index), exception: output.slice(start.index + start[0].length) };
}
