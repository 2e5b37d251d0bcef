// Buttons that change something, the question before a change that cannot be undone, and the message after it.
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { changed, mayOperate, pathOf, problemOf, send } from "../api.js";
import { sentence } from "../format.js";
import { html } from "./html.js";
import { Icon } from "./icon.js";

/** @typedef {{text: string, href?: string, bad?: boolean}} Message href leads to a job */
/** @typedef {(close: () => void) => Drawn} Content of a dialog */

// Both are drawn by Overlays, so that they outlive the row whose button was pressed.
/** @type {(message: Message | undefined) => void} */
let showMessage = () => {};
/** @type {(dialog: {content: Content} | undefined) => void} */
let showDialog = () => {};

/** @param {Content} content @returns {void} */
export function openDialog(content) {
	showDialog({ content });
}

/** @param {Message} message @returns {void} */
export function say(message) {
	showMessage(message);
}

/** @returns {Drawn} */
export function Overlays() {
	const [message, setMessage] = useState(/** @type {Message | undefined} */ (undefined));
	const [dialog, setDialog] = useState(/** @type {{content: Content} | undefined} */ (undefined));
	const element = useRef(/** @type {HTMLDialogElement | null} */ (null));
	[showMessage, showDialog] = [setMessage, setDialog];

	useEffect(() => {
		const timer = message && !message.bad ? setTimeout(setMessage, 8000, undefined) : 0;
		return () => clearTimeout(timer);
	}, [message]);

	const close = () => element.current?.close();
	useLayoutEffect(() => {
		if (dialog) element.current?.showModal();
		addEventListener("hashchange", close);
		return () => removeEventListener("hashchange", close);
	}, [dialog]);

	const onClose = () => element.current?.open || setDialog(undefined);
	return html`<dialog ref=${element} aria-labelledby="question" onClose=${onClose}>${dialog?.content(close)}</dialog>
		<div class="messages" role="status">
			${message && html`<div class="message ${message.bad ? "bad" : ""}">
				<${Icon} name=${message.bad ? "bad" : "good"} />
				<span>${message.text} ${message.href && html`<a href=${message.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${() => setMessage(undefined)}>
					<${Icon} name="close" />
				</button>
			</div>`}
		</div>`;
}

/**
 * A button that exists only for those who may operate.
 * @param {object} props
 * @param {string} props.verb
 * @param {string} [props.of] what it acts on, where a screen reader could not tell
 * @param {() => Promise<Message>} props.act
 * @param {[string, Drawn, string?]} [props.ask] a question to answer first, what follows from a yes, and the no
 * @param {string} [props.style]
 * @param {Drawn} [props.children] shown in place of the verb
 * @returns {Drawn}
 */
export function Action({ verb, of, act, ask, style, children }) {
	const [busy, setBusy] = useState(false);
	if (!mayOperate()) return null;

	/** @returns {Promise<void>} */
	async function run() {
		setBusy(true);
		try {
			showMessage(await act());
		} catch (thrown) {
			showMessage({ text: sentence(problemOf(thrown).message), bad: true });
		}

		setBusy(false);
		changed();
	}

	/** @type {Content} */
	const question = (close) => html`<h2 id="question">${ask?.[0]}</h2>
		<p>${ask?.[1]}</p>
		<div class="actions">
			<button onClick=${close}>${ask?.[2] ?? "Keep it"}</button>
			<button class=${style === "primary" ? style : "danger"} onClick=${() => (close(), run())}>${verb}</button>
		</div>`;

	const press = ask ? () => openDialog(question) : run;
	return html`<button class=${style} aria-label=${of && `${verb} ${of}`} title=${children ? verb : undefined}
			aria-disabled=${busy} onClick=${busy ? undefined : press}>
		${children ?? verb}
	</button>`;
}

/**
 * @param {{kind: "queues" | "schedules", name: string, paused: boolean, style?: string}} props
 * @returns {Drawn}
 */
export function PauseButton({ kind, name, paused, style }) {
	const act = async () => {
		await send("POST", pathOf(kind, name, paused ? "resume" : "pause"));
		return { text: paused ? `Resumed ${name}.` : `Paused ${name}. What runs now will finish.` };
	};

	return html`<${Action} verb=${paused ? "Resume" : "Pause"} of=${name} act=${act} style=${style} />`;
}
