import { Modal } from "@peerlink/ui/dialog.tsx";
import { folded } from "@peerlink/ui/format.ts";
import { valueOf } from "@peerlink/ui/forms.ts";
import { usePoll, useStore } from "@peerlink/ui/hooks.ts";
import { Icon, IconButton } from "@peerlink/ui/icon.tsx";
import { usePicker } from "@peerlink/ui/picker.tsx";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import type { ConversationItem } from "peerlink";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { useChat } from "../context.ts";
import { otherPerson } from "../model/attention.ts";
import { publicChannels } from "../model/channels.ts";
import type { Route } from "../model/routes.ts";
import { usePeopleSearch } from "../ui/people-search.ts";
import { Avatar, Name, RoomLabel } from "../ui/person.tsx";

const ROOMS_SHOWN = 8;
const OTHER_CHANNELS_SHOWN = 4;

/** Finds a conversation, a person or a channel by name. */
export function Switcher({ onlyPeople = false, onClose }: { onlyPeople?: boolean; onClose: () => void }) {
  const { session, navigation } = useChat();
  useStore(session.people);
  const [typed, setTyped] = useState("");
  const text = typed.trim().replace(/^[#@]/, "");
  const matches = (name: string) => folded(name).includes(folded(text));
  const people = usePeopleSearch(text || onlyPeople ? text : undefined);
  const { data: channels = [] } = usePoll(async () => (onlyPeople ? [] : publicChannels(session)), []);

  const option = (key: string, route: Route, content: ComponentChildren) => ({
    key,
    content,
    choose: () => navigation.go(route),
  });
  const rank = (room: ConversationItem) =>
    text
      ? Number(folded(session.titleOf(room.name).replace(/^#/, "")).startsWith(folded(text)))
      : Number(room.unread > 0) - 2 * Number(room.name === navigation.route.room);
  const rooms = session.conversations.items
    .filter((room) => (!onlyPeople || otherPerson(room)) && matches(session.titleOf(room.name)))
    .sort((one, other) => rank(other) - rank(one))
    .slice(0, ROOMS_SHOWN);
  const unjoined = text
    ? channels.filter(({ role, title, group }) => !role && matches(title || group)).slice(0, OTHER_CHANNELS_SHOWN)
    : [];
  const isOffered = (name: string) =>
    rooms.some((room) => room.name === name || otherPerson(room) === name) ||
    unjoined.some(({ group }) => group === name);
  const otherPeople = people.found.filter(
    ({ peer, display_name }) =>
      (people.current || matches(display_name)) && !isOffered(peer) && (text || peer !== session.name),
  );
  const options = [
    ...rooms.map((room) =>
      option(
        room.name,
        { room: room.name },
        <>
          <RoomLabel room={room} />
          {room.unread > 0 && <span class="dot" role="img" aria-label="unread" />}
        </>,
      ),
    ),
    ...otherPeople.map(({ peer }) =>
      option(
        peer,
        { room: session.roomWith(peer) },
        <>
          <Avatar peer={peer} size="small" />
          <span class="label">
            <Name peer={peer} />
          </span>
        </>,
      ),
    ),
    ...unjoined.map(({ group, title }) =>
      option(
        group,
        { room: group },
        <>
          <Icon name="hash" />
          <span class="label">
            <bdi>{title || group}</bdi>
          </span>
          <small class="muted">Not joined</small>
        </>,
      ),
    ),
    ...(text && !onlyPeople && (people.current || people.error)
      ? [
          option(
            "~search",
            { view: "search", query: text },
            <>
              <Icon name="search" />
              <span class="label">
                Search messages for <bdi>{text}</bdi>
              </span>
            </>,
          ),
        ]
      : []),
  ];
  const picker = usePicker("destinations", "Destinations", options);
  const label = onlyPeople ? "New message" : "Jump to";

  return (
    <Modal label={label} kind="panel switcher" onClose={onClose}>
      <div class="row">
        <input
          role="combobox"
          aria-expanded={options.length > 0}
          aria-label={onlyPeople ? "Find a person" : "Jump to"}
          autofocus
          autocomplete="off"
          maxlength={64}
          placeholder={onlyPeople ? "Type a person's name" : "Type the name of a channel or a person"}
          {...picker.attributes}
          onInput={(event: Event) => setTyped(valueOf(event))}
          onKeyDown={picker.onKeyDown}
        />
        <IconButton icon="close" label="Close" onClick={onClose} />
      </div>
      {picker.list}
      {options.length === 0 && people.current && (
        <p class="muted padded" role="status">
          {text ? "Nobody has that name." : "Type a name to start."}
        </p>
      )}
      <ErrorNote error={people.error} />
    </Modal>
  );
}
