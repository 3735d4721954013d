import { useAction } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import { useChat } from "../context.ts";
import type { Room } from "../model/room.ts";

/** Stands in place of the composer where the user cannot write. */
export function Obstacle({ room }: { room: Room }) {
  const { session, overlays } = useChat();
  const unblock = () => session.setBlocked(room.person ?? "", false).catch(overlays.fail);
  return (
    <div class="obstacle" role="status">
      {room.obstacle === "read-only" && "Only admins can write here."}
      {room.obstacle === "not-a-member" && (
        <>
          <span>You are not a member here.</span>
          <JoinButton room={room} />
        </>
      )}
      {room.obstacle === "blocked" && (
        <>
          <span>You blocked this person.</span>
          <button class="button" onClick={unblock}>
            Unblock
          </button>
        </>
      )}
    </div>
  );
}

export function JoinButton({ room }: { room: Room }) {
  const { run, busy, error } = useAction(() => room.join());
  return (
    <>
      <button class="button primary" disabled={busy} onClick={run}>
        Join
      </button>
      <ErrorNote error={error} />
    </>
  );
}
