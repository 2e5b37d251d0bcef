// Requests to /api/v1, and the secret of the session.

// The bundle is at assets/VERSION/, under whichever prefix the dashboard is served.
const root = new URL("../../api/v1/", import.meta.url);
const secretKey = `pogod ${root.pathname}`;

/** Milliseconds. A node that has not answered by then counts as away. */
const answerWithin = 10_000;

/** Says "change" after each change that was asked for here, and "refused" when the session may have ended. */
export const events = new EventTarget();

/** @type {Api.Identity} */
export let session = { name: "", role: "", session: false, tokens: false };

/** What there is to say about the end of the last session. */
export let farewell = "";

export class Problem extends Error {
	/**
	 * @param {number} status 0: there was no answer
	 * @param {string} detail
	 * @param {{detail?: string, count?: number}} [doc] the answer
	 */
	constructor(status, detail, doc) {
		super(detail);
		this.status = status;
		/** Whether the node has said it, and neither a proxy nor this page. */
		this.isOwn = !!doc?.detail;
		/** Of jobs that were changed before it went wrong. */
		this.count = doc?.count ?? 0;
	}

	/** @returns {boolean} whether the change that was asked for may have been made */
	get leavesDoubt() {
		return !this.isOwn || this.status === 504;
	}
}

/** @param {unknown} thrown @returns {Problem} */
export function problemOf(thrown) {
	return thrown instanceof Problem ? thrown : new Problem(0, String(thrown));
}

/** @returns {boolean} */
export function mayRead() {
	return session.role === "read" || mayOperate();
}

/** @returns {boolean} */
export function mayOperate() {
	return session.role === "operate" || session.role === "admin";
}

/** @param {string} path @param {Params} params @returns {string} */
export function withQuery(path, params) {
	const given = Object.entries(params).filter(([, value]) => value !== undefined && value !== "");
	const query = given.map(([key, value]) => `${key}=${encodeURIComponent(String(value))}`).join("&");
	return query ? `${path}?${query}` : path;
}

/**
 * Joins names to a path.
 * @param {...string} parts
 * @returns {string}
 */
export function pathOf(...parts) {
	return parts.map(encodeURIComponent).join("/");
}

/**
 * @template T
 * @param {string} path
 * @param {AbortSignal} [signal]
 * @returns {Promise<T>}
 */
export function get(path, signal) {
	return request("GET", path, { signal });
}

/**
 * Asks for a change, and leaves it to the caller to call changed.
 * @template T
 * @param {string} method
 * @param {string} path
 * @param {object | string} [body] a string is JSON already
 * @returns {Promise<T>}
 */
export async function send(method, path, body) {
	const init = { body: typeof body === "object" ? JSON.stringify(body) : body };
	try {
		return await request(method, path, init);
	} catch (thrown) {
		// Laravel has changed nothing: its session has expired under the open page, and the token with it.
		if (problemOf(thrown).status !== 419) throw thrown;
		await loadSession();
		return request(method, path, init);
	}
}

/**
 * Makes everything that polls ask again now.
 * @returns {void}
 */
export function changed() {
	events.dispatchEvent(new Event("change"));
}

/**
 * @template T
 * @param {string} method
 * @param {string} path
 * @param {RequestInit} init
 * @returns {Promise<T>}
 */
async function request(method, path, init) {
	// However they are escaped, a browser takes these for steps, and would ask for another path.
	if (/\/\.\.?(?:[/?]|$)/.test(path)) throw new Problem(400, 'A browser cannot ask for the names "." and "..".');

	const headers = new Headers({ Accept: "application/json" });
	const secret = storedSecret();
	if (secret) headers.set("Authorization", `Bearer ${secret}`);
	if (method === "GET") {
		markUnsampled(headers);
	} else {
		headers.set("Content-Type", "application/json");
		if (session.csrf_token) headers.set("X-CSRF-TOKEN", session.csrf_token);
	}

	const doubt = method === "GET" ? "" : " The change may have been made, or may still be: look before you try again.";
	const signal = AbortSignal.any([AbortSignal.timeout(answerWithin), ...(init.signal ? [init.signal] : [])]);
	let response;
	let text;
	try {
		response = await fetch(new URL(path, root), { ...init, method, headers, signal });
		text = await response.text();
	} catch {
		throw new Problem(0, `The node does not answer.${doubt}`);
	}

	const doc = parsed(text);
	if (response.ok && (doc !== undefined || response.status === 204)) return doc;
	if ([401, 403].includes(response.status) && path !== "session") events.dispatchEvent(new Event("refused"));
	// A proxy that has given up may have passed the request on.
	const said = doc?.message ?? `The answer (${response.status}) is not one of pogod's.`;
	const foreign = doubt && response.status >= 500 ? `${String(said).replace(/\.$/, "")}.${doubt}` : said;
	throw new Problem(response.status, doc?.detail ?? foreign, doc);
}

/** @param {string} text @returns {any} undefined if it is not JSON */
function parsed(text) {
	try {
		return JSON.parse(text);
	} catch {
		return undefined;
	}
}

/**
 * Asks the tracers of an application that serves the page not to record a request. Polls would fill them.
 * @param {Headers} headers
 * @returns {void}
 */
function markUnsampled(headers) {
	const ids = `${randomHex(16)}-${randomHex(8)}`; // of a trace, and of a span
	headers.set("traceparent", `00-${ids}-00`);
	headers.set("sentry-trace", `${ids}-0`);
}

/** @param {number} bytes @returns {string} */
function randomHex(bytes) {
	return Array.from(crypto.getRandomValues(new Uint8Array(bytes)), (b) => b.toString(16).padStart(2, "0")).join("");
}

/** The secret where a browser lets a page store nothing. */
let unstored = "";

/** @returns {string} */
function storedSecret() {
	try {
		return localStorage.getItem(secretKey) ?? unstored;
	} catch {
		return unstored;
	}
}

/** @param {string} secret "" forgets it @returns {void} */
function storeSecret(secret) {
	unstored = "";
	try {
		if (secret) localStorage.setItem(secretKey, secret);
		else localStorage.removeItem(secretKey);
	} catch {
		unstored = secret;
	}
}

/**
 * Asks who we are. A secret that has ended is forgotten.
 * @returns {Promise<Api.Identity>}
 */
export async function loadSession() {
	const asked = storedSecret();
	try {
		/** @type {Api.Identity} */
		const identity = await get("session");
		if (storedSecret() === asked) return (session = identity);
	} catch (thrown) {
		const { status, message } = problemOf(thrown);
		if (status !== 401 || !asked) throw thrown;
		if (storedSecret() === asked) endSession(message);
	}
	return loadSession(); // the secret has changed meanwhile, here or in another tab
}

/** @param {string} why @returns {void} */
function endSession(why) {
	storeSecret("");
	session = { ...session, name: "", role: "", session: false };
	farewell = why;
}

/** @param {{token: string} | {code: string}} proof @returns {Promise<void>} */
export async function signIn(proof) {
	/** @type {{secret: string}} */
	const opened = await send("POST", "session", proof);
	storeSecret(opened.secret);
	farewell = "";
}

/**
 * The browser is signed out when this returns, and the node has been told when the promise is kept.
 * @returns {Promise<void>}
 */
export async function signOut() {
	const told = send("DELETE", "session");
	endSession("");
	try {
		await told;
	} catch (thrown) {
		if (problemOf(thrown).status === 401 || storedSecret()) return;
		farewell = "This browser is signed out. The node has not confirmed it, and may still keep the session.";
	}
}
