// A payload as a tree of texts, and which parts of it are hidden until somebody asks.
import { unserialize } from "./unserialize.js";

/**
 * @typedef {object} Value
 * @property {"string" | "literal" | "list" | "object"} kind
 * @property {string} text of an object: its class, if it has one
 * @property {[string, Value][]} [members]
 */

const secretWords =
	"passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|" +
	"cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number";
const secretKey = new RegExp(secretWords, "i");
const secretInText = new RegExp(
	`(?:${secretWords})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,
	"i",
);

export const hidden = "••••••";

/** @param {string} key @returns {boolean} */
export const isSecret = (key) => secretKey.test(key);

/**
 * Cuts a text where a secret seems to begin, as in a URL or in JSON whose end is missing.
 * @param {string} text
 * @returns {string}
 */
export function withoutSecrets(text) {
	const found = secretInText.exec(text);
	return found ? text.slice(0, found.index + found[0].length) + hidden : text;
}

/**
 * Reads JSON or PHP's serialized form. Anything else is one string.
 * @param {string} text
 * @returns {Value}
 */
export function parse(text) {
	return fromJSON(text) ?? unserialize(text) ?? { kind: "string", text };
}

/**
 * Reads any JSON, also a single string or number.
 * @param {string} text
 * @returns {Value}
 */
export function parseJSON(text) {
	return fromJSON(`[${text}]`)?.members?.[0]?.[1] ?? { kind: "string", text };
}

/** @param {string} result of a job or a step, as JSON @returns {boolean} */
export const isEncrypted = (result) => /^\{"pogodEncrypted":"[^"]*"\}$/.test(result);

/**
 * Opens a string that holds one of those forms, as Laravel's command does.
 * @param {Value} value
 * @returns {Value}
 */
export function opened(value) {
	return value.kind === "string" ? parse(value.text) : value;
}

/** @param {string} text @returns {Value | undefined} */
function fromJSON(text) {
	if (!/^\s*[[{]/.test(text)) return undefined;

	/**
	 * @param {string} _key
	 * @param {any} value
	 * @param {{source?: string}} [context]
	 * @returns {Value}
	 */
	function revive(_key, value, context) {
		if (typeof value === "string") return { kind: "string", text: value };
		// The source has all digits of a large id.
		if (typeof value !== "object" || value === null) {
			return { kind: "literal", text: context?.source ?? String(value) };
		}
		return { kind: Array.isArray(value) ? "list" : "object", text: "", members: Object.entries(value) };
	}

	try {
		return JSON.parse(text, revive);
	} catch {
		return undefined;
	}
}

/** @param {Value | undefined} value @param {string} key @returns {Value | undefined} */
export function member(value, key) {
	return value?.members?.find(([name]) => name === key)?.[1];
}

const laravelTries = /^\{"uuid":.{0,1000}?,"maxTries":(\d+),/;

/**
 * The most attempts that a job gets; 0 if nobody here knows of a limit. Laravel counts its tries itself, and gives the
 * node one more, in which the job is only failed.
 * @param {{payload: string, attempts: number, max_attempts?: number}} job
 * @returns {number}
 */
export function mostAttempts({ payload, attempts, max_attempts: most = 0 }) {
	const tries = laravelTries.exec(payload)?.[1];
	return most === Number(tries) + 1 && attempts < most ? most - 1 : most;
}

/** @param {string} payload @returns {boolean} whether Laravel limits the job's attempts, by its own count */
export const countsOwnTries = (payload) => laravelTries.test(payload);

/** @param {Value} whole @returns {string} */
export function inOneLine(whole) {
	if (!whole.members) return withoutSecrets(whole.text.slice(0, 400)).slice(0, 200);

	const given = whole.members.filter(([, value]) => value.text !== "null");
	return line(given, 0).slice(0, 200);
}

/** @param {[string, Value][]} members @param {number} depth @returns {string} */
function line(members, depth) {
	const parts = members.slice(0, 8).map(([key, value]) => {
		if (isSecret(key)) return `${key}: ${hidden}`;
		return /^\d+$/.test(key) ? brief(opened(value), depth) : `${key}: ${brief(opened(value), depth)}`;
	});
	return parts.join(", ") + (members.length > 8 ? ", …" : "");
}

/** @param {Value} value @param {number} [depth] @returns {string} */
export function brief(value, depth = 0) {
	/** @param {string} name @returns {string} */
	const last = (name) => name.slice(name.lastIndexOf("\\") + 1);
	if (!value.members) return withoutSecrets(value.text.slice(0, 400)).slice(0, 80);

	const [model, id] = [member(value, "class"), member(value, "id")];
	if (value.text.endsWith("\\ModelIdentifier") && model && id) return `${last(model.text)} ${brief(id, depth)}`;
	if (value.text) return last(value.text);

	const inside = depth < 2 ? line(value.members, depth + 1) : "…";
	return value.kind === "list" ? `[${inside}]` : `{${inside}}`;
}
