// Bundles the app and the console. Usage: npm run build [DIRECTORY]
import { build } from "esbuild";
import { bundles } from "./bundles.ts";

const directory = process.argv[2] ?? "target/web";
await Promise.all(bundles(directory).map((options) => build(options)));
