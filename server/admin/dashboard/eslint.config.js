import js from "@eslint/js";
import globals from "globals";

export default [
	{ ignores: ["files/"] },
	js.configs.recommended,
	{
		files: ["src/**"],
		languageOptions: { globals: globals.browser },
		rules: {
			"max-len": ["error", { code: 120, tabWidth: 4 }],
			"no-mixed-spaces-and-tabs": "error",
		},
	},
	// The tests run in Node, and hand functions to the browser.
	{ files: ["browser/**", "test/**"], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
];
