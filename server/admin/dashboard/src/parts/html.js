// Templates. A value in one is always text or an attribute, never markup.
import { h } from "preact";
import htm from "htm";

/** @type {(strings: TemplateStringsArray, ...values: unknown[]) => Drawn} */
export const html = htm.bind(h);
