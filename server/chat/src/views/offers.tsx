// The cards in the sidebar that ask for an answer.
import { useStore } from "@peerlink/ui/hooks.ts";
import { Icon, IconButton } from "@peerlink/ui/icon.tsx";
import { Saved } from "@peerlink/ui/saved.ts";
import { Badge } from "@peerlink/ui/states.tsx";
import type { Invitation } from "peerlink";
import { useState } from "preact/hooks";
import { canNotify } from "../browser/notifier.ts";
import { useChat } from "../context.ts";
import { Name } from "../ui/person.tsx";

const declined = new Saved("localStorage", "chat.notifications-declined", false);

const INVITATIONS_SHOWN = 3;

export function InvitationCard({ invitation: { group, title, invited_by } }: { invitation: Invitation }) {
  const { session, navigation, overlays } = useChat();
  const room = session.rooms.get(group);
  return (
    <div class="offer">
      <p>
        <b>
          <Name peer={invited_by} />
        </b>{" "}
        invited you to{" "}
        <b>
          <bdi>{title || group}</bdi>
        </b>
        .
      </p>
      <div class="row">
        <button
          class="button small primary"
          onClick={() => room.join().then(() => navigation.go({ room: group }), overlays.fail)}
        >
          Join
        </button>
        <button class="button small" onClick={() => room.leave().catch(overlays.fail)}>
          Decline
        </button>
      </div>
    </div>
  );
}

export function Invitations() {
  const { data = [] } = useStore(useChat().session.invitations);
  const [showsAll, setShowsAll] = useState(false);
  if (data.length === 0) return null;
  const shown = showsAll ? data : data.slice(0, INVITATIONS_SHOWN);
  return (
    <>
      <h2 class="row">
        Invitations <Badge count={data.length} label="waiting" />
      </h2>
      {shown.map((invitation) => (
        <InvitationCard key={invitation.group} invitation={invitation} />
      ))}
      {shown.length < data.length && (
        <button class="item quiet" onClick={() => setShowsAll(true)}>
          <Icon name="down" />
          <span class="label">Show all invitations</span>
        </button>
      )}
    </>
  );
}

/** A browser asks for the permission only after a click. */
export function NotificationOffer() {
  const { host } = useChat();
  const [answered, setAnswered] = useState(declined.value);
  if (answered || !host.account || !canNotify() || Notification.permission !== "default") return null;
  const decline = () => {
    declined.value = true;
    setAnswered(true);
  };
  return (
    <div class="row notification-offer">
      <button class="item" onClick={() => Notification.requestPermission().then(() => setAnswered(true))}>
        <Icon name="bell" />
        <span class="label">Turn on notifications</span>
      </button>
      <IconButton icon="close" label="Not now" onClick={decline} />
    </div>
  );
}
