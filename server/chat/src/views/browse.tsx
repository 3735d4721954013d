import { counted, folded } from "@peerlink/ui/format.ts";
import { valueOf } from "@peerlink/ui/forms.ts";
import { usePoll, useStore } from "@peerlink/ui/hooks.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import { Empty, polled } from "@peerlink/ui/states.tsx";
import type { GroupInfo } from "peerlink";
import { useState } from "preact/hooks";
import { useChat } from "../context.ts";
import { CreateChannelDialog } from "../dialogs/on-demand.tsx";
import { CHANNELS_MAX, publicChannels } from "../model/channels.ts";
import { Link } from "../ui/link.tsx";
import { Page } from "./page.tsx";

const SHOWN_MAX = 200;

export function BrowseView() {
  const { session, navigation, overlays } = useChat();
  useStore(session.conversations);
  const [filter, setFilter] = useState("");
  const channels = usePoll(() => publicChannels(session), [session.conversations.items.length]);
  const entry = ({ group, title, topic, members, channel, role }: GroupInfo) => (
    <li key={group}>
      <Link class="two-lines" to={{ room: group }}>
        <b>
          <bdi>
            {channel ? "#" : ""}
            {title || group}
          </bdi>
        </b>
        <span>
          {counted(members, "member")}
          {topic && (
            <>
              {" "}
              · <bdi>{topic}</bdi>
            </>
          )}
        </span>
      </Link>
      {role ? (
        <span class="joined">
          <Icon name="check" />
          Joined
        </span>
      ) : (
        <button
          class="button small"
          aria-label={`Join ${title || group}`}
          onClick={() =>
            session.rooms
              .get(group)
              .join()
              .then(() => navigation.go({ room: group }), overlays.fail)
          }
        >
          Join
        </button>
      )}
    </li>
  );
  return (
    <Page
      icon="hash"
      title="Browse channels"
      action={
        <button class="button small" onClick={() => overlays.open(CreateChannelDialog, {})}>
          <Icon name="plus" />
          Create
        </button>
      }
      toolbar={
        <input
          type="search"
          aria-label="Filter channels"
          placeholder="Filter by name or topic"
          onInput={(event: Event) => setFilter(folded(valueOf(event).trim().replace(/^#/, "")))}
        />
      }
    >
      {polled(channels, (all) => {
        const matching = all.filter(({ group, title, topic }) => folded(`${title || group} ${topic}`).includes(filter));
        const isCut = all.length >= CHANNELS_MAX && (
          <p class="muted">This list has only the {counted(all.length, "largest channel")}.</p>
        );
        return matching.length === 0 ? (
          <Empty icon="hash" title={filter ? "No channel matches" : "No channels yet"}>
            <p>You can create one.</p>
            {isCut}
          </Empty>
        ) : (
          <>
            <ul class="entries boxed" aria-label="Channels to join">
              {matching.slice(0, SHOWN_MAX).map(entry)}
            </ul>
            {matching.length > SHOWN_MAX && (
              <p class="muted">Use the filter to find {counted(matching.length - SHOWN_MAX, "more channel")}.</p>
            )}
            {isCut}
          </>
        );
      })}
    </Page>
  );
}
