import { anchorOf, ConfirmDialog, Dialog, Menu } from "@peerlink/ui/dialog.tsx";
import { describe, detailsOf } from "@peerlink/ui/errors.ts";
import { counted } from "@peerlink/ui/format.ts";
import { valueOf } from "@peerlink/ui/forms.ts";
import { useStore } from "@peerlink/ui/hooks.ts";
import { Icon, IconButton } from "@peerlink/ui/icon.tsx";
import { ErrorNote, polled } from "@peerlink/ui/states.tsx";
import { useState } from "preact/hooks";
import { useChat } from "../context.ts";
import type { Room } from "../model/room.ts";
import { usePeopleSearch } from "../ui/people-search.ts";
import { Avatar, Name } from "../ui/person.tsx";
import { ProfileDialog } from "./profile.tsx";

interface Props {
  room: Room;
  onClose: () => void;
}

const FOUND_MAX = 50;
const ROLES: Record<string, string> = { owner: "Owner", admin: "Admin", reader: "Reads only" };

export function MembersDialog({ room, onClose }: Props) {
  const { session, overlays, host } = useChat();
  const { people } = session;
  const { title, info, isAdmin } = useStore(room);
  const members = useStore(room.members);
  const [filter, setFilter] = useState("");
  const search = usePeopleSearch(filter || undefined, room, FOUND_MAX);

  const exclude = (peer: string, how: "remove" | "ban", verb: string, warning: string) => () =>
    overlays.open(ConfirmDialog, {
      title: `${verb} ${people.nameOf(peer)}?`,
      warning,
      verb,
      action: () => room[how](peer),
    });
  const manage = (peer: string, role: string) => (event: Event) =>
    overlays.open(Menu, {
      label: people.nameOf(peer),
      anchor: anchorOf(event),
      items: [
        ...(host.extras?.memberItems?.({ room, peer, role }) ?? []),
        {
          icon: "leave",
          label: "Remove",
          run: exclude(
            peer,
            "remove",
            "Remove",
            info?.private ? "They need a new invitation to return." : "They can join again by themselves.",
          ),
        },
        {
          icon: "cancel",
          label: "Ban",
          danger: true,
          run: exclude(peer, "ban", "Ban", "They are removed, and cannot return unless an admin invites them."),
        },
      ],
    });
  const entry = ({ peer, role = "" }: { peer: string; role?: string }) => (
    <li key={peer}>
      <button class="person" onClick={() => overlays.open(ProfileDialog, { peer })}>
        <Avatar peer={peer} />
        <span class="label">
          <Name peer={peer} />
          {peer === session.name && (
            <>
              {" "}
              <small class="muted">you</small>
            </>
          )}
        </span>
      </button>
      {ROLES[role] && <span class="pill">{ROLES[role]}</span>}
      {isAdmin && peer !== session.name && (role !== "owner" || info?.role === "owner") && (
        <IconButton icon="more" label={`Manage ${people.nameOf(peer)}`} onClick={manage(peer, role)} />
      )}
    </li>
  );

  return (
    <Dialog
      title={info ? `${counted(info.members, "member")} in ${title}` : `Members of ${title}`}
      kind="tall"
      onClose={onClose}
    >
      <div class="row">
        <input
          type="search"
          aria-label="Find a member"
          placeholder="Find a member"
          maxlength={64}
          onInput={(event: Event) => setFilter(valueOf(event).trim())}
        />
        {isAdmin && (
          <button class="button primary" onClick={() => overlays.open(InviteDialog, { room })}>
            <Icon name="plus" />
            Invite
          </button>
        )}
      </div>
      {filter ? (
        <>
          <ul class="entries" aria-label="Members">
            {search.found.map(entry)}
          </ul>
          {search.current && search.found.length === 0 && <p class="muted">No member has that name.</p>}
        </>
      ) : (
        polled(members, (page) => (
          <>
            <ul class="entries" aria-label="Members">
              {people.sorted(page.members).map(entry)}
            </ul>
            {(page.more || members.after) && (
              <div class="row end">
                <button class="button small" disabled={!members.after} onClick={members.previous}>
                  Previous
                </button>
                <button
                  class="button small"
                  disabled={!page.more}
                  onClick={() => members.next(page.members[page.members.length - 1].peer)}
                >
                  Next
                </button>
              </div>
            )}
          </>
        ))
      )}
    </Dialog>
  );
}

export function InviteDialog({ room, onClose }: Props) {
  const { session } = useChat();
  const [filter, setFilter] = useState("");
  const search = usePeopleSearch(filter, undefined, 20);
  const [results, setResults] = useState<Map<string, unknown>>(new Map());

  const attempt = (peer: string, request: Promise<unknown>) =>
    request
      .then(
        () => "invited",
        (error) => error,
      )
      .then((result) => setResults((earlier) => new Map(earlier).set(peer, result)));
  const action = (peer: string) => {
    const result = results.get(peer);
    const { code } = detailsOf(result);
    if (result === "invited") {
      return (
        <span class="joined" role="status">
          <Icon name="check" />
          Invited
        </span>
      );
    }
    if (code === "ALREADY_A_MEMBER") {
      return (
        <span class="muted" role="status">
          Already a member
        </span>
      );
    }
    if (code === "BANNED") {
      return (
        <button
          class="button small"
          onClick={() =>
            attempt(
              peer,
              room.liftBan(peer).then(() => room.invite(peer)),
            )
          }
        >
          Lift the ban and invite
        </button>
      );
    }
    return (
      <>
        {result !== undefined && (
          <span class="bad small" role="alert">
            {describe(result)}
          </span>
        )}
        <button
          class="button small"
          aria-label={`Invite ${session.people.nameOf(peer)}`}
          onClick={() => attempt(peer, room.invite(peer))}
        >
          Invite
        </button>
      </>
    );
  };
  const found = search.found.filter(({ peer }) => peer !== session.name);
  return (
    <Dialog title={`Invite people to ${room.title}`} kind="tall" onClose={onClose}>
      <input
        type="search"
        autofocus
        aria-label="Find a person"
        placeholder="Type a person's name"
        maxlength={64}
        onInput={(event: Event) => setFilter(valueOf(event).trim())}
      />
      <ul class="entries" aria-label="People">
        {found.map(({ peer }) => (
          <li key={peer}>
            <span class="person">
              <Avatar peer={peer} />
              <span class="label">
                <Name peer={peer} />
              </span>
            </span>
            {action(peer)}
          </li>
        ))}
      </ul>
      {search.current && found.length === 0 && (
        <p class="muted">
          Nobody has that name. A newcomer first needs a sign-in link from the person who runs this chat.
        </p>
      )}
      <ErrorNote error={search.error} />
    </Dialog>
  );
}
