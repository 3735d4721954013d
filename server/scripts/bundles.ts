import { readFile } from "node:fs/promises";
import type { BuildOptions, Plugin } from "esbuild";

/** Turns the emoji's data into a script, which the element can import from another origin. Other JSON is copied. */
const emojiData: Plugin = {
  name: "emoji-data",
  setup: (build) =>
    build.onLoad({ filter: /emojibase-data.*\.json$/ }, async ({ path }) => ({
      contents: await readFile(path),
      loader: "json",
    })),
};

/**
 * Returns the options of esbuild for the app and the console. `directory` gets the files under their paths on the web
 * port.
 */
export function bundles(directory: string): BuildOptions[] {
  const common: BuildOptions = {
    absWorkingDir: `${import.meta.dirname}/..`,
    outdir: directory,
    bundle: true,
    format: "esm",
    target: "es2023",
    charset: "utf8",
    minify: true,
    sourcemap: true,
    loader: { ".html": "copy", ".json": "copy", ".png": "copy", ".svg": "copy" },
    plugins: [emojiData],
    logLevel: "warning",
  };
  const app: BuildOptions = {
    ...common,
    entryPoints: {
      "chat/index": "chat/src/index.html",
      "chat/element": "chat/src/element.tsx",
      "chat/chat": "chat/src/chat.css",
      "chat/page": "chat/src/page.css",
      "chat/icon": "chat/src/icon.svg",
      "chat/icon-192": "chat/src/icon-192.png",
      "chat/icon-512": "chat/src/icon-512.png",
      "chat/manifest": "chat/src/manifest.json",
    },
    splitting: true,
    chunkNames: "chat/[name]-[hash]",
  };
  const worker: BuildOptions = {
    ...common,
    entryPoints: { "chat/worker": "chat/src/worker/worker.ts" },
    format: "iife",
  };
  // The console is one script, because it must keep working while the router that served it is down.
  const console: BuildOptions = {
    ...common,
    entryPoints: {
      "console/index": "console/src/index.html",
      "console/main": "console/src/main.tsx",
      "console/console": "console/src/styles/console.css",
      "console/chat": "console/src/styles/chat.css",
      "console/logo": "console/src/logo.svg",
    },
  };
  return [app, worker, console];
}
