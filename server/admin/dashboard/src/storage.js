// What the browser keeps for this page.

/** @param {(storage: Storage) => string | null | void} use @returns {string | null} */
export function withStorage(use) {
	try {
		return use(localStorage) ?? null;
	} catch {
		return null; // the browser lets this page store nothing
	}
}
