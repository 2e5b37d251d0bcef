// Templates. A value in one is always text or an attribute, never markup.
import { h } from "../lib/preact.js";
import htm from "../lib/htm.js";

/** @type {(strings: TemplateStringsArray, ...values: unknown[]) => Drawn} */
export const html = htm.bind(h);
