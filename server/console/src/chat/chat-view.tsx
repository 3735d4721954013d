import { Navigation } from "@peerlink/chat/model/routes.ts";
import type { ChatSession } from "@peerlink/chat/model/session.ts";
import { Shell } from "@peerlink/chat/shell.tsx";
import { Loading } from "@peerlink/ui/states.tsx";
import { type ComponentChildren, render } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Accounts } from "../model/accounts.ts";
import { toastError } from "../ui/toasts.tsx";
import { extrasFor } from "./extras.tsx";
import { SignIn } from "./sign-in.tsx";

const STYLE_URLS = ["console/chat.css"];
let styles: CSSStyleSheet[] = [];

/** Loads the chat's styles in advance, because this page's router may be down when the view opens. */
export async function loadChatStyles() {
  const load = async (url: string) => {
    const response = await fetch(url);
    if (!response.ok) throw new Error(`${url} has the status ${response.status}`);
    return new CSSStyleSheet().replace(await response.text());
  };
  styles = await Promise.all(STYLE_URLS.map(load));
}

export function ChatView({ accounts }: { accounts: Accounts }) {
  const { session } = accounts;
  if (accounts.restoring && !accounts.error) return <Loading />;
  return session ? <Chat key={session} accounts={accounts} session={session} /> : <SignIn accounts={accounts} />;
}

/** The chat app, in a shadow root that separates its styles from the console's. The console's own dialogs stand outside it. */
function Chat({ accounts, session }: { accounts: Accounts; session: ChatSession }) {
  const element = useRef<HTMLDivElement>(null);
  const [dialog, setDialog] = useState<ComponentChildren>(undefined);
  useLayoutEffect(() => {
    const root = Object.assign(document.createElement("div"), { className: "root" });
    const shadow = (element.current as HTMLElement).attachShadow({ mode: "open" });
    shadow.adoptedStyleSheets = styles;
    shadow.append(root);
    const navigation = new Navigation("#/chat");
    const extras = extrasFor(accounts, session, (render) => setDialog(render(() => setDialog(undefined))));
    const host = { ownsPage: true, bodyBytesMax: async () => accounts.site.bodyBytesMax, extras };
    render(<Shell session={session} navigation={navigation} host={host} />, root);
    return () => {
      render(null, root);
      navigation.close();
      session.onFailure = toastError;
    };
  }, []);
  return (
    <>
      <div ref={element} class="chat" />
      {dialog}
    </>
  );
}
