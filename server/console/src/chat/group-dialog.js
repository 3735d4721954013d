import { html } from "htm/preact";
import { useAction, usePages, usePoll } from "../lib/hooks.js";
import { go } from "../lib/route.js";
import { Avatar, named } from "../ui/avatar.js";
import { ConfirmButton, Dialog } from "../ui/dialog.js";
import { fieldsOf, Pager, valueOf, VERBATIM } from "../ui/forms.js";
import { ErrorNote, polled } from "../ui/states.js";
import { toast } from "../ui/toasts.js";
import { hidesMembers } from "./group-settings.js";

/** @typedef {import("peerlink").Member} Member */

const PAGE = 50;
const ROLES = ["reader", "member", "admin", "owner"];
const WARNINGS = {
  group: { delete: "All members are removed, and the name stays taken.", leave: "You no longer receive its messages." },
  queue: { delete: "Its waiting jobs fail, its dead letters are purged, and the name stays taken.", leave: "You can no longer add or lease its jobs." },
};

/**
 * @param {{session: import("./session.js").ChatSession, group: string, kind: "group" | "queue", info?: import("peerlink").GroupInfo,
 *     onClose: () => void}} props
 */
export function GroupDialog({ session, group, kind, info, onClose }) {
  const { http, name: self } = session;
  const pages = usePages();
  const members = usePoll(() => http.members(group, { after: pages.after, limit: PAGE }), [pages.after, session.groupChanges]);
  /** @type {string | undefined} */
  const ownRole = members.data?.members.find((/** @type {Member} */ { peer }) => peer === self)?.role ?? info?.role ?? undefined;
  // In a queue, the peer's own role may be on another page. The controls then stay, and the router decides.
  const mayManage = ownRole !== "reader" && ownRole !== "member";

  /** @type {(method: string, path: string, json?: object) => Promise<unknown>} */
  const request = (method, path, json) =>
    http.request(method, `/v1/${kind}s/${group}${path}`, { json }).finally(members.reload);
  const change = useAction(request);
  const invite = useAction(async (/** @type {SubmitEvent} */ event) => {
    const { peer } = fieldsOf(event);
    await request("PUT", `/invitations/${encodeURIComponent(peer)}`);
    /** @type {HTMLFormElement} */ (event.target).reset();
    toast(`You invited ${peer}.`);
  });
  const exit = async (/** @type {string} */ method, /** @type {string} */ path) => {
    await http.request(method, `/v1/${kind}s/${group}${path}`);
    session.conversations.refresh();
    go("chat");
  };

  const entry = (/** @type {Member} */ { peer, display_name, role }) => html`
    <li key=${peer}>
      <${Avatar} name=${peer} label=${display_name} />
      <span class="two-lines"><b>${named(peer, display_name)}${peer === self && html` <span class="muted">you</span>`}</b></span>
      ${mayManage && peer !== self
        ? html`
            <select aria-label=${`Role of ${peer}`} value=${role}
              onChange=${(/** @type {Event} */ event) => change.run("PUT", `/members/${peer}`, { role: valueOf(event) })}>
              ${ROLES.map((each) => html`<option value=${each}>${each}</option>`)}
            </select>
            <${ConfirmButton} title=${`Remove ${peer}?`} label=${`Remove ${peer}`} warning=${`The peer can join again if the ${kind} is public.`}
              action=${() => request("DELETE", `/members/${peer}`)}>Remove<//>
            <${ConfirmButton} title=${`Ban ${peer}?`} label=${`Ban ${peer}`} warning="The peer is removed and cannot join again."
              action=${() => request("PUT", `/bans/${peer}`)}>Ban<//>
          `
        : html`<span class="pill">${role}</span>`}
    </li>
  `;
  return html`
    <${Dialog} title=${`Members of ${group}`} onClose=${onClose}>
      ${polled(
        members,
        (page) => html`
          <ul class="entries" aria-label="Members">${page.members.map(entry)}</ul>
          ${hidesMembers(info) && html`<p class="muted">Only owners and admins see the other members of an announcement group.</p>`}
          <${Pager} pages=${pages} next=${page.more ? page.members.at(-1)?.peer : undefined} />
          ${mayManage &&
          html`
            <form class="row" onSubmit=${invite.run}>
              <input name="peer" required aria-label="Peer to invite" placeholder="Name of a peer" ...${VERBATIM} />
              <button class="button" disabled=${invite.busy}>Invite</button>
            </form>
          `}
        `,
      )}
      <${ErrorNote} error=${change.error ?? invite.error} />
      <div class="row end divided">
        ${mayManage &&
        html`<${ConfirmButton} title=${`Delete ${group}?`} warning=${WARNINGS[kind].delete}
          action=${() => exit("DELETE", "")}>Delete ${kind}<//>`}
        <${ConfirmButton} title=${`Leave ${group}?`} warning=${WARNINGS[kind].leave} action=${() => exit("POST", "/leave")}>Leave ${kind}<//>
      </div>
    <//>
  `;
}
