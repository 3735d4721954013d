import js from "@eslint/js";
import { defineConfig } from "eslint/config";
import importSort from "eslint-plugin-simple-import-sort";
import typescript from "typescript-eslint";

const noMarkup = {
  selector:
    ":matches(Identifier, JSXIdentifier)[name=/^(innerHTML|outerHTML|insertAdjacentHTML|dangerouslySetInnerHTML)$/]",
  message: "Render users' text as text nodes.",
};

export default defineConfig(
  { ignores: ["src", "target", "testkit"] },
  js.configs.recommended,
  typescript.configs.recommended,
  {
    plugins: { "import-sort": importSort },
    rules: {
      eqeqeq: "error",
      "import-sort/imports": ["error", { groups: [["^node:", "^@?\\w", "^\\."]] }],
      "no-restricted-syntax": ["error", noMarkup],
    },
  },
);
