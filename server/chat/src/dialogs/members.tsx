import { anchorOf, ConfirmDialog, Dialog, Menu } from "@peerlink/ui/dialog.tsx";
import { describe, detailsOf } from "@peerlink/ui/errors.ts";
import { counted, folded } from "@peerlink/ui/format.ts";
import { valueOf } from "@peerlink/ui/forms.ts";
import { useStore } from "@peerlink/ui/hooks.ts";
import { Icon, IconButton } from "@peerlink/ui/icon.tsx";
import { ErrorNote, polled } from "@peerlink/ui/states.tsx";
import type { Member } from "peerlink";
import type { ComponentChildren } from "preact";
import { useMemo, useState } from "preact/hooks";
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
const INVITEES_MAX = 20;
const MEMBERS_PER_PAGE = 50;
const ROLES: Record<string, string> = { owner: "Owner", admin: "Admin", reader: "Reads only" };

export function MembersDialog({ room, onClose }: Props) {
  const { session, overlays, host } = useChat();
  const { people } = session;
  const { title, info, isAdmin } = useStore(room);
  const members = useStore(room.members);
  const [filter, setFilter] = useState("");
  // Only the routers can find the members that an incomplete list lacks.
  const asksRouters = filter !== "" && members.data?.more;
  const search = usePeopleSearch(asksRouters ? filter : undefined, room, FOUND_MAX);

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
      {asksRouters ? (
        <>
          <ul class="entries" aria-label="Members">
            {search.found.map(entry)}
          </ul>
          {search.current && search.found.length === 0 && <p class="muted">No member has that name.</p>}
          {search.found.length >= FOUND_MAX && <p class="muted">Type more of the name to find other members.</p>}
          <ErrorNote error={search.error} />
        </>
      ) : (
        polled(members, (list) => (
          <>
            {list.more && (
              <p class="note">
                This list has only {list.members.length.toLocaleString()} of the members. Type a name to find any other.
              </p>
            )}
            {info?.announcements && !isAdmin && <p class="note">Only admins can see the other members.</p>}
            <MemberPages key={filter} members={list.members} filter={filter} entry={entry} />
          </>
        ))
      )}
    </Dialog>
  );
}

function MemberPages({
  members,
  filter,
  entry,
}: {
  members: Member[];
  filter: string;
  entry: (member: Member) => ComponentChildren;
}) {
  const { people } = useChat().session;
  const matching = useMemo(() => {
    const wanted = folded(filter);
    return members.filter(({ peer, display_name }) => folded(display_name || peer).includes(wanted) || peer === wanted);
  }, [members, filter]);
  const pages = Math.ceil(matching.length / MEMBERS_PER_PAGE);
  const [chosen, choose] = useState(0);
  // Members may have left since the page was chosen.
  const page = Math.min(chosen, pages - 1);
  const shown = matching.slice(page * MEMBERS_PER_PAGE, (page + 1) * MEMBERS_PER_PAGE);
  for (const { peer, display_name } of shown) people.learn(peer, display_name);
  const turn = (step: number) => (event: Event) => {
    choose(page + step);
    (event.target as Element).closest("dialog")?.scrollTo(0, 0);
  };
  if (pages === 0) return <p class="muted">No member has that name.</p>;
  return (
    <>
      <ul key={page} class="entries" aria-label="Members">
        {shown.map(entry)}
      </ul>
      {pages > 1 && (
        <div class="row end">
          <span class="muted small" role="status">
            Page {page + 1} of {pages}
          </span>
          <button class="button small" disabled={page === 0} onClick={turn(-1)}>
            Previous
          </button>
          <button class="button small" disabled={page === pages - 1} onClick={turn(1)}>
            Next
          </button>
        </div>
      )}
    </>
  );
}

export function InviteDialog({ room, onClose }: Props) {
  const { session } = useChat();
  const [filter, setFilter] = useState("");
  const search = usePeopleSearch(filter, undefined, INVITEES_MAX);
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
      {search.found.length >= INVITEES_MAX && <p class="muted">Type more of the name to find other people.</p>}
      <ErrorNote error={search.error} />
    </Dialog>
  );
}
