import js from "@eslint/js";
import { defineConfig } from "eslint/config";
import importSort from "eslint-plugin-simple-import-sort";
import globals from "globals";
import typescript from "typescript-eslint";

/** The models, and the shared modules that they build on. */
const MODEL = ["*/src/model/**", "ui/src/{errors,format,overlays,query,saved,store}.ts"];

const noMarkup = {
  selector:
    ":matches(Identifier, JSXIdentifier)[name=/^(innerHTML|outerHTML|insertAdjacentHTML|dangerouslySetInnerHTML)$/]",
  message: "Render users' text as text nodes.",
};

const ONLY_THE_MODEL = "Only the model calls the API. Add a function or a method to it.";
const noApi = [
  // A router's `client` is an address.
  "MemberExpression[property.name=/^(http|client)$/]:not([object.name='router'])",
  "ObjectPattern > Property[key.name=/^(http|client)$/]",
  "MemberExpression[object.name='operator'][property.name=/^(get|change)$/]",
].map((selector) => ({ selector, message: ONLY_THE_MODEL }));

const NO_DOM = "The model has no DOM. Pass it what it needs, as `Tab` does.";
/** What both Node.js and browsers have is allowed, apart from `navigator`. */
const domGlobals = Object.keys(globals.browser).filter(
  (name) => name === "navigator" || !(name in globals["shared-node-browser"]),
);

export default defineConfig(
  { ignores: ["src", "target", "testkit"] },
  js.configs.recommended,
  typescript.configs.recommended,
  {
    plugins: { "import-sort": importSort },
    rules: {
      curly: ["error", "multi-line"],
      eqeqeq: "error",
      "import-sort/imports": ["error", { groups: [["^node:", "^@?\\w", "^\\."]] }],
      "no-restricted-syntax": ["error", noMarkup],
    },
  },
  {
    name: "views",
    files: ["*/src/**/*.{ts,tsx}"],
    ignores: MODEL,
    rules: {
      "no-restricted-syntax": ["error", noMarkup, ...noApi],
      "no-restricted-globals": [
        "error",
        ...["fetch", "EventSource", "WebSocket", "XMLHttpRequest"].map((name) => ({ name, message: ONLY_THE_MODEL })),
      ],
      "no-restricted-imports": [
        "error",
        { paths: [{ name: "peerlink", allowTypeImports: true, message: ONLY_THE_MODEL }] },
      ],
    },
  },
  {
    name: "model",
    files: MODEL,
    rules: {
      "no-restricted-globals": [
        "error",
        { globals: domGlobals.map((name) => ({ name, message: NO_DOM })), checkGlobalObject: true },
      ],
      "no-restricted-imports": [
        "error",
        {
          patterns: [
            { group: ["../*", "*.tsx", "clipboard.ts", "forms.ts", "hooks.ts", "memo.ts"], message: NO_DOM },
            { group: ["preact", "preact/*"], allowTypeImports: true, message: NO_DOM },
          ],
        },
      ],
    },
  },
);
