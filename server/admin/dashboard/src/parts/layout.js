// The pieces that all views are made of.
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { here, replace, to } from "../address.js";
import { session } from "../api.js";
import { count, moment, none, relative, sentence, unix } from "../format.js";
import { html } from "./html.js";
import { Icon } from "./icon.js";

/** @typedef {"good" | "warn" | "bad" | "calm" | "accent"} Tone */

/**
 * @param {{title: string, above?: [string, string], badge?: Drawn, children?: Drawn}} props
 * above: the name and address of the view that this one belongs to
 * @returns {Drawn}
 */
export function Heading({ title, above, badge, children }) {
	useEffect(() => {
		document.title = `${title} · ${session.application?.name ?? "pogod"}`;
	}, [title]);

	return html`<header class="heading">
		<div class="title">
			${above && html`<a class="above" href=${above[1]}>${above[0]}</a>`}
			<div><h1><bdi>${title}</bdi></h1>${badge}</div>
		</div>
		<div class="actions">${children}</div>
	</header>`;
}

/** @param {{title?: Drawn, aside?: Drawn, children: Drawn}} props @returns {Drawn} */
export function Card({ title, aside, children }) {
	return html`<section class="card">
		${title && html`<header><h2>${title}</h2><div class="aside">${aside}</div></header>`} ${children}
	</section>`;
}

/**
 * @param {{label: string, value: Drawn, note?: Drawn, href?: string, tone?: Tone}} props
 * @returns {Drawn}
 */
export function Figure({ label, value, note, href, tone }) {
	return html`<${href ? "a" : "div"} class="figure" href=${href}>
		<span class="label">${label}</span>
		<span class="value ${tone ?? ""}">${value}</span>
		<span class="note">${note}</span>
	<//>`;
}

/** @param {{tone?: Tone, children: Drawn}} props @returns {Drawn} */
export function Badge({ tone = "calm", children }) {
	return html`<span class="badge ${tone}">${children}</span>`;
}

/**
 * @param {{title: string, children?: Drawn}} props children say what to do next
 * @returns {Drawn}
 */
export function Empty({ title, children }) {
	return html`<div class="empty"><strong>${title}</strong><p>${children}</p></div>`;
}

/** @param {{tone: Exclude<Tone, "accent">, children: Drawn}} props @returns {Drawn} */
export function Note({ tone, children }) {
	return html`<div class="callout ${tone}"><${Icon} name=${tone} /><div>${children}</div></div>`;
}

/**
 * What stands in place of a document that has not come.
 * @param {{of: {problem?: Error}}} props
 * @returns {Drawn}
 */
export function Missing({ of }) {
	if (!of.problem) return html`<div class="loading"></div>`;
	return html`<${Note} tone="bad">${sentence(of.problem.message)}<//>`;
}

/** @param {{at: string | null | undefined}} props @returns {Drawn} */
export function When({ at }) {
	return at ? html`<time datetime=${at} title=${moment(unix(at))}>${relative(at)}</time>` : none;
}

/**
 * A class stands out from its namespace.
 * @param {{name: string}} props
 * @returns {Drawn}
 */
export function Name({ name }) {
	const cut = /^[\w\\]+$/.test(name) ? name.lastIndexOf("\\") + 1 : 0;
	return html`<bdi><span class="namespace">${name.slice(0, cut)}</span>${name.slice(cut)}</bdi>`;
}

/** @param {{tags: string[]}} props @returns {Drawn} */
export function Tags({ tags }) {
	return tags.map((tag) => html`<a class="tag" href=${to("jobs", { tag })}>${tag}</a>`);
}

/**
 * A count that leads to what it counts.
 * @param {{n: number, href: string, label: string, tone?: Tone}} props
 * @returns {Drawn}
 */
export function CountLink({ n, href, label, tone }) {
	if (n === 0) return html`<span class="faint">0</span>`;
	return html`<a class="count ${tone ?? ""}" href=${href} aria-label="${count(n)} ${label}">${count(n)}</a>`;
}

/** @param {{rows: [string, Drawn][]}} props rows without a value are left out @returns {Drawn} */
export function Facts({ rows }) {
	const given = rows.filter(([, value]) => value || value === 0);
	return html`<dl class="facts">${given.map(([label, value]) => html`<dt>${label}</dt><dd>${value}</dd>`)}</dl>`;
}

/** @param {{label: string, children: string}} props @returns {Drawn} */
export function Text({ label, children }) {
	return html`<pre tabindex="0" role="group" aria-label=${label}>${children}</pre>`;
}

/**
 * @param {{label: string, options: [string, string][], param: string, value: string}} props
 * @returns {Drawn}
 */
export function Choice({ label, options, param, value }) {
	return html`<div class="choice" role="group" aria-label=${label}>
		${options.map(([key, name]) => html`
			<a href=${here({ [param]: key, from: "" })} aria-current=${key === value}>${name}</a>
		`)}
	</div>`;
}

/**
 * Narrows a list while one types, by a parameter of the address.
 * @param {{label: string, param?: string, page?: string | string[], value?: string}} props
 * page holds the first row of each list that it narrows
 * @returns {Drawn}
 */
export function Match({ label, param = "match", page = "from", value = "" }) {
	const [typed, setTyped] = useState(value);
	const timer = useRef(0);
	useEffect(() => setTyped((old) => (old.trim() === value ? old : value)), [value]);
	// useEffect would clean up only after the next paint. Until then, the timer could narrow the next view.
	useLayoutEffect(() => () => clearTimeout(timer.current), []);

	/** @param {{currentTarget: HTMLInputElement}} event @returns {void} */
	function onInput({ currentTarget: { value: text } }) {
		setTyped(text);
		clearTimeout(timer.current);
		const firstPages = Object.fromEntries([page].flat().map((name) => [name, ""]));
		timer.current = setTimeout(() => replace(here({ [param]: text.trim(), ...firstPages })), 150);
	}

	return html`<input type="search" aria-label=${label} placeholder=${label} value=${typed} onInput=${onInput} />`;
}

/** @param {string} text @param {string} [match] @returns {boolean} */
export function matches(text, match = "") {
	return text.toLowerCase().includes(match.toLowerCase());
}
