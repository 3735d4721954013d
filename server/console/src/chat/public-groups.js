import { html } from "htm/preact";
import { counted } from "../lib/format.js";
import { useAction, usePages, usePoll } from "../lib/hooks.js";
import { Avatar, named } from "../ui/avatar.js";
import { Pager } from "../ui/forms.js";
import { ErrorNote, polled } from "../ui/states.js";

/** @import { GroupInfo, HttpApi } from "peerlink" */

const PAGE = 20;

/**
 * The groups that any peer can join.
 * @param {{session: import("./session.js").ChatSession, open: (name: string) => void}} props
 */
export function PublicGroups({ session, open }) {
  const pages = usePages();
  const groups = usePoll(() => loadPage(session.http, pages.after), [pages.after]);
  const enter = useAction(async (/** @type {GroupInfo} */ { group, role }) => {
    if (!role) await session.http.joinGroup(group);
    session.conversations.refresh();
    open(group);
  });
  const entry = (/** @type {GroupInfo} */ info) => {
    const verb = info.role ? "Open" : "Join";
    const facts = [counted(info.members, "member"), info.announcements && "announcements", info.history === "shared" && "shared history"];
    return html`
      <li key=${info.group}>
        <${Avatar} name=${info.group} group />
        <span class="two-lines"><b>${named(info.group, info.title)}</b><span>${facts.filter(Boolean).join(" · ")}</span></span>
        <button class="button small" aria-label=${`${verb} ${info.group}`} disabled=${enter.busy} onClick=${() => enter.run(info)}>${verb}</button>
      </li>
    `;
  };
  return html`
    <section class="stack divided">
      <h3>Public groups</h3>
      ${polled(groups, (page) => [
        page.groups.length > 0
          ? html`<ul class="entries results" aria-label="Public groups">${page.groups.map(entry)}</ul>`
          : html`<p class="muted">There are no ${pages.after && "more "}public groups.</p>`,
        html`<${Pager} pages=${pages} next=${page.cursor} />`,
      ])}
      <${ErrorNote} error=${enter.error} />
    </section>
  `;
}

/**
 * Skips empty pages, which the routers return for a long run of private groups.
 * @param {HttpApi} http
 * @param {string | undefined} after
 */
async function loadPage(http, after) {
  let page = await http.publicGroups({ after, limit: PAGE });
  while (page.groups.length === 0 && page.cursor) page = await http.publicGroups({ after: page.cursor, limit: PAGE });
  return page;
}
