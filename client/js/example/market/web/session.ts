// Connects the page to PeerLink and to the back end. This state is outside React, so it survives when components unmount.
import { connect, type Options, type Timeline } from "peerlink";

export type Session = Awaited<ReturnType<typeof logIn>>;

export async function logIn(user: string, listeners: Pick<Options, "onState" | "onError">) {
  const post = (path: string, json = {}, signal?: AbortSignal) =>
    fetch(`/api/${path}`, { method: "POST", headers: { "Content-Type": "application/json", "X-User": user }, body: JSON.stringify(json), signal });

  async function call<T>(path: string, json?: object): Promise<T> {
    const response = await post(path, json);
    if (!response.ok) throw new Error(await response.text());
    return (await response.json()) as T;
  }

  const { urls, goods } = await call<{ urls: string[]; goods: string[] }>("login");
  // The client asks for a new JWT when the last one expires.
  const token = async () => (await call<{ jwt: string }>("token")).jwt;
  const client = await connect({ url: urls, token, autoConfirm: true, exactStates: true, ...listeners });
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
      send: ({ to, text, idempotencyKey, signal }) => post("send", { to, text, idempotencyKey }, signal),
      edit: ({ id, text, signal }) => post("edit", { id, text }, signal),
    });
    timeline.subscribe(() => sessionStorage.setItem(key, timeline.save()));
    timelines.set(order, timeline);
    return timeline;
  }

  const buy = async (item: string) => (await call<{ order: string }>("buy", { item })).order;
  return { name: client.name, goods, orders: client.conversationList(), openChat, buy };
}
