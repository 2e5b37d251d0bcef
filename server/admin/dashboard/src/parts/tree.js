// Draws a payload as a tree. A branch is drawn only when it is open, so a large payload costs little.
import { useMemo, useState } from "preact/hooks";
import { count, plural } from "../format.js";
import { hidden, isSecret, opened, withoutSecrets } from "../payload.js";
import { html } from "./html.js";

/** @typedef {import("../payload.js").Value} Value */

const membersAtOnce = 100;
const longText = 600;

/** @param {{value: Value, depth?: number}} props @returns {Drawn} */
export function Tree({ value, depth = 0 }) {
	const [shown, setShown] = useState(membersAtOnce);
	const { members } = value;
	if (!members) return html`<${Leaf} value=${value} />`;

	// Small branches begin open.
	const open = depth < 4 && members.length <= 24;
	// After a failure, Symfony's stamps would push the message off the screen.
	const closed = value.text.endsWith("\\Messenger\\Envelope") ? "stamps" : undefined;
	const showMore = () => setShown(shown + 10 * membersAtOnce);

	return html`<ul>
		${members.slice(0, shown).map(([name, member]) => html`
			<${Member} name=${name} value=${member} depth=${depth} open=${open && name !== closed} />
		`)}
		${members.length > shown && html`<li>
			<button class="link" onClick=${showMore}>${count(members.length - shown)} more</button>
		</li>`}
		${members.length === 0 && html`<li class="muted">empty</li>`}
	</ul>`;
}

/** @param {{name: string, value: Value, depth: number, open: boolean}} props @returns {Drawn} */
function Member({ name, value: raw, depth, open: begins }) {
	const value = useMemo(() => opened(raw), [raw]);
	const [open, setOpen] = useState(begins && (depth < 2 || (value.members?.length ?? 0) <= 8));
	const [revealed, setRevealed] = useState(false);
	const key = html`<bdi class="name">${name}</bdi>`;

	if (isSecret(name) && !revealed && value.text !== "null") {
		const reveal = () => setRevealed(true);
		return html`<li>
			${key} ${hidden} <button class="link" aria-label="Show ${name}" onClick=${reveal}>Show</button>
		</li>`;
	}
	if (!value.members) return html`<li>${key} <${Leaf} value=${value} revealed=${revealed} /></li>`;

	const size = plural(value.members.length, value.kind === "list" ? "item" : "key");
	if (value.members.length === 0) return html`<li>${key} <span class="muted">${value.text || "empty"}</span></li>`;

	const onToggle = (/** @type {{currentTarget: HTMLDetailsElement}} */ e) => setOpen(e.currentTarget.open);
	return html`<li>
		<details open=${open} onToggle=${onToggle}>
			<summary>${key} <span class="muted">${value.text || size}</span></summary>
			${open && html`<${Tree} value=${value} depth=${depth + 1} />`}
		</details>
	</li>`;
}

/** @param {{value: Value, revealed?: boolean}} props @returns {Drawn} */
function Leaf({ value: { kind, text }, revealed = false }) {
	const [whole, setWhole] = useState(false);
	const beginning = text.slice(0, longText);
	const shown = whole ? text : revealed ? beginning : withoutSecrets(beginning);

	return html`<bdi class=${kind}>${shown || '""'}</bdi>
		${shown !== text && html`${" "}<button class="link" onClick=${() => setWhole(true)}>Show all</button>`}`;
}
