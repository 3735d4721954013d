import { html, useState } from "htm/preact";
import { useStore } from "../lib/hooks.js";
import { isName } from "../lib/route.js";
import { Avatar } from "../ui/avatar.js";
import { IconButton } from "../ui/icon.js";
import { describe, Empty, Loading, Reconnecting } from "../ui/states.js";
import { AccountDialog } from "./account-dialog.js";
import { ConversationList } from "./conversation-list.js";
import { Invitations } from "./invitations.js";
import { NewChatDialog } from "./new-chat-dialog.js";
import { SignIn } from "./sign-in.js";
import { ThreadView } from "./thread-view.js";

/** @param {{accounts: import("./accounts.js").Accounts, name?: string, thread?: string}} props they select the open conversation and thread */
export function ChatView({ accounts, name = "", thread = "" }) {
  const session = useStore(accounts.session);
  const [dialog, setDialog] = useState("");
  if (accounts.restoring && !accounts.error) return html`<${Loading} />`;
  if (!session) return html`<${SignIn} accounts=${accounts} />`;

  const open = isName(name.toLowerCase()) ? name.toLowerCase() : "";
  const root = /^[1-9]\d{0,14}$/.test(thread) ? Number(thread) : undefined;
  const obstacle = session.obstacle ? describe(session.obstacle) : "";
  const close = () => setDialog("");
  return html`
    <div class=${open ? "chat has-thread" : "chat"}>
      ${!session.connected && html`<div class="banner"><${Reconnecting}>Reconnecting. Your messages wait and are sent once. ${obstacle}<//></div>`}
      <aside class="chat-side">
        ${!open && html`<h1 class="visually-hidden">Chat</h1>`}
        <header class="bar">
          <div class="identity">
            <${Avatar} name=${session.name} online=${session.connected} />
            <span class="two-lines">
              <button aria-label=${`Account of ${session.name}`} onClick=${() => setDialog("account")}><b>${session.name}</b></button>
              <span>${session.connected ? "Connected" : "Reconnecting"}</span>
            </span>
          </div>
          <${IconButton} icon="plus" label="New conversation" onClick=${() => setDialog("new")} />
        </header>
        <${Invitations} session=${session} />
        <${ConversationList} session=${session} open=${open} />
      </aside>
      ${open
        ? html`<${ThreadView} key=${`${open}/${root}`} session=${session} name=${open} root=${root} />`
        : html`
            <section class="thread">
              <${Empty} icon="chat" title="Choose a conversation">
                <p>Messages wait for peers that are offline, and you see when each one is delivered and read.</p>
                <button class="button primary" onClick=${() => setDialog("new")}>Find a peer or a group</button>
              <//>
            </section>
          `}
      ${dialog === "new" && html`<${NewChatDialog} session=${session} onClose=${close} />`}
      ${dialog === "account" && html`<${AccountDialog} accounts=${accounts} session=${session} onClose=${close} />`}
    </div>
  `;
}
