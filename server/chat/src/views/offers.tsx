// The cards in the sidebar that ask for an answer.
import { useStore } from "@peerlink/ui/hooks.ts";
import { Icon, IconButton } from "@peerlink/ui/icon.tsx";
import { Saved } from "@peerlink/ui/saved.ts";
import { Badge } from "@peerlink/ui/states.tsx";
import type { Invitation } from "peerlink";
import { useState } from "preact/hooks";
import { canNotify, isOffHomeScreen, syncPush } from "../browser/push.ts";
import { useChat } from "../context.ts";
import { NotificationsDialog } from "../dialogs/on-demand.tsx";
import { Name } from "../ui/person.tsx";

const declined = new Saved("localStorage", "chat.notifications-declined", false);
const addressDeclined = new Saved("localStorage", "chat.address-declined", false);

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
/** Offers the ways to hear of messages while the chat is closed, one at a time. */
export function NotificationOffer() {
  const { host, session, overlays } = useChat();
  const { settings } = useStore(session.notifications);
  const [, setAnswers] = useState({});
  const offer = (icon: string, label: string, refusal: Saved<boolean>, accept: () => unknown) => (
    <div class="row notification-offer">
      <button class="item" onClick={accept}>
        <Icon name={icon} />
        <span class="label">{label}</span>
      </button>
      <IconButton
        icon="close"
        label="Not now"
        onClick={() => {
          refusal.value = true;
          setAnswers({});
        }}
      />
    </div>
  );
  const explain = () => overlays.open(NotificationsDialog, {});
  const ask = async () => {
    await Notification.requestPermission();
    setAnswers({});
    await syncPush(session).catch(() => {});
  };
  if (!host.account) return null;
  if (!declined.value && (canNotify() ? Notification.permission === "default" : isOffHomeScreen())) {
    return offer("bell", "Turn on notifications", declined, canNotify() ? ask : explain);
  }
  const lacksAddress = settings?.mail_available && !settings.address && !addressDeclined.value;
  return lacksAddress ? offer("at", "Add your email address", addressDeclined, explain) : null;
}
