import { eventually, FakeCluster } from "./fake.js";

export const stored = (sequence, text, sender = "bob") => ({ id: `alice~bob/${sequence}`, sender, text, content_type: "text/plain", sent_at: new Date(sequence).toJSON() });
export const page = (messages, revision = "r1") => Response.json({ messages, more: false, revision });
export const problem = (code) => Response.json({ code }, { status: 400, headers: { "Content-Type": "application/problem+json" } });

/** Connects a client whose HTTP requests wait until the test responds. */
export async function connected(t, { format, ...options } = {}) {
  const cluster = new FakeCluster();
  cluster.attached.supported_format = format;
  const calls = [];
  const fetch = async (url, { method, body, signal }) => {
    if (url.pathname === "/v1/me") return Response.json({ name: "alice", scopes: ["receive"] });
    return new Promise((resolve, reject) => {
      const fail = () => reject(new TypeError("fetch failed"));
      t.after(fail);
      signal.addEventListener("abort", fail);
      calls.push({ url, method, body, resolve, fail });
    });
  };
  const client = await cluster.connect(t, { fetch, ...options });
  /** Waits for the next read, or for the next change. */
  const next = async (isRead = true) => {
    const index = () => calls.findIndex(({ method }) => (method === "GET") === isRead);
    await eventually(() => index() >= 0);
    return calls.splice(index(), 1)[0];
  };
  const refresh = async (list, responses) => {
    const done = list.refresh();
    for (const response of responses) (await next()).resolve(typeof response === "function" ? response() : response);
    await done;
  };
  return { cluster, client, calls, next, refresh };
}

/** Opens the timeline with bob. `read` refreshes it with the given responses. */
export async function open(t, { format, client, ...options } = {}) {
  const session = await connected(t, { format, ...client });
  const timeline = session.client.timeline("Bob", options);
  return { ...session, timeline, read: (...responses) => session.refresh(timeline, responses), texts: () => timeline.items.map(({ text }) => text) };
}
