import { html, render, useLayoutEffect, useRef, useState } from "htm/preact";
import { Navigation } from "peerlink-chat/model/routes.js";
import { Shell } from "peerlink-chat/shell.js";
import { Loading } from "peerlink-chat/ui/states.js";
import { toastError } from "../ui/toasts.js";
import { extrasFor } from "./extras.js";
import { SignIn } from "./sign-in.js";

/** @import { ChatSession } from "peerlink-chat/model/session.js" */
/** @import { Accounts } from "./accounts.js" */

const STYLE_URLS = ["console/peerlink-chat/chat.css", "console/css/chat.css"];
/** @type {CSSStyleSheet[]} */
let styles = [];

/** Loads the chat's styles in advance, because this page's router may be down when the view opens. */
export async function loadChatStyles() {
  const load = async (/** @type {string} */ url) => {
    const response = await fetch(url);
    if (!response.ok) throw new Error(`${url} has the status ${response.status}`);
    return new CSSStyleSheet().replace(await response.text());
  };
  styles = await Promise.all(STYLE_URLS.map(load));
}

/** @param {{accounts: Accounts}} props */
export function ChatView({ accounts }) {
  const { session } = accounts;
  if (accounts.restoring && !accounts.error) return html`<${Loading} />`;
  return session ? html`<${Chat} key=${session} accounts=${accounts} session=${session} />` : html`<${SignIn} accounts=${accounts} />`;
}

/**
 * The chat app, in a shadow root that separates its styles from the console's. The console's own dialogs stand outside it.
 * @param {{accounts: Accounts, session: ChatSession}} props
 */
function Chat({ accounts, session }) {
  const element = useRef(/** @type {HTMLElement | null} */ (null));
  const [dialog, setDialog] = useState(/** @type {unknown} */ (undefined));
  useLayoutEffect(() => {
    const root = Object.assign(document.createElement("div"), { className: "root" });
    const shadow = /** @type {HTMLElement} */ (element.current).attachShadow({ mode: "open" });
    shadow.adoptedStyleSheets = styles;
    shadow.append(root);
    const navigation = new Navigation("#/chat");
    const extras = extrasFor(accounts, session, (component, props) => setDialog(html`<${component} ...${props} onClose=${() => setDialog(undefined)} />`));
    const host = { ownsPage: true, bodyBytesMax: async () => accounts.site.bodyBytesMax, extras };
    render(html`<${Shell} session=${session} navigation=${navigation} host=${host} />`, root);
    return () => {
      render(null, root);
      navigation.close();
      session.onFailure = toastError;
    };
  }, []);
  return html`<div ref=${element} class="chat" />${dialog}`;
}
