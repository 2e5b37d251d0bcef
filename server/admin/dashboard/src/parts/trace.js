// Why something has failed: the application's own line first, then the frames, the causes and the text as it was kept.
import { useMemo, useRef } from "preact/hooks";
import { plural } from "../format.js";
import { inRuns, ownLine, readTrace } from "../trace.js";
import { say } from "./action.js";
import { html } from "./html.js";
import { Name, Text } from "./layout.js";

/** @typedef {import("../trace.js").Frame} Frame */
/** @typedef {import("../trace.js").Thrown} Thrown */

/**
 * @param {{text: string, line?: string, open?: boolean}} props
 * line is the application's own, which the text may have lost; open: it shows the stack trace at once
 * @returns {Drawn}
 */
export function Reason({ text, line, open }) {
	const trace = useMemo(() => readTrace(text), [text]);
	if (!trace) return html`<${AsItIs} text=${text} line=${line} open=${open} />`;

	const [last, ...causes] = trace.chain;
	return html`<div class="trace">
		<p class="why"><${Headline} of=${last} /></p>
		<${Culprit} trace=${trace} line=${line} />
		${last.frames.length > 1 && html`<details open=${open}>
			<summary>Stack trace</summary>
			<${Frames} of=${last} />
		</details>`}
		${causes.map((cause) => html`<details class="cause">
			<summary>Caused by <${Headline} of=${cause} /></summary>
			<${Frames} of=${cause} />
		</details>`)}
		<${Original} title="Original text" text=${text}>
			${trace.root && html`<span>The paths above are relative to <bdi>${trace.root}</bdi>.</span>`}
		<//>
	</div>`;
}

/**
 * A reason in words, or the trace of another language.
 * @param {{text: string, line?: string, open?: boolean}} props
 * @returns {Drawn}
 */
function AsItIs({ text, line, open }) {
	const [first, ...rest] = text.replace(/^Laravel: /, "").trimEnd().split("\n");

	return text && html`<div class="trace">
		<p class="why">${first}</p>
		${line && html`<${KeptLine} line=${line} />`}
		${rest.length > 0 && html`<${Original} title="Whole text" text=${text} open=${open} />`}
	</div>`;
}

/** @param {{of: Thrown}} props @returns {Drawn} */
function Headline({ of: { name, message } }) {
	return html`${name && html`<b><${Name} name=${name} /></b>`}${name && message && ": "}<bdi>${message}</bdi>`;
}

/** @param {{line: string}} props @returns {Drawn} */
function KeptLine({ line }) {
	return html`<p class="culprit">
		<span class="muted">In your code</span> <bdi class="file">${breakable(line)}</bdi>
	</p>`;
}

/** @param {string} path @returns {Drawn[]} */
const breakable = (path) => path.split(/(?<=\/)/).map((part) => html`${part}<wbr />`);

/** @param {{trace: import("../trace.js").Trace, line?: string}} props @returns {Drawn} */
function Culprit({ trace, line }) {
	const own = ownLine(trace);
	if (own) return html`<p class="culprit"><span class="muted">In your code</span> <${Line} of=${own} /></p>`;
	if (line) return html`<${KeptLine} line=${line} />`;

	const thrown = trace.chain.find(({ frames }) => frames.length > 0);
	const isCut = trace.chain.some(({ cut }) => cut);
	return html`<p class="culprit foreign">
		<span class="muted">In vendor code${isCut && ". The trace was cut off before your code."}</span>
		${" "}<${Line} of=${thrown?.frames[0]} />
	</p>`;
}

/** @param {{of: Frame}} props @returns {Drawn} */
function Line({ of: { file, line, within } }) {
	const path = file ? breakable(`${file}:${line}`) : "PHP itself";
	return html`<bdi class="file">${path}</bdi>
		${" "}<bdi class="within">${within}</bdi>`;
}

/** @param {{of: Thrown}} props @returns {Drawn} */
function Frames({ of: { frames, cut } }) {
	/** @param {Frame} frame @returns {Drawn} */
	const draw = (frame) => html`<li class=${frame.own ? "frame own" : "frame"}><${Line} of=${frame} /></li>`;

	return html`<ol class="calls">
		${inRuns(frames).map((run) => (run[0].own || frames.length === 1 ? draw(run[0]) : html`<li><details>
			<summary>${plural(run.length, "vendor frame")}</summary>
			<ol>${run.map(draw)}</ol>
		</details></li>`))}
		${cut && html`<li class="muted">The outer frames were not kept.</li>`}
	</ol>`;
}

/** @param {{title: string, text: string, open?: boolean, children?: Drawn}} props @returns {Drawn} */
function Original({ title, text, open, children }) {
	const box = useRef(/** @type {HTMLElement | null} */ (null));

	/** @returns {Promise<void>} */
	async function copy() {
		try {
			await navigator.clipboard.writeText(text);
			say({ text: "Copied the text." });
		} catch {
			// Only a page on HTTPS or on loopback has a clipboard.
			getSelection()?.selectAllChildren(/** @type {Element} */ (box.current?.querySelector("pre")));
			say({ text: "The text is selected. Copy it with your browser." });
		}
	}

	return html`<details class="original" ref=${box} open=${open}>
		<summary>${title}</summary>
		<${Text} label=${title}>${text}<//>
		<p class="muted"><button class="small" onClick=${copy}>Copy the text</button> ${children}</p>
	</details>`;
}

/** @param {{text: string, open?: boolean}} props @returns {Drawn} */
export function Output({ text, open }) {
	// eslint-disable-next-line no-control-regex -- the colours of a terminal
	const plain = text.replace(/\x1b\[[\d;]*m/g, "").trimEnd();

	return plain && html`<details open=${open}>
		<summary>Output</summary>
		<${Text} label="Output">${plain}<//>
	</details>`;
}
