// Connects the page to PeerLink and to the back end. This state is outside React, so it survives when components unmount.
import { connect, type Options, type State, type Timeline } from "peerlink";

/** Web Storage holds about 5 million characters for all chats together. */
const SAVED_LENGTH_MAX = 200_000;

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

  const { urls, goods } = await call<{ urls: string[]; goods: string[] }>(
    "login",
  );
  // The client asks for a new JWT when the last one expires.
  const token = async () => (await call<{ jwt: string }>("token")).jwt;
  const client = await connect({
    url: urls,
    token,
    autoConfirm: true,
    exactStates: true,
    onState,
    onError: listeners.onError,
  });
  const timelines = new Map<string, Timeline>();

  /** A timeline stays open, so that it still sends what was written offline after the user has left its chat. */
  function openChat(order: string): Timeline {
    const known = timelines.get(order);
    if (known) return known;
    const key = `${user} ${order}`;
    const timeline = client.timeline(order, {
      saved: sessionStorage.getItem(key),
      typing: true,
      // The browser's JWT cannot send. The back end checks each text, and then sends it as the user.
      send: ({ to, text, idempotencyKey, signal }) =>
        post("send", { to, text, idempotencyKey }, signal),
      edit: ({ id, text, version, signal }) =>
        post("edit", { id, text, version }, signal),
    });
    saveOnChange(timeline, key);
    timelines.set(order, timeline);
    return timeline;
  }

  /** The key stays until the purchase has succeeded, so another click or a reload cannot buy twice. */
  async function buy(item: string): Promise<string> {
    const slot = `${user} buying ${item}`;
    const key = sessionStorage.getItem(slot) ?? crypto.randomUUID();
    sessionStorage.setItem(slot, key);
    const { order } = await call<{ order: string }>("buy", { item, key });
    sessionStorage.removeItem(slot);
    return order;
  }

  return { client, goods, openChat, buy };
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
