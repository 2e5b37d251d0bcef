// A job's own data, without what Laravel or Symfony has put around it. server/cli/jobdata has the same rules.
import { brief, inOneLine, member, parse } from "./payload.js";
import { unserializeBeginning } from "./unserialize.js";

/**
 * @typedef {import("./payload.js").Value} Value
 * @typedef {[string, Value][]} Members
 */

/** Characters of a payload. */
const mostRead = 256 << 10;

/** A string of JSON, as far as it goes: a list or a completed job may have only the beginning of a payload. */
const inString = String.raw`"((?:[^"\\]+|\\u\w{4}|\\[^u])*)`;
const laravel = new RegExp(String.raw`^\{"uuid":.*?"data":\{"commandName":"[^"]*","command":${inString}`);
const messenger = new RegExp(String.raw`^\{"messenger":1,"(php|body|base64)":${inString}`);

/** What Laravel's traits and wrappers put into a job. */
const plumbing = new RegExp(
	"^(?:job|connection|queue|delay|afterCommit|middleware|chained|chain(?:Connection|Queue|CatchCallbacks)|batchId|" +
		"messageGroup|deduplicator|debounceOwner|uniqueLockOwner|tries|timeout|backoff|maxExceptions)$",
);

/** Symfony serializes a mail as a list. These are the names of its places. */
const mailParts = new Map([
	["Symfony\\Component\\Mime\\Email", ["text", "", "html", "", "attachments"]],
	["Symfony\\Bridge\\Twig\\Mime\\TemplatedEmail", ["htmlTemplate", "textTemplate", "context"]],
]);

/**
 * @param {string} payload
 * @returns {Value | undefined} undefined: no framework has written the payload, or it cannot be read
 */
export function ownData(payload) {
	const beginning = payload.slice(0, mostRead);
	const command = laravel.exec(beginning)?.[1];
	if (command) return ofLaravel(unquoted(command));

	const [, form, body = ""] = messenger.exec(beginning) ?? [];
	if (form === "body") return parse(unquoted(body));

	const message = member(unserializeBeginning(unquoted(body)), "message");
	if (message?.text !== "Symfony\\Component\\Mailer\\Messenger\\SendEmailMessage") return message;
	return ofMail(member(message, "message") ?? message);
}

/** @param {string} payload @returns {string} the arguments of a job in one line */
export function summary(payload) {
	const data = ownData(payload);
	if (data) return inOneLine(data);
	return payload.startsWith('{"messenger":1,') ? "" : inOneLine(parse(payload));
}

/** @param {string} inside a string of JSON @returns {string} */
const unquoted = (inside) => member(parse(`["${inside}"]`), "0")?.text ?? "";

/** @param {Members} members @returns {Value} */
const objectOf = (members) => ({ kind: "object", text: "", members });

/** @param {Members} [members] @returns {Members} without null and empty arrays */
const given = (members = []) =>
	members.filter(([, { kind, text, members: inside }]) =>
		kind === "literal" ? text !== "null" : text !== "" || inside?.length !== 0,
	);

/** @param {string} serialized @returns {Value | undefined} */
function ofLaravel(serialized) {
	if (serialized.startsWith("eyJpdiI6")) return { kind: "literal", text: "encrypted" }; // {"iv": in Base64

	const command = unserializeBeginning(serialized);
	if (!command?.members) return undefined;

	const own = unwrapped(command).filter(([key]) => !plumbing.test(key));
	return objectOf(own.map(([key, value]) => [key, withModelNamed(value)]));
}

/** @param {Value} value @returns {Value} */
function withModelNamed(value) {
	return value.text.endsWith("\\ModelIdentifier") && value.members ? { kind: "literal", text: brief(value) } : value;
}

/** @param {Value} command @returns {Members} those of the mail, event or notification in it, or else its own */
function unwrapped(command) {
	const { text, members = [] } = command;
	/** @param {string} key @returns {Members} */
	const inside = (key) => given(member(command, key)?.members);

	switch (text) {
		case "Illuminate\\Mail\\SendQueuedMailable":
			return inside("mailable");
		case "Illuminate\\Broadcasting\\BroadcastEvent":
			return inside("event");
		case "Illuminate\\Notifications\\SendQueuedNotifications":
			return [...inside("notification"), ...members.filter(([key]) => /^(notifiables|channels)$/.test(key))];
		case "Illuminate\\Events\\CallQueuedListener": {
			const data = inside("data");
			return data.length === 1 && data[0][1].members ? given(data[0][1].members) : data;
		}
	}
	return members;
}

/** @param {Value} mail @returns {Value} */
function ofMail(mail) {
	const headers = member(headersIn(mail), "headers")?.members ?? [];
	/** @type {Members} */
	const lines = headers.map(([name, all]) => [name, { kind: "string", text: textsOf(all).join(", ") }]);

	const names = mailParts.get(mail.text);
	/** @type {Members} */
	const parts = names ? given(mail.members).map(([i, part]) => [names[Number(i)], part]) : [["message", mail]];
	return objectOf([...lines, ...parts.filter(([name]) => name)]);
}

/** @param {Value} mail each class has a list for its parent's data @returns {Value | undefined} */
function headersIn(mail) {
	const first = member(mail, "0");
	if (first?.text === "Symfony\\Component\\Mime\\Header\\Headers") return first;

	const parent = mail.members?.findLast(([, { kind }]) => kind === "list");
	return parent && headersIn(parent[1]);
}

/** @param {Value} header @returns {string[]} its value, or its addresses */
function textsOf({ members = [] }) {
	return members.flatMap(([key, value]) =>
		value.kind === "string" && /^(value|address|date|\d+)$/.test(key) ? [value.text] : textsOf(value),
	);
}
