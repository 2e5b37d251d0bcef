import { useLayoutEffect, useState } from "preact/hooks";
import { replace, to } from "../address.js";
import { farewell, mayRead, problemOf, session, signIn } from "../api.js";
import { sentence } from "../format.js";
import { withStorage } from "../storage.js";
import { html } from "../parts/html.js";
import { Heading, Note } from "../parts/layout.js";
import { logo } from "../parts/navigation.js";

/** Holds the address that had to wait for a sign-in, because a link from the command line opens in another tab. */
const wantedKey = `pogod wanted ${location.pathname}`;

/** Milliseconds for which that address is kept. */
const wantedFor = 10 * 60_000;

/** @param {string} address @returns {void} */
function want(address) {
	withStorage((storage) => storage.setItem(wantedKey, `${Date.now()} ${address}`));
}

/** @returns {string} "" if no view is waited for */
function takeWanted() {
	const [, at, address = ""] = /^(\d+) (.*)$/.exec(withStorage((storage) => storage.getItem(wantedKey)) ?? "") ?? [];
	withStorage((storage) => storage.removeItem(wantedKey));
	return Date.now() - Number(at) < wantedFor ? address : "";
}

/**
 * Stands in for every view until one has signed in, so a shared address leads to its view afterwards.
 * @param {{address: import("../address.js").Address, onDone: () => Promise<void>}} props
 * @returns {Drawn}
 */
export function SignIn({ address: { view, params }, onDone }) {
	const [state, setState] = useState({ busy: false, refusal: "" });

	/** @param {{token: string} | {code: string}} proof @returns {Promise<void>} */
	async function submit(proof) {
		setState({ busy: true, refusal: "" });
		try {
			await signIn(proof);
			await onDone();

			const wanted = takeWanted();
			if (view === "sign-in") replace(params.view ? `#/${params.view}` : wanted || to(""));
		} catch (thrown) {
			setState({ busy: false, refusal: sentence(problemOf(thrown).message) });
		}
	}

	useLayoutEffect(() => {
		if (view !== "sign-in") want(to(view, params));
	}, [view, params]);

	useLayoutEffect(() => {
		if (view !== "sign-in" || !params.code) return;
		replace(to("sign-in", { view: params.view })); // the code does not stay in the browser's history
		submit({ code: params.code });
	}, [params.code]);

	/** @param {SubmitEvent} event @returns {void} */
	function onSubmit(event) {
		event.preventDefault();
		const token = new FormData(/** @type {HTMLFormElement} */ (event.target)).get("token");
		if (!state.busy) submit({ token: String(token).trim() });
	}

	return html`<main class="alone" aria-busy=${state.busy}>
		<img src=${logo} alt="" width="36" height="36" />
		<${Heading} title="Sign in to pogod" />
		<div role="alert">
			${state.refusal && html`<${Note} tone="bad">${state.refusal}<//>`}
			${!state.refusal && farewell && html`<${Note} tone="warn">${sentence(farewell)}<//>`}
		</div>
		${session.tokens && html`<form onSubmit=${onSubmit}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required pattern=".*\\S.*" autofocus />
			<button class="primary" aria-disabled=${state.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${session.tokens ? "Or run " : "Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!session.tokens && html`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${mayRead() && !state.busy && html`<p><a href=${to("")}>Go on as ${session.name}</a></p>`}
	</main>`;
}
