// What a job was given, and what it has left.
import { useMemo, useState } from "preact/hooks";
import { bytes } from "../format.js";
import { ownData } from "../jobdata.js";
import { isEncrypted, parse, parseJSON } from "../payload.js";
import { html } from "../parts/html.js";
import { Card, Note, Text } from "../parts/layout.js";
import { Tree } from "../parts/tree.js";

/** @param {{job: Api.Job, kept: number}} props kept is in bytes @returns {Drawn} */
export function Payload({ job: { payload, payload_bytes: size }, kept }) {
	const [raw, setRaw] = useState(false);
	const [whole, setWhole] = useState(false);
	const data = useMemo(() => ownData(payload), [payload]);
	const value = useMemo(() => (data && !whole ? data : parse(payload)), [payload, whole]);

	const aside = html`${kept < size ? `the first ${bytes(kept)} of ${bytes(size)}` : bytes(size)}
		${data && !raw && html`
			<button class="link" onClick=${() => setWhole(!whole)}>${whole ? "Job data" : "Whole payload"}</button>
		`}
		<button class="link" onClick=${() => setRaw(!raw)}>${raw ? "Show as a tree" : "Show as text"}</button>`;

	// The key keeps a secret that was revealed in one tree from revealing another in the next.
	return html`<${Card} title="Payload" aside=${aside}>
		${kept < size && html`<${Note} tone="calm">The rest was not kept, so this job cannot run again as it is.<//>`}
		${raw
			? html`<${Text} label="Payload">${payload}<//>`
			: html`<div class="tree"><${Tree} key=${whole} value=${value} /></div>`}
	<//>`;
}

/** @param {{text: string}} props text is JSON @returns {Drawn} */
export function Result({ text }) {
	const value = useMemo(() => parseJSON(text), [text]);

	return html`<${Card} title="Result">
		${isEncrypted(text)
			? html`<p class="inside muted">It is encrypted. Only the application can read it.</p>`
			: html`<div class="tree"><${Tree} value=${value} /></div>`}
	<//>`;
}
