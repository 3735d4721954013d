// The cards in the sidebar that ask for an answer.
import { useStore } from "@peerlink/ui/hooks.ts";
import { Icon, IconButton } from "@peerlink/ui/icon.tsx";
import { Saved } from "@peerlink/ui/saved.ts";
import { Badge } from "@peerlink/ui/states.tsx";
import { useState } from "preact/hooks";
import { canNotify } from "../browser/notifier.ts";
import { useChat } from "../context.ts";
import { Name } from "../ui/person.tsx";

const declined = new Saved("localStorage", "chat.notifications-declined", false);

const INVITATIONS_SHOWN = 3;

export function Invitations() {
  const { session, navigation, overlays } = useChat();
  const { data = [] } = useStore(session.invitations);
  const [showsAll, setShowsAll] = useState(false);
  if (data.length === 0) return null;
  const shown = showsAll ? data : data.slice(0, INVITATIONS_SHOWN);
  const cards = shown.map(({ group, invited_by }) => (
    <div class="offer" key={group}>
      <p>
        <b>
          <Name peer={invited_by} />
        </b>{" "}
        invited you to <b>{group}</b>.
      </p>
      <div class="row">
        <button
          class="button small primary"
          onClick={() =>
            session.rooms
              .get(group)
              .join()
              .then(() => navigation.go({ room: group }), overlays.fail)
          }
        >
          Join
        </button>
        <button class="button small" onClick={() => session.rooms.get(group).leave().catch(overlays.fail)}>
          Decline
        </button>
      </div>
    </div>
  ));
  return (
    <>
      <h2 class="row">
        Invitations <Badge count={data.length} label="waiting" />
      </h2>
      {cards}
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
