// The cards in the sidebar that ask for an answer.
import { usePoll, useStore } from "@peerlink/ui/hooks.ts";
import { Icon, IconButton } from "@peerlink/ui/icon.tsx";
import { Saved } from "@peerlink/ui/saved.ts";
import { useState } from "preact/hooks";
import { useChat } from "../context.ts";
import { canNotify } from "../model/notifier.ts";
import { join } from "../room/room.tsx";
import { Name } from "../ui/person.tsx";

const INVITATIONS_SHOWN = 3;
const declined = new Saved("localStorage", "chat.notifications-declined", false);

export function Invitations() {
  const { session, navigation, overlays } = useChat();
  const { http, groupChanges } = useStore(session);
  const { data = [], reload } = usePoll(
    async () => (await http.invitations({ limit: INVITATIONS_SHOWN })).invitations,
    [groupChanges],
  );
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
          onClick={() => join(session, group).then(() => navigation.go({ room: group }), overlays.fail)}
        >
          Join
        </button>
        <button class="button small" onClick={() => http.leaveGroup(group).then(reload, overlays.fail)}>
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
