// A member's app for a client that cannot run the app's model. It keeps the same lists and timeline, but reads no names,
// invitations, blocks or group settings.
import { awaitLoaded, ClientApp, reportBadges } from "./client-app.js";
import { connect } from "./counted-client.js";

/** @import { Setup } from "./client-app.js" */

const ROWS = 20;

/** @param {Setup} setup */
export async function openApp(setup) {
  const { url, token, member, screen, onError } = setup;
  const client = await connect({ url, token, autoConfirm: true, exactStates: true, connectTimeoutMs: 120_000, reconnectMaxMs: 2_000, onError });
  const conversations = client.conversationList({ pageSize: 200, maxBody: 0, threads: "apart" });
  const threads = client.threadList();
  const ignore = () => {};
  client.watch({ presenceOf: [], onTyping: ignore, onChanged: ignore, onGroupChanged: ignore });
  const timeline = client.timeline(member.viewed, { thread: "none", threads: "apart", typing: true, maxBody: 0 });
  conversations.subscribe(() => conversations.error || conversations.loadMore());
  reportBadges(conversations, setup);
  timeline.subscribe((items) => {
    for (const item of items.slice(-ROWS)) if (!item.pending) screen.shown(item.text);
    if (member.isFocused) timeline.markRead();
  });
  await awaitLoaded("its lists and its room", () => conversations.loaded && !conversations.hasMore && threads.loaded && timeline.loaded);
  return new ClientApp(member, { client, conversations, timeline });
}
