import { html, useEffect, useMemo, useState } from "htm/preact";
import { ago, counted } from "../lib/format.js";
import { useAction, usePoll, useStore } from "../lib/hooks.js";
import { findQueue } from "../queues/find.js";
import { Avatar, named } from "../ui/avatar.js";
import { Dialog } from "../ui/dialog.js";
import { Icon, IconButton } from "../ui/icon.js";
import { Empty, ErrorNote, Failure, Loading } from "../ui/states.js";
import { Composer } from "./composer.js";
import { GroupDialog } from "./group-dialog.js";
import { isAdmin, SettingsForm } from "./group-settings.js";
import { excerpt, fromJson } from "./message.js";
import { MessageDialog } from "./message-dialog.js";
import { MessageList } from "./message-list.js";
import { MuteButton } from "./mute-button.js";
import { Scheduled } from "./scheduled.js";

/** @import { Action } from "./message-dialog.js" */
/** @import { ChatSession } from "./session.js" */
/** @import { GroupInfo, Timeline } from "peerlink" */

/** No signal reports a new display name. */
const POLL_MS = 60_000;
const NAMES_MAX = 1_000;

/** @param {{session: ChatSession, name: string, root?: number}} props `root` selects the replies to one message */
export function ThreadView({ session, name, root }) {
  const open = useMemo(() => session.openThread(name, root), [session, name, root]);
  useEffect(() => open.close, [open]);
  const timeline = useStore(open.timeline);
  const { http, groupChanges } = useStore(session);
  useStore(session.conversations);
  const listed = session.listed(name);
  const messages = timeline.items.filter((item) => !item.pending);
  const isGroup = listed?.group ?? (messages[0] && !messages[0].id.includes("~"));
  const group = usePoll(async () => (timeline.loaded ? describe(http, name, isGroup) : undefined), [timeline.loaded, isGroup, groupChanges], POLL_MS);
  const { kind = isGroup ? "group" : "peer", info, names: memberNames } = group.data ?? {};
  const displayName = info?.title || listed?.displayName;
  const names = useMemo(() => memberNames ?? new Map([[name, displayName]]), [memberNames, displayName]);
  const [action, setAction] = useState(/** @type {Action | undefined} */ (undefined));
  const replyTo = action?.verb === "Reply" ? (messages.find(({ id }) => id === action.message.id) ?? action.message) : undefined;
  const endAction = () => setAction(undefined);
  const [showsMembers, setShowsMembers] = useState(false);
  const [showsSettings, setShowsSettings] = useState(false);
  const readOnly = info?.role === "reader";
  const closeDialog = () => {
    setShowsMembers(false);
    setShowsSettings(false);
    group.reload();
  };

  return html`
    <section class="thread" aria-label=${`Conversation with ${name}`}>
      <header class="bar">
        <a class="icon-button back" href="#/chat" aria-label="Back to the conversations"><${Icon} name="back" /></a>
        <${Heading} session=${session} name=${name} displayName=${displayName} kind=${kind} info=${info} names=${names} />
        ${listed && kind !== "queue" && html`<${MuteButton} http=${http} conversation=${listed} />`}
        ${isAdmin(info) && html`<${IconButton} icon="settings" label="Group settings" onClick=${() => setShowsSettings(true)} />`}
        ${kind !== "peer" && html`<${IconButton} icon="peers" label="Members" onClick=${() => setShowsMembers(true)} />`}
      </header>
      ${root && html`<${Root} session=${session} timeline=${timeline} root=${root} names=${names} />`}
      ${timeline.loaded && (group.data || group.error)
        ? html`
            <${MessageList} session=${session} timeline=${timeline} kind=${kind} info=${info} names=${names} onAction=${setAction} />
            <${Scheduled} session=${session} name=${name} />
          `
        : html`<${Unavailable} session=${session} timeline=${timeline} />`}
      ${readOnly
        ? html`
            <p class="composer read-only muted" role="status">
              You are a reader in this ${info.announcements && "announcement "}group. To write, ask an owner or an admin to change your role.
            </p>
          `
        : (timeline.loaded || !timeline.error) &&
          html`<${Composer} session=${session} timeline=${timeline} kind=${kind} replyTo=${replyTo} endReply=${endAction} />`}
      ${action && !replyTo && html`<${MessageDialog} http=${http} timeline=${timeline} action=${action} onClose=${endAction} />`}
      ${showsMembers && html`<${GroupDialog} session=${session} group=${name} kind=${kind} info=${info} onClose=${closeDialog} />`}
      ${showsSettings &&
      html`<${Dialog} title=${`Settings of ${name}`} onClose=${closeDialog}><${SettingsForm} http=${session.http} info=${info} onSaved=${closeDialog} /><//>`}
    </section>
  `;
}

/**
 * Shows the message that started a thread, which the thread's timeline does not contain.
 * @param {{session: ChatSession, timeline: Timeline, root: number, names: import("./bubble.js").Names}} props
 */
function Root({ session, timeline: { name }, root, names }) {
  const { messageChanges } = useStore(session);
  const { data } = usePoll(() => session.http.history(name, { before: root + 1, limit: 1 }), [name, root, messageChanges], POLL_MS);
  const message = data?.messages.find(({ id }) => id.endsWith(`/${root}`));
  return html`
    <div class="thread-root">
      <blockquote>
        Thread: ${message && html`<b><bdi>${names.get(message.sender) || message.sender}</bdi></b> <bdi>${excerpt(fromJson(message))}</bdi>`}
        ${data && !message && html`<span class="omitted">Its first message is not available</span>`}
      </blockquote>
      <a class="button small" href=${`#/chat/${name}`}>All messages</a>
    </div>
  `;
}

/**
 * @param {import("peerlink").HttpApi} http
 * @param {string} name
 * @param {boolean | undefined} isGroup also true for a queue
 * @returns {Promise<{kind?: string, info?: GroupInfo, names?: import("./bubble.js").Names}>}
 */
async function describe(http, name, isGroup) {
  if (isGroup !== false && (await findQueue((page) => http.queues(page), name))) return { kind: "queue" };
  if (!isGroup) return {};
  const info = await http.group(name);
  const members = info.role ? (await http.members(name, { limit: NAMES_MAX })).members : [];
  return { info, names: new Map(members.map(({ peer, display_name }) => [peer, display_name])) };
}

/**
 * @param {{session: ChatSession, name: string, displayName?: string, kind: "peer" | "group" | "queue", info?: GroupInfo,
 *     names: import("./bubble.js").Names}} props
 */
function Heading({ session, name, displayName, kind, info, names }) {
  const group = kind !== "peer";
  const activity = useStore(session.activity);
  const typists = activity.typingIn(name).map((peer) => names.get(peer) || peer);
  const presence = activity.presenceOf(name);
  let detail = { peer: "", group: "Group", queue: "Work queue: each message is a job for one worker" }[kind];
  if (info) detail = `${kindOf(info)} · ${counted(info.members, "member")}${info.private ? " · private" : ""}`;
  if (typists.length > 2) detail = `${typists.length} peers are typing…`;
  else if (typists.length > 0) detail = `${typists.join(" and ")} ${typists.length > 1 ? "are" : "is"} typing…`;
  else if (!group && presence?.state === "ONLINE") detail = "Online";
  else if (!group && presence?.state === "OFFLINE") detail = presence.lastSeen ? `Last seen ${ago(presence.lastSeen)}` : "Offline";
  return html`
    <${Avatar} name=${name} label=${displayName} group=${group} icon=${kind === "queue" ? "queues" : undefined} online=${!group && activity.isOnline(name)} />
    <div class="two-lines"><h1>${named(name, displayName)}</h1><span class=${typists.length > 0 ? "typing" : undefined}>${detail}</span></div>
  `;
}

/** @param {GroupInfo} info */
function kindOf({ announcements, channel, pair }) {
  if (pair) return "Room for two";
  if (channel) return announcements ? "Announcement channel" : "Channel";
  return announcements ? "Announcement group" : "Group";
}

/** @param {{session: ChatSession, timeline: Timeline}} props */
function Unavailable({ session, timeline }) {
  const join = useAction(async () => {
    await session.http.joinGroup(timeline.name);
    session.conversations.refresh();
    await timeline.refresh();
  });
  if (timeline.error?.code === "UNKNOWN_CONVERSATION") {
    return html`
      <${Empty} icon="search" title=${`You cannot write to ${timeline.name}`}>
        <p>No peer has this name. If it is a group or a queue, join it first.</p>
        <button class="button primary" disabled=${join.busy} onClick=${join.run}>Join</button>
        <${ErrorNote} error=${join.error} />
      <//>
    `;
  }
  return timeline.error ? html`<${Failure} error=${timeline.error} retry=${() => timeline.refresh()} />` : html`<${Loading} />`;
}
