import { html, useState } from "htm/preact";
import { useChat } from "../context.js";
import { CreateChannelDialog } from "../dialogs/channel-forms.js";
import { counted, folded } from "../lib/format.js";
import { usePoll, useStore } from "../lib/hooks.js";
import { join } from "../room/room.js";
import { valueOf } from "../ui/forms.js";
import { Icon } from "../ui/icon.js";
import { Link } from "../ui/link.js";
import { Empty, polled } from "../ui/states.js";
import { Page } from "./page.js";

/** @import { GroupInfo, HttpApi } from "peerlink" */

const CHANNELS_MAX = 2_000;
const PAGES_MAX = 50;
const SHOWN_MAX = 200;

/**
 * Reads the channels that anyone can join, the largest first.
 * @param {HttpApi} http
 */
export async function publicChannels(http) {
  /** @type {GroupInfo[]} */
  const channels = [];
  for (let pages = 0, after; pages < PAGES_MAX && channels.length < CHANNELS_MAX; pages++) {
    const page = await http.publicGroups({ after, limit: 500, order: "members" });
    channels.push(...page.groups);
    if (!(after = page.cursor)) break;
  }
  return channels.sort((one, other) => other.members - one.members);
}

export function BrowseView() {
  const { session, navigation, overlays } = useChat();
  useStore(session.conversations);
  const [filter, setFilter] = useState("");
  const channels = usePoll(() => publicChannels(session.http), [session.conversations.items.length]);
  const entry = (/** @type {GroupInfo} */ { group, title, topic, members, channel, role }) => html`
    <li key=${group}>
      <${Link} class="two-lines" to=${{ room: group }}>
        <b><bdi>${channel ? "#" : ""}${title || group}</bdi></b>
        <span>${counted(members, "member")}${topic && html` · <bdi>${topic}</bdi>`}</span>
      <//>
      ${role
        ? html`<span class="joined"><${Icon} name="check" />Joined</span>`
        : html`
            <button class="button small" aria-label=${`Join ${title || group}`} onClick=${() => join(session, group).then(() => navigation.go({ room: group }), overlays.fail)}>
              Join
            </button>
          `}
    </li>
  `;
  return html`
    <${Page} icon="hash" title="Browse channels"
      action=${html`<button class="button small" onClick=${() => overlays.open(CreateChannelDialog, {})}><${Icon} name="plus" />Create</button>`}
      toolbar=${html`<input type="search" aria-label="Filter channels" placeholder="Filter by name or topic" onInput=${(/** @type {Event} */ event) => setFilter(folded(valueOf(event).trim().replace(/^#/, "")))} />`}>
      ${polled(channels, (all) => {
        const matching = all.filter(({ group, title, topic }) => folded(`${title || group} ${topic}`).includes(filter));
        const isCut = all.length >= CHANNELS_MAX && html`<p class="muted">This list has only the ${counted(all.length, "largest channel")}.</p>`;
        return matching.length === 0
          ? html`<${Empty} icon="hash" title=${filter ? "No channel matches" : "No channels yet"}><p>You can create one.</p>${isCut}<//>`
          : html`
              <ul class="entries boxed" aria-label="Channels to join">${matching.slice(0, SHOWN_MAX).map(entry)}</ul>
              ${matching.length > SHOWN_MAX && html`<p class="muted">Use the filter to find ${counted(matching.length - SHOWN_MAX, "more channel")}.</p>`}
              ${isCut}
            `;
      })}
    <//>
  `;
}
