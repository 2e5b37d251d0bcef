// Adapts the theme's search to this manual. It runs before the theme's script, which reads window.__search.

/**
 * @typedef {object} SearchGlobals
 * @property {{transform: (query: string) => string, index?: Promise<unknown>}} __search
 * @property {unknown} __index the search's index, from search/search_index.js
 * @property {string} __worker the source of the search's worker, from the same file
 */
const page = /** @type {Window & typeof globalThis & SearchGlobals} */ (window);

// The search reads these characters as operators. Here they are parts of a name, as in "queue:work --once".
page.__search = { transform: (/** @type {string} */ query) => query.replace(/[:?^~"]|(^|\s)[+-]+/g, " ").trim() };

// A page from a disk may load scripts, but may neither fetch the index nor start a worker from a file.
if (location.protocol === "file:") {
	const script = /** @type {HTMLScriptElement} */ (document.currentScript);
	document.write(`<script src="${new URL("search/search_index.js", script.src)}"></script>`);

	Object.defineProperty(page.__search, "index", { get: () => Promise.resolve(page.__index) });
	page.Worker = class extends Worker {
		constructor() {
			super(URL.createObjectURL(new Blob([page.__worker])));
		}
	};
}
