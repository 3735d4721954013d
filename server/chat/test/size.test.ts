import assert from "node:assert/strict";
import { join, relative } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { build } from "esbuild";
import { bundles } from "../../scripts/bundles.ts";

/** A first visit may transfer 146 kB. The rest is for headers, and for the responses of the API. */
const FILE_BYTES_MAX = 136_000;

const WORKSPACE = join(import.meta.dirname, "../..");
const [app] = bundles("target/web");
const { metafile, outputFiles } = await build({ ...app, write: false, metafile: true, sourcemap: false });

/** Returns a script, and those that it needs before it runs. */
function withImports(path: string): string[] {
  const imports = metafile.outputs[path].imports.filter(({ kind }) => kind === "import-statement");
  return [path, ...imports.flatMap((each) => withImports(each.path))];
}

const scripts = new Set(withImports("target/web/chat/element.js"));

test("the files of a first visit stay within their budget", (t) => {
  // Only an installation and a notification load the PNG icons.
  const loaded = outputFiles.filter(({ path }) => !/\.(js|png)$/.test(path) || scripts.has(relative(WORKSPACE, path)));
  const bytes = loaded.reduce((sum, { contents }) => sum + gzipSync(contents).length, 0);

  t.diagnostic(`${loaded.length} files have ${bytes} bytes after compression`);
  assert.ok(bytes <= FILE_BYTES_MAX, `${bytes} bytes`);
});

test("a first visit loads no dialog that is meant to load on demand", () => {
  const sources = [...scripts].flatMap((path) => Object.keys(metafile.outputs[path].inputs));

  assert.ok(sources.includes("chat/src/room/composer.tsx"));
  assert.deepEqual(
    sources.filter((path) => /dialogs\/(channel-forms|emoji-picker|members|settings)|qr-creator|emojibase/.test(path)),
    [],
  );
});
