import { html, useState } from "htm/preact";
import { useAction, usePoll, useSettled } from "../lib/hooks.js";
import { go, isName } from "../lib/route.js";
import { Avatar } from "../ui/avatar.js";
import { Dialog } from "../ui/dialog.js";
import { Choice, fieldsOf, valueOf, VERBATIM } from "../ui/forms.js";
import { ErrorNote, polled } from "../ui/states.js";
import { SettingsFields, settingsOf } from "./group-settings.js";
import { PublicGroups } from "./public-groups.js";

/** @import { ChatSession } from "./session.js" */

const RESULTS_MAX = 20;

/** @param {{session: ChatSession, onClose: () => void}} props */
export function NewChatDialog({ session, onClose }) {
  const [mode, setMode] = useState("peer");
  const open = (/** @type {string} */ name) => {
    onClose();
    go(`chat/${name}`);
  };
  return html`
    <${Dialog} title="New conversation" onClose=${onClose}>
      <${Choice} label="Kind" options=${{ peer: "Find a peer", join: "Join a group", create: "Create a group" }} value=${mode} onChange=${setMode} />
      ${mode === "peer"
        ? html`<${PeerSearch} session=${session} open=${open} />`
        : html`<${GroupForm} key=${mode} session=${session} create=${mode === "create"} open=${open} />`}
      ${mode === "join" && html`<${PublicGroups} session=${session} open=${open} />`}
    <//>
  `;
}

/** @param {{session: ChatSession, open: (name: string) => void}} props */
function PeerSearch({ session, open }) {
  const [text, setText] = useState("");
  const prefix = useSettled(text.trim());
  const search = usePoll(async () => (await session.http.searchPeers({ prefix: prefix || undefined, limit: RESULTS_MAX })).peers, [prefix]);
  const typed = text.trim().toLowerCase();
  const result = (/** @type {string} */ name, /** @type {unknown} */ title, /** @type {string} */ detail) => html`
    <button type="button" class="result" key=${name} onClick=${() => open(name)}>
      <${Avatar} name=${name} /><span class="two-lines"><b>${title}</b><span>${detail}</span></span>
    </button>
  `;
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    /** @type {HTMLElement} */ (event.target).querySelector("button")?.click();
  };
  return html`
    <form class="stack" onSubmit=${submit}>
      <input type="search" autofocus aria-label="Search peers" placeholder="Search the directory, or type a name" maxlength="64" value=${text}
        onInput=${(/** @type {Event} */ event) => setText(valueOf(event))} ...${VERBATIM} />
      <div class="results tall">
        ${polled(search, (found) => {
          const peers = prefix === text.trim() ? found.filter(({ peer }) => peer !== session.name) : [];
          const unlisted = isName(typed) && !peers.some(({ peer }) => peer === typed);
          return [
            peers.map(({ peer, display_name, description }) => result(peer, html`${peer} <bdi class="muted">${display_name}</bdi>`, description)),
            unlisted && result(typed, `Message ${typed}`, "The directory lists only peers that have a profile"),
            !unlisted && peers.length === 0 && html`<p class="muted">No profiles match. You can reach any peer by its exact name.</p>`,
          ];
        })}
      </div>
    </form>
  `;
}

/** @param {{session: ChatSession, create: boolean, open: (name: string) => void}} props */
function GroupForm({ session, create, open }) {
  const submit = useAction(async (/** @type {SubmitEvent} */ event) => {
    const fields = fieldsOf(event);
    const kind = "channel" in fields && { channel: true, history: undefined };
    await (create ? session.http.createGroup(fields.name, { ...settingsOf(fields), ...kind }) : session.http.joinGroup(fields.name));
    session.conversations.refresh();
    open(fields.name.toLowerCase());
  });
  return html`
    <form class="stack" onSubmit=${submit.run}>
      <label>Group name<input name="name" required maxlength="64" placeholder="lobby" ...${VERBATIM} /></label>
      ${create &&
      html`
        <label class="check">
          <input name="channel" type="checkbox" />
          <span>Channel<small class="muted">For many members. It has no receipts, and new members can read all of its messages.</small></span>
        </label>
        <${SettingsFields} />
      `}
      <${ErrorNote} error=${submit.error} />
      <div class="row end"><button class="button primary" disabled=${submit.busy}>${create ? "Create" : "Join"}</button></div>
    </form>
  `;
}
