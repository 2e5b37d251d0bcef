// A change that needs some values first.
import { useState } from "preact/hooks";
import { changed, mayOperate, problemOf } from "../api.js";
import { sentence, span } from "../format.js";
import { openDialog, say } from "./action.js";
import { html } from "./html.js";
import { Note } from "./layout.js";

/**
 * @typedef {object} FormProps
 * @property {Drawn} title
 * @property {string} verb
 * @property {(values: Record<string, string>) => Promise<string | import("./action.js").Message>} act
 * gets the fields by name, and says what it did
 * @property {Drawn} children the fields
 */

/**
 * A button that opens a form. It exists only for those who may operate.
 * @param {FormProps & {label: string, of: string, style?: string}} props
 * @returns {Drawn}
 */
export function FormButton({ label, of, style, ...form }) {
	if (!mayOperate()) return null;

	const open = () => openDialog((close) => html`<${Form} ...${form} close=${close} />`);
	return html`<button class=${style} aria-label="${label} ${of}" onClick=${open}>${label}</button>`;
}

/**
 * It stays open if the node refuses, so that a mistake can be mended.
 * @param {FormProps & {close: () => void}} props
 * @returns {Drawn}
 */
function Form({ title, verb, act, children, close }) {
	const [busy, setBusy] = useState(false);
	const [refusal, setRefusal] = useState("");

	/** @param {SubmitEvent} event @returns {Promise<void>} */
	async function onSubmit(event) {
		event.preventDefault();
		if (busy) return;

		const form = /** @type {HTMLFormElement} */ (event.target);
		const values = Object.fromEntries([...new FormData(form)].map(([name, value]) => [name, String(value).trim()]));
		setBusy(true);
		try {
			const done = await act(values);
			say(typeof done === "string" ? { text: done } : done);
			if (form.isConnected) close(); // or another dialog may be open by now
		} catch (thrown) {
			const text = sentence(inWordsOf(form, problemOf(thrown).message));
			if (form.isConnected) setRefusal(text);
			else say({ text, bad: true });
		}

		setBusy(false);
		changed();
	}

	return html`<form onSubmit=${onSubmit}>
		<h2 id="question">${title}</h2>
		${children}
		${refusal && html`<div role="alert"><${Note} tone="bad">${refusal}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${close}>Cancel</button>
			<button class="primary" aria-disabled=${busy}>${verb}</button>
		</div>
	</form>`;
}

/**
 * A refusal names the members of the request, and a form calls them by their labels.
 * @param {HTMLFormElement} form
 * @param {string} refusal
 * @returns {string}
 */
function inWordsOf(form, refusal) {
	return refusal.replace(/\b[a-z]+_[a-z_]+\b/g, (name) => {
		return form.querySelector(`.field:has([name=${name}]) > span`)?.textContent.toLowerCase() ?? name;
	});
}

/** @param {{label: string, children: Drawn}} props @returns {Drawn} */
export function Field({ label, children }) {
	return html`<label class="field"><span>${label}</span>${children}</label>`;
}

/** In seconds. */
const spans = [60, 300, 900, 3600, 4 * 3600, 12 * 3600, 86_400, 7 * 86_400];

/**
 * The field "for", in seconds.
 * @param {{endless?: boolean}} props endless: it also offers 0 for no end, and begins with that
 * @returns {Drawn}
 */
export function HowLong({ endless }) {
	const [chosen, setChosen] = useState(endless ? "0" : "900");
	/** @param {{currentTarget: HTMLSelectElement}} event @returns {void} */
	const onChange = (event) => setChosen(event.currentTarget.value);

	return html`<${Field} label="How long">
		<select name="for" value=${chosen} onChange=${onChange}>
			${endless && html`<option value="0">Until it is resumed</option>`}
			${spans.map((seconds) => html`<option value=${seconds}>${span(seconds)}</option>`)}
		</select>
	<//>`;
}
