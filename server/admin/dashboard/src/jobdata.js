// A job's own data, without what Laravel or Symfony has put around it. server/cli/jobdata has the same rules.
import { brief, inOneLine, member, parse } from "./payload.js";
import { unserializeBeginning } from "./unserialize.js";

/**
 * @typedef {import("./payload.js").Value} Value
 * @typedef {[string, Value][]} Members
 * @typedef {Value & {heading?: Members}} Data heading is all that a list may show of a mail or a notification
 */

/** Characters of a payload. */
const mostRead = 256 << 10;

/** A string of JSON, as far as it goes: a list or a completed job may have only the beginning of a payload. */
const inString = String.raw`"((?:[^"\\]+|\\u\w{4}|\\[^u])*)`;
const laravel = new RegExp(String.raw`^\{"uuid":.*?"data":\{"commandName":"[^"]*","command":${inString}`);
const messenger = new RegExp(String.raw`^\{"messenger":1,"(php|body|base64)":${inString}`);

/** What Laravel's traits and wrappers put into a job. */
const plumbing = new RegExp(
	"^(?:connection|queue|delay|afterCommit|middleware|chained|chain(?:Connection|Queue|CatchCallbacks)|batchId|" +
		"messageGroup|deduplicator|debounceOwner|uniqueLockOwner|tries|timeout|backoff|maxExceptions|pogodHandle)$",
);

const laravelMail = /^Illuminate\\.*\\SendQueued(Mailable|Notifications)$/;
const mailInJSON = /^\{"message":\{.*"(textCharset|htmlTemplate)":/;

/** Symfony serializes a mail as a list. These are the names of its places. */
const mailParts = new Map([
	["Symfony\\Component\\Mime\\Email", ["text", "", "html", "", "attachments"]],
	["Symfony\\Bridge\\Twig\\Mime\\TemplatedEmail", ["htmlTemplate", "textTemplate", "context"]],
]);

/**
 * @param {string} payload
 * @returns {Data | undefined} undefined: no framework has written the payload, or it cannot be read
 */
export function ownData(payload) {
	const beginning = payload.slice(0, mostRead);
	const command = laravel.exec(beginning)?.[1];
	if (command) return ofLaravel(unquoted(command));

	const [, form, body = ""] = messenger.exec(beginning) ?? [];
	// An envelope in Base64, as for a mail with a binary attachment.
	if (body.startsWith("TzozNjpc")) return { kind: "literal", text: "binary", heading: [] };
	if (form === "body") return ofJSON(unquoted(body));

	const message = member(unserializeBeginning(unquoted(body)), "message");
	if (message?.text !== "Symfony\\Component\\Mailer\\Messenger\\SendEmailMessage") return message;
	return ofMail(member(message, "message") ?? message);
}

/** @param {string} payload @param {string[]} [tags] @returns {string} the arguments of a job in one line */
export function summary(payload, tags = []) {
	const data = ownData(payload);
	if (data?.heading) return inOneLine(objectOf(withRecipients(data.heading, tags)));
	if (data) return inOneLine(data);
	return payload.startsWith('{"messenger":1,') ? "" : inOneLine(parse(payload));
}

/** @param {Members} mail @returns {Members} without the content, which may have a code or a link that signs in */
const headingOf = (mail) => mail.filter(([key, value]) => /^(to|cc|bcc|subject)$/.test(key) || isModel(value));

/** @param {Members} heading its recipients may have been cut off @param {string[]} tags @returns {Members} */
function withRecipients(heading, tags) {
	const tagged = tags.filter((tag) => tag.startsWith("to:")).map((tag) => tag.slice("to:".length));
	if (tagged.length === 0 || heading.some(([key]) => key === "to")) return heading;
	return [["to", { kind: "string", text: tagged.join(", ") }], ...heading];
}

/** @param {string} body of a message of Symfony @returns {Data} */
const ofJSON = (body) => (mailInJSON.test(body) ? { ...parse(body), heading: [] } : parse(body));

/** @param {string} inside a string of JSON @returns {string} */
const unquoted = (inside) => member(parse(`["${inside}"]`), "0")?.text ?? "";

/** @param {Members} members @returns {Value} */
const objectOf = (members) => ({ kind: "object", text: "", members });

/** @param {Members} [members] @returns {Members} without null and empty arrays */
const given = (members = []) =>
	members.filter(([, { kind, text, members: inside }]) =>
		kind === "literal" ? text !== "null" : text !== "" || inside?.length !== 0,
	);

/** @param {string} serialized @returns {Data | undefined} */
function ofLaravel(serialized) {
	if (serialized.startsWith("eyJpdiI6")) return { kind: "literal", text: "encrypted" }; // {"iv": in Base64

	const command = unserializeBeginning(serialized);
	if (!command?.members) return undefined;

	const own = unwrapped(command);
	const data = objectOf(own.map(([key, value]) => [key, withModelNamed(value)]));
	return laravelMail.test(command.text) ? { ...data, heading: headingOf(own) } : data;
}

/** @param {Value} value @returns {boolean} */
const isModel = ({ kind, text }) => kind === "object" && text.endsWith("\\ModelIdentifier");

/** @param {Value} value @returns {Value} */
const withModelNamed = (value) => (isModel(value) ? { kind: "literal", text: brief(value) } : value);

/** @param {[string, Value]} member Laravel's own "job" is null until the job runs @returns {boolean} */
const isPlumbing = ([key, { text }]) => plumbing.test(key) || (key === "job" && text === "null");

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
	return members.filter((one) => !isPlumbing(one));
}

/** @param {Value} mail @returns {Data} */
function ofMail(mail) {
	const headers = member(headersIn(mail), "headers")?.members ?? [];
	/** @type {Members} */
	const lines = headers.map(([name, all]) => [name, { kind: "string", text: textsOf(all).join(", ") }]);

	const names = mailParts.get(mail.text);
	/** @type {Members} */
	const parts = names ? given(mail.members).map(([i, part]) => [names[Number(i)], part]) : [["message", mail]];
	const heading = headingOf(lines).filter(([, { text }]) => text);
	return { ...objectOf([...lines, ...parts.filter(([name]) => name)]), heading };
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
