import type { ChatSession, Room } from "@peerlink/chat";
import { fieldsOf, valueOf } from "@peerlink/ui/forms.ts";
import { useAction, usePages, useStore } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import type { Member } from "peerlink";
import { go } from "../lib/route.ts";
import { manageQueue } from "../model/peer.ts";
import { Avatar } from "../ui/avatar.tsx";
import { ConfirmButton, Dialog } from "../ui/dialog.tsx";
import { Pager, VERBATIM } from "../ui/forms.tsx";
import { polled } from "../ui/states.tsx";
import { toast } from "../ui/toasts.tsx";
import { ROLES } from "./group-settings.tsx";

const MEMBERS_PER_PAGE = 50;

/** The members of a queue. The chat app's dialog covers only groups. */
export function QueueDialog({ session, room, onClose }: { session: ChatSession; room: Room; onClose: () => void }) {
  const self = session.name;
  const queue = room.name;
  const members = useStore(room.members);
  const pages = usePages();
  const first = Number(pages.after ?? 0);
  const end = first + MEMBERS_PER_PAGE;
  const ownRole = members.data?.members.find(({ peer }: Member) => peer === self)?.role;
  // The peer's own role may be missing from a very long list. The controls then stay, and the router decides.
  const mayManage = ownRole !== "reader" && ownRole !== "member";

  const manage = manageQueue(session, queue);
  const change = useAction((peer: string, role: string) => manage.setRole(peer, role).finally(members.reload));
  const invite = useAction(async (event: SubmitEvent) => {
    const { peer } = fieldsOf(event);
    await manage.invite(peer).finally(members.reload);
    (event.target as HTMLFormElement).reset();
    toast(`You invited ${peer}.`);
  });
  const exit = () => {
    onClose();
    go("chat");
  };

  const entry = ({ peer, display_name, role }: Member) => (
    <li key={peer}>
      <Avatar name={peer} />
      <span class="two-lines">
        <b>
          {peer}
          {peer === self && (
            <>
              {" "}
              <span class="muted">you</span>
            </>
          )}
        </b>
        <span>
          <bdi>{display_name}</bdi>
        </span>
      </span>
      {mayManage && peer !== self ? (
        <>
          <select
            aria-label={`Role of ${peer}`}
            value={role}
            onChange={(event: Event) => change.run(peer, valueOf(event))}
          >
            {ROLES.map((each) => (
              <option value={each}>{each}</option>
            ))}
          </select>
          <ConfirmButton
            title={`Remove ${peer}?`}
            label={`Remove ${peer}`}
            warning="The peer can join again if the queue is public."
            action={() => manage.remove(peer).finally(members.reload)}
          >
            Remove
          </ConfirmButton>
          <ConfirmButton
            title={`Ban ${peer}?`}
            label={`Ban ${peer}`}
            warning="The peer is removed and cannot join again."
            action={() => manage.ban(peer).finally(members.reload)}
          >
            Ban
          </ConfirmButton>
        </>
      ) : (
        <span class="pill">{role}</span>
      )}
    </li>
  );
  return (
    <Dialog title={`Members of ${queue}`} onClose={onClose}>
      {polled(members, (list) => (
        <>
          <ul class="entries" aria-label="Members">
            {list.members.slice(first, end).map(entry)}
          </ul>
          <Pager pages={pages} next={end < list.members.length ? String(end) : undefined} />
          {list.more && <p class="muted">The queue has more members than this list shows.</p>}
          {mayManage && (
            <form class="row" onSubmit={invite.run}>
              <input name="peer" required aria-label="Peer to invite" placeholder="Name of a peer" {...VERBATIM} />
              <button class="button" disabled={invite.busy}>
                Invite
              </button>
            </form>
          )}
        </>
      ))}
      <ErrorNote error={change.error ?? invite.error} />
      <div class="row end divided">
        {mayManage && (
          <ConfirmButton
            title={`Delete ${queue}?`}
            warning="Its waiting jobs fail, its dead letters are purged, and the name stays taken."
            action={() => manage.delete().then(exit)}
          >
            Delete queue
          </ConfirmButton>
        )}
        <ConfirmButton
          title={`Leave ${queue}?`}
          warning="You can no longer add or lease its jobs."
          action={() => manage.leave().then(exit)}
        >
          Leave queue
        </ConfirmButton>
      </div>
    </Dialog>
  );
}
