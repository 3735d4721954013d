import { Dialog } from "@peerlink/ui/dialog.tsx";
import { useAction, usePoll, useStore } from "@peerlink/ui/hooks.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import { useChat } from "../context.ts";
import { Avatar, Name } from "../ui/person.tsx";

export function ProfileDialog({ peer, onClose }: { peer: string; onClose: () => void }) {
  const { session, navigation, host } = useChat();
  const isBlocked = useStore(session).blocked.has(peer);
  const { data } = usePoll(() => session.people.profileOf(peer), [peer]);
  const block = useAction(() => session.setBlocked(peer, !isBlocked));
  return (
    <Dialog title="Profile" onClose={onClose}>
      <div class="profile">
        <Avatar peer={peer} size="large" />
        <div>
          <p class="empty-title">
            <Name peer={peer} />
          </p>
          <p class="muted small account-name">ID: {peer}</p>
        </div>
      </div>
      {data?.description && (
        <p class="about" dir="auto">
          {data.description}
        </p>
      )}
      {isBlocked && (
        <p class="note">
          You blocked this person. They cannot write to you or mention you, and their messages are hidden.
        </p>
      )}
      <ErrorNote error={block.error} />
      <div class="row end">
        {peer !== session.name && (
          <button class="button" disabled={block.busy} onClick={block.run}>
            {isBlocked ? "Unblock" : "Block"}
          </button>
        )}
        {!host.room && (
          <button class="button primary" onClick={() => navigation.go({ room: session.roomWith(peer) })}>
            <Icon name="chat" />
            Message
          </button>
        )}
      </div>
    </Dialog>
  );
}
