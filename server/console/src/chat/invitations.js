import { html } from "htm/preact";
import { usePoll, useStore } from "../lib/hooks.js";
import { go } from "../lib/route.js";
import { ActionButton } from "../ui/toasts.js";

/** Before cluster format 15, routers send no signal for an invitation. */
const POLL_MS = 30_000;
const SHOWN_MAX = 3;

/** @param {{session: import("./session.js").ChatSession}} props */
export function Invitations({ session }) {
  const { http, conversations } = useStore(session);
  const load = async () => (session.connected ? (await http.request("GET", "/v1/invitations", { query: { limit: SHOWN_MAX } })).invitations : []);
  const { data = [], reload } = usePoll(load, [session, session.groupChanges], POLL_MS);
  const join = async (/** @type {string} */ group) => {
    await http.joinGroup(group);
    reload();
    conversations.refresh();
    go(`chat/${group}`);
    return `You joined ${group}.`;
  };
  const decline = async (/** @type {string} */ group) => {
    await http.leaveGroup(group);
    reload();
    return `You declined the invitation to ${group}.`;
  };
  return data.map(
    (/** @type {{group: string, invited_by: string}} */ { group, invited_by }) => html`
      <div class="invitation" key=${group}>
        <p><b>${invited_by}</b> invited you to <b>${group}</b></p>
        <div class="row">
          <${ActionButton} action=${() => join(group)}>Join<//>
          <${ActionButton} action=${() => decline(group)}>Decline<//>
        </div>
      </div>
    `,
  );
}
