// Serves the app and the console from their sources, and passes every other request to a router. Each saved file
// rebuilds them.
// Usage: npm run dev [ROUTER_URL [PORT]]
import { existsSync, readFileSync } from "node:fs";
import { createServer, type IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { extname } from "node:path";
import { context } from "esbuild";
import { createProxyServer } from "httpxy";
import { bundles } from "./bundles.ts";

const DIRECTORY = `${import.meta.dirname}/../target/web-dev`;
const TYPES: Record<string, string> = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".svg": "image/svg+xml",
};
const PAGES: Record<string, string> = {
  "/": "/console/index.html",
  "/console": "/console/index.html",
  "/chat/": "/chat/index.html",
};

const router = new URL(process.argv[2] ?? "http://127.0.0.1:7421");
const own = new URL(`http://127.0.0.1:${process.argv[3] ?? 7420}`);

for (const options of bundles(DIRECTORY)) {
  const builder = await context({ ...options, minify: false, logLevel: "info" });
  await builder.watch();
}

const proxy = createProxyServer({ target: router, changeOrigin: true });

/** A router accepts only its own pages, so requests from this server's pages get its origin. All others are refused. */
function admit({ headers }: IncomingMessage) {
  if (headers.host !== own.host || (headers.origin ?? own.origin) !== own.origin) return false;
  headers.origin &&= router.origin;
  return true;
}

const server = createServer((request, response) => {
  if (!admit(request)) return response.writeHead(403).end(`Open ${own.origin}/chat/`);
  const { pathname } = new URL(request.url ?? "/", own);
  const file = DIRECTORY + (PAGES[pathname] ?? pathname);
  if (!extname(file) || !existsSync(file)) return proxy.web(request, response).catch(() => response.destroy());
  response.writeHead(200, { "Content-Type": TYPES[extname(file)] ?? "application/json", "Cache-Control": "no-store" });
  response.end(readFileSync(file));
});
server.on("upgrade", (request, socket: Socket, head) => {
  if (admit(request)) proxy.ws(request, socket, {}, head).catch(() => socket.destroy());
  else socket.destroy();
});
server.listen(Number(own.port), own.hostname, () => {
  console.log(
    `The app is at ${own.origin}/chat/, and the console at ${own.origin}/console. Both use ${router.origin}.`,
  );
});
