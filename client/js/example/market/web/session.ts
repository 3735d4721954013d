// Connects the page to PeerLink and to the back end. This state is outside React, so it survives when components unmount.
import { connect, type Options, type State, type Timeline } from "peerlink";
import type { Hit } from "../search";

/** Web Storage holds about 5 million characters for all chats together. */
const SAVED_LENGTH_MAX = 200_000;

interface Login {
  urls: string[];
  goods: string[];
  people: string[];
  channel: string;
}

export type Session = Awaited<ReturnType<typeof logIn>>;

export async function logIn(
  user: string,
  listeners: Pick<Options, "onState" | "onError">,
) {
  const post = (path: string, json = {}, signal?: AbortSignal) =>
    fetch(`/api/${path}`, {
      method: "POST",
      headers: { "Content-Type": "application/json", "X-User": user },
      body: JSON.stringify(json),
      signal,
    });

  async function call<T>(path: string, json?: object): Promise<T> {
    const response = await post(path, json);
    if (!response.ok) throw new Error(await response.text());
    return (await response.json()) as T;
  }

  let wasConnected = false;

  /** The saved chats are not encrypted, so they must not outlast the session, however it ends. */
  function onState(state: State) {
    if (state === "closed" && wasConnected) {
      const keys = Object.keys(sessionStorage).filter((key) =>
        key.startsWith(`${user} `),
      );
      for (const key of keys) sessionStorage.removeItem(key);
    }
    wasConnected ||= state === "connected";
    listeners.onState?.(state);
  }

  const { urls, ...market } = await call<Login>("login");
  // The client asks for a new JWT when the last one expires.
  const token = async () => (await call<{ jwt: string }>("token")).jwt;
  const client = await connect({
    url: urls,
    token,
    autoConfirm: true,
    onState,
    onError: listeners.onError,
  });
  const timelines = new Map<string, Timeline>();

  /** A timeline stays open, so that it still sends what was written offline after the user has left its chat. */
  function openChat(room: string, thread?: number | "none"): Timeline {
    const key = `${user} ${room} ${thread ?? "all"}`;
    const known = timelines.get(key);
    if (known) return known;
    closeIdleThreads();
    const timeline = client.timeline(room, {
      thread,
      saved: sessionStorage.getItem(key),
      typing: true,
      // The browser's JWT cannot send. The back end checks each text, and then sends it as the user.
      send: ({ to, text, headers, thread, mentions, idempotencyKey, signal }) =>
        post(
          "send",
          { to, text, headers, thread, mentions, idempotencyKey },
          signal,
        ),
      edit: ({ id, text, version, signal }) =>
        post("edit", { id, text, version }, signal),
    });
    saveOnChange(timeline, key);
    timelines.set(key, timeline);
    return timeline;
  }

  /** A user can visit any number of threads, so only those with unsent texts or changes stay open. */
  function closeIdleThreads() {
    for (const [key, timeline] of timelines) {
      const isBusy = timeline.items.some(
        (item) => item.pending || item.changing,
      );
      if (typeof timeline.thread !== "number" || isBusy) continue;
      timeline.close();
      timelines.delete(key);
      sessionStorage.removeItem(key);
    }
  }

  async function download(key: string, message: string, signal: AbortSignal) {
    const path = `${encodeURIComponent(key)}?message=${message}`;
    const headers = { "X-User": user };
    const response = await fetch(`/api/photos/${path}`, { headers, signal });
    if (!response.ok) throw new Error(await response.text());
    return response.blob();
  }

  const search = (room: string, phrase: string) =>
    call<Hit[]>("search", { room, phrase });

  /** The key stays until the purchase has succeeded, so another click or a reload cannot buy twice. */
  async function buy(item: string): Promise<string> {
    const slot = `${user} buying ${item}`;
    const key = sessionStorage.getItem(slot) ?? crypto.randomUUID();
    sessionStorage.setItem(slot, key);
    const { order } = await call<{ order: string }>("buy", { item, key });
    sessionStorage.removeItem(slot);
    return order;
  }

  return { ...market, user, client, openChat, download, search, buy };
}

function saveOnChange(timeline: Timeline, key: string) {
  let saved = timeline.items;
  timeline.subscribe((items) => {
    // An unchanged item keeps its identity, so typing alone causes no write.
    if (
      items.length === saved.length &&
      items.every((item, index) => item === saved[index])
    )
      return;
    sessionStorage.setItem(key, timeline.save({ maxLength: SAVED_LENGTH_MAX }));
    saved = items;
  });
}
