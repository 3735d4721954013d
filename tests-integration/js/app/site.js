import { once } from "node:events";
import { createServer } from "node:http";
import { profile } from "./support.js";

/** Serves a page, and the user's token as a site's back end would. */
export async function site(t, page, token) {
  const server = createServer((request, response) => response.setHeader("Content-Type", "text/html").end(request.url === "/token" ? token : page));
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close().closeAllConnections());
  const tab = await (await profile(t)).newPage();
  await tab.goto(`http://localhost:${server.address().port}/`);
  return tab;
}
