import js from "@eslint/js";
import globals from "globals";

export default [
  { ignores: [".venv/", "var/"] },
  js.configs.recommended,
  { rules: { "no-unused-vars": ["error", { ignoreRestSiblings: true }] } },
  // Its patterns list control and combining characters on purpose.
  { files: ["**/clean-text.js"], rules: { "no-control-regex": "off", "no-misleading-character-class": "off" } },
  { files: ["**/*.js"], languageOptions: { globals: globals.browser } },
  { files: ["**/offline.js"], languageOptions: { globals: globals.serviceworker } },
  { files: ["**/*.mjs"], languageOptions: { globals: globals.node } },
];
