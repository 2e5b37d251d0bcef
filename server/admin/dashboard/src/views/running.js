// What a running job does now: its output so far, and on request its PHP stack.
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { get, pathOf, problemOf } from "../api.js";
import { sentence } from "../format.js";
import { often, usePoll } from "../poll.js";
import { html } from "../parts/html.js";
import { Card, Note, When } from "../parts/layout.js";
import { isOffer, remoteName } from "../parts/remote.js";

/** @param {{job: Api.Job, take: boolean}} props take: show the stack without being asked @returns {Drawn} */
export function Running({ job: { queue, id, worker }, take }) {
	if (isOffer(worker)) return null;

	const path = pathOf("queues", queue, "jobs", id);
	const remote = !!remoteName(worker);
	return html`<div class="running">
		<${OutputSoFar} path="${path}/output" remote=${remote} />
		${!remote && html`<${Stack} path="${path}/stack" take=${take} />`}
	</div>`;
}

/** It gives no advice, because the node does not know whether the application sends its log. @returns {Drawn} */
export function NoOutput() {
	return html`<p class="muted">Nothing was logged to pogod.</p>`;
}

/** @param {{path: string, take: boolean}} props @returns {Drawn} */
function Stack({ path, take }) {
	const [requests, setRequests] = useState(Number(take));
	const [taken, setTaken] = useState(/** @type {{request: number, stack?: Api.JobStack, problem?: string}} */ ({
		request: 0,
	}));

	useEffect(() => {
		if (requests === 0) return undefined;

		const asking = new AbortController();
		get(path, asking.signal).then(
			(stack) => setTaken({ request: requests, stack }),
			(thrown) => asking.signal.aborted || setTaken({ request: requests, problem: problemOf(thrown).message }),
		);
		return () => asking.abort();
	}, [path, requests]);

	const { stack, problem } = taken;
	const waits = taken.request !== requests;
	const why = problem ?? stack?.unavailable;
	const ask = () => waits || setRequests(requests + 1);
	const button = html`<button class="small" aria-disabled=${waits} onClick=${ask}>
		${taken.request === 0 ? "Show the stack" : "Look again"}
	</button>`;

	return html`<${Card} title="Where it is now" aside=${button}>
		<div class="inside" aria-live="polite" aria-busy=${waits}>
			${taken.request === 0 && html`<p class="muted">
				${waits ? "Asking its process…" : "Its PHP stack shows the line. The job is not disturbed."}
			</p>`}
			${why && html`<${Note} tone="warn">There is no stack: ${why}.<//>`}
			${stack && !why && html`<${Place} stack=${stack} />`}
		</div>
		${stack && !why && html`<${Frames} stack=${stack} />`}
	<//>`;
}

/** @param {Api.StackFrame} frame @returns {boolean} whether it is the application's own code */
const isOwn = ({ file }) => file !== "" && !file.includes("/vendor/");

/**
 * Says in one line where the job is. In a framework the innermost frames are seldom the application's.
 * @param {{stack: Api.JobStack}} props
 * @returns {Drawn}
 */
function Place({ stack: { frames, at, approximate } }) {
	const own = frames.find(isOwn) ?? frames.find(({ file }) => file);
	const line = own && html`${own === frames[0] ? " at " : ", called from "}
		<b><bdi>${own.file.split("/").at(-1)}</bdi>, line ${own.line}</b>`;

	return html`<p class="place">In <code>${frames[0].function}</code>${line}</p>
		<p class="muted">Seen <${When} at=${at} />.${approximate && " The job may be further on than this line."}</p>`;
}

/** @param {{stack: Api.JobStack}} props @returns {Drawn} */
function Frames({ stack: { frames, cut } }) {
	return html`<div class="inside"><div class="frames" tabindex="0" role="group" aria-label="Stack">
		<ol>
			${frames.map((frame) => html`<li class=${isOwn(frame) ? "own" : ""}>
				<bdi>${frame.function}</bdi>
				${frame.file && html`<bdi class="muted">${frame.file}:${frame.line}</bdi>`}
			</li>`)}
		</ol>
		${cut && html`<p class="muted">The outer frames are left out.</p>`}
	</div></div>`;
}

/** How near to its end, in pixels, the output must be scrolled to follow new lines. */
const nearTheEnd = 8;

/** @param {{path: string, remote: boolean}} props @returns {Drawn} */
function OutputSoFar({ path, remote }) {
	/** @type {import("../poll.js").Polled<Api.JobOutput>} */
	const { data, problem } = usePoll(path, often);
	// eslint-disable-next-line no-control-regex -- the colours of a terminal
	const text = data?.output.replace(/\x1b\[[\d;]*m/g, "").trimEnd();

	const box = useRef(/** @type {HTMLElement | null} */ (null));
	const follows = useRef(true);
	useLayoutEffect(() => {
		if (follows.current) box.current?.scrollTo(0, box.current.scrollHeight);
	}, [text]);
	const onScroll = () => {
		const { scrollHeight = 0, scrollTop = 0, clientHeight = 0 } = box.current ?? {};
		follows.current = scrollHeight - scrollTop - clientHeight < nearTheEnd;
	};

	// The node calls a remote job's output unavailable until some is reported.
	const unavailable = !(remote && data?.running) && data?.unavailable;
	const why = data ? unavailable && `No output can be shown: ${unavailable}` : problem?.message;
	const instead = why ? html`<p class="muted">${sentence(why)}</p>` : data && html`<${NoOutput} />`;

	return html`<${Card} title="Output so far"><div class="inside">
		${text
			? html`<pre ref=${box} onScroll=${onScroll} tabindex="0" role="group"
				aria-label="Output so far">${text}</pre>`
			: instead}
	</div><//>`;
}
