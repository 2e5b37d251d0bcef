// Reads what PHP's serialize() writes into a tree of texts. Nothing becomes an object.

/** @typedef {import("./payload.js").Value} Value */

const deepest = 64;

/**
 * @param {string} text
 * @returns {Value | undefined} undefined: it is not that form, or it is cut off
 */
export const unserialize = (text) => read(text, { lenient: false });

/** @param {string} text @returns {Value | undefined} what comes before a cut or a fault, with a mark in its place */
export const unserializeBeginning = (text) => read(text, { lenient: true });

/** @param {string} text @param {{lenient: boolean}} how @returns {Value | undefined} */
function read(text, { lenient }) {
	if (!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(text)) return undefined;
	const reader = new Reader(text, lenient);
	try {
		const value = reader.value(0);
		return reader.atEnd() ? value : undefined;
	} catch (thrown) {
		if (thrown instanceof SyntaxError) return undefined;
		throw thrown;
	}
}

const decoder = new TextDecoder("utf-8", { ignoreBOM: true });

/** PHP counts lengths in bytes. */
class Reader {
	#bytes;
	#lenient;
	#at = 0;
	#gaveUp = false;

	/** @param {string} text @param {boolean} lenient */
	constructor(text, lenient) {
		this.#lenient = lenient;
		this.#bytes = new TextEncoder().encode(text);
	}

	/** @returns {boolean} */
	atEnd() {
		return this.#gaveUp || this.#at === this.#bytes.length;
	}

	/** @param {number} depth @returns {Value} */
	value(depth) {
		const type = this.#take(2);
		if (depth > deepest) throw new SyntaxError("too deep");

		switch (type) {
			case "N;":
				return { kind: "literal", text: "null" };
			case "b:":
				return { kind: "literal", text: String(this.#until(";") === "1") };
			case "i:":
			case "d:":
				return { kind: "literal", text: this.#until(";") };
			case "r:":
			case "R:":
				return { kind: "literal", text: `the same as value ${this.#until(";")}` };
			case "s:":
				return { kind: "string", text: this.#counted('"', '";') };
			case "E:":
				return { kind: "literal", text: this.#counted('"', '";').replace(":", "::") };
			case "a:": {
				const members = this.#members(depth);
				return { kind: members.every(([key], i) => key === String(i)) ? "list" : "object", text: "", members };
			}
			case "O:":
				return { kind: "object", text: this.#counted('"', '":'), members: this.#members(depth) };
			case "C:": {
				const text = this.#counted('"', '":');
				return { kind: "object", text, members: [["data", { kind: "string", text: this.#counted("{", "}") }]] };
			}
		}
		throw new SyntaxError("an unknown type");
	}

	/** @param {number} depth @returns {[string, Value][]} */
	#members(depth) {
		const n = this.#length();
		this.#expect("{");

		/** @type {[string, Value][]} */
		const members = [];
		let key = "…";
		try {
			while (members.length < n) {
				key = this.#key(depth + 1);
				members.push([key, this.value(depth + 1)]);
				if (this.#gaveUp) return members;
				key = "…";
			}
			this.#expect("}");
		} catch (thrown) {
			if (!this.#lenient || !(thrown instanceof SyntaxError)) throw thrown;
			this.#gaveUp = true;
			members.push([key, { kind: "literal", text: "cut off" }]);
		}
		return members;
	}

	/** @param {number} depth @returns {string} */
	#key(depth) {
		// A private or protected property has its class or a star before its name, between two zero bytes.
		const { text } = this.value(depth);
		return text.startsWith("\0") ? text.slice(text.lastIndexOf("\0") + 1) : text;
	}

	/** @param {string} open @param {string} close @returns {string} */
	#counted(open, close) {
		const n = this.#length();
		this.#expect(open);
		const text = this.#take(n);
		this.#expect(close);
		return text;
	}

	/** @returns {number} */
	#length() {
		const digits = this.#until(":");
		if (!/^\d{1,9}$/.test(digits)) throw new SyntaxError("no length");
		return Number(digits);
	}

	/** @param {string} end @returns {string} */
	#until(end) {
		const text = this.#take(this.#bytes.indexOf(end.charCodeAt(0), this.#at) - this.#at);
		this.#at++;
		return text;
	}

	/** @param {string} text @returns {void} */
	#expect(text) {
		if (this.#take(text.length) !== text) throw new SyntaxError(`no ${text}`);
	}

	/** @param {number} n @returns {string} */
	#take(n) {
		if (n < 0 || this.#at + n > this.#bytes.length) throw new SyntaxError("cut off");
		return decoder.decode(this.#bytes.subarray(this.#at, (this.#at += n)));
	}
}
