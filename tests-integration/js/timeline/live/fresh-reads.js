// Compares the client's lists with reads over HTTP. The expected values come from the JSON, and not through the client's own mapping.
import assert from "node:assert/strict";
import { isUtf8 } from "node:buffer";

const ALL = 1_000;
const PREVIEW_CHARACTERS = 200;

const timeOf = (text) => (text ? Date.parse(text) : undefined);
const bodyOf = (json) => (json.body_base64 === undefined ? Buffer.from(json.text ?? "") : Buffer.from(json.body_base64, "base64"));

/** A short form of a body, which keeps the report of a difference readable. */
function digest(bytes) {
  const text = Buffer.from(bytes).toString("latin1");
  return text.replace(/(.)\1{9,}/g, (run, character) => `<${run.length} times ${character}>`);
}

function shownPreview(preview) {
  if (!preview) return undefined;
  const { id, sender, sentAt, contentType, text, bytes, binary, retracted, withheld = false } = preview;
  return { id, sender, sentAt: sentAt.getTime(), contentType, text: binary ? undefined : text, bytes, binary, retracted, withheld };
}

function readPreview(json) {
  if (!json) return undefined;
  const body = bodyOf(json);
  const binary = json.omitted_bytes !== undefined || !isUtf8(body);
  return {
    id: json.id,
    sender: json.sender,
    sentAt: timeOf(json.sent_at),
    contentType: json.content_type,
    text: binary ? undefined : [...body.toString()].slice(0, PREVIEW_CHARACTERS).join(""),
    bytes: json.omitted_bytes ?? body.length,
    binary,
    retracted: json.retracted ?? false,
    withheld: json.withheld ?? false,
  };
}

/** A list that has more items shows the start of the routers' list. */
function assertStartOf(list, shown, read) {
  assert.ok(list.loaded, "the list is loaded");
  assert.ifError(list.error);
  assert.deepEqual(shown, list.hasMore ? read.slice(0, Math.max(1, shown.length)) : read);
}

/** For the rooms in `except`, it compares only the position in the list. */
export async function assertConversationsCurrent(http, list, { threads, maxBody }, except) {
  const { conversations } = await http.conversations({ limit: ALL, threads, max_body: maxBody });
  const shown = list.items.map((item) => ({
    name: item.name,
    displayName: item.displayName,
    channel: item.channel,
    activeAt: item.activeAt?.getTime(),
    unread: item.unread,
    unreadMentions: item.unreadMentions,
    firstUnread: item.firstUnread,
    muted: item.muted,
    mutedExcept: item.mutedExcept,
    lastMessage: shownPreview(item.lastMessage),
  }));
  const read = conversations.map((json) => ({
    name: json.name,
    displayName: json.display_name || undefined,
    channel: json.channel ?? false,
    activeAt: timeOf(json.active_at),
    unread: json.unread,
    unreadMentions: json.unread_mentions ?? 0,
    firstUnread: json.unread > 0 ? json.first_unread : undefined,
    muted: json.muted ?? false,
    mutedExcept: json.muted_except ?? undefined,
    lastMessage: readPreview(json.last_message),
  }));
  const compared = (row) => (except.includes(row.name) ? row.name : row);
  assertStartOf(list, shown.map(compared), read.map(compared));
}

export async function assertThreadsCurrent(http, list) {
  const { threads } = await http.threads({ limit: ALL, max_body: 0 });
  const shown = list.items.map((item) => ({
    key: item.key,
    replies: item.replies,
    unread: item.unread,
    unreadMentions: item.unreadMentions,
    firstUnread: item.firstUnread,
    root: shownPreview(item.root),
    lastReply: shownPreview(item.lastReply),
  }));
  const read = threads.map((json) => ({
    key: `${json.conversation}/${json.thread}`,
    replies: json.replies,
    unread: json.unread,
    unreadMentions: json.unread_mentions,
    firstUnread: json.first_unread ?? undefined,
    root: readPreview(json.root),
    lastReply: readPreview(json.last_reply),
  }));
  assertStartOf(list, shown, read);
}

export async function assertTimelineCurrent(http, timeline, { thread, maxBody }) {
  let messages = [];
  try {
    ({ messages } = await http.history(timeline.name, { limit: ALL, states: true, thread, max_body: maxBody }));
    assert.ok(timeline.loaded, "the timeline is loaded");
    assert.ifError(timeline.error);
  } catch (error) {
    if (error.code !== "UNKNOWN_CONVERSATION") throw error;
  }
  // An inbox carries whole bodies, so a timeline can hold one that a read omits.
  const omitted = new Set(messages.filter((json) => json.omitted_bytes).map(({ id }) => id));
  const shown = timeline.items.map((item) => ({
    id: item.id,
    sender: item.sender,
    sentAt: item.sentAt.getTime(),
    editedAt: item.editedAt?.getTime(),
    contentType: item.contentType,
    bytes: item.omittedBytes ?? item.body.length,
    body: omitted.has(item.id) ? undefined : digest(item.body),
    thread: item.thread,
    mentions: item.mentions ?? [],
    replies: item.replies ?? 0,
    lastReply: item.lastReply,
    reactions: item.reactions,
    states: item.states,
    retracted: item.retracted,
    withheld: item.withheld,
    placeholder: item.placeholder ?? false,
    unsettled: item.pending || item.changing,
  }));
  const read = messages.map((json) => ({
    id: json.id,
    sender: json.sender,
    sentAt: timeOf(json.sent_at),
    editedAt: timeOf(json.edited_at),
    contentType: json.content_type,
    bytes: json.omitted_bytes ?? bodyOf(json).length,
    body: omitted.has(json.id) ? undefined : digest(bodyOf(json)),
    thread: json.thread,
    mentions: json.mentions ?? [],
    replies: json.replies ?? 0,
    lastReply: json.replies ? json.last_reply : undefined,
    reactions: json.reactions ?? [],
    states: json.states,
    retracted: json.retracted ?? false,
    withheld: json.withheld ?? false,
    placeholder: json.placeholder ?? false,
    unsettled: false,
  }));
  assert.deepEqual(shown, timeline.hasOlder ? read.slice(-Math.max(1, shown.length)) : read);
}
