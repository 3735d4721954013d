import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  { rules: { eqeqeq: "error", "no-var": "error", "prefer-const": "error" }, languageOptions: { globals: globals.node } },
  // Browser tests contain functions that run in the page.
  { files: ["app/**", "browser/**", "compatibility/app-storage.js"], languageOptions: { globals: globals.browser } },
];
