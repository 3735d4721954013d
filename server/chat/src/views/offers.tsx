// The cards in the sidebar that ask for an answer.
import { useStore } from "@peerlink/ui/hooks.ts";
import { Icon, IconButton } from "@peerlink/ui/icon.tsx";
import { Saved } from "@peerlink/ui/saved.ts";
import { useState } from "preact/hooks";
import { canNotify } from "../browser/notifier.ts";
import { useChat } from "../context.ts";
import { Name } from "../ui/person.tsx";

const declined = new Saved("localStorage", "chat.notifications-declined", false);

export function Invitations() {
  const { session, navigation, overlays } = useChat();
  const { data = [] } = useStore(session.invitations);
  return data.map(({ group, invited_by }) => (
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
