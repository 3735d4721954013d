import { type ChatSession, mountChat } from "@peerlink/chat";
import { Loading } from "@peerlink/ui/states.tsx";
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Accounts } from "../model/accounts.ts";
import { extrasFor } from "./extras.tsx";
import { SignIn } from "./sign-in.tsx";

const STYLE_URL = "console/chat.css";
let styles: CSSStyleSheet[] = [];

/** Loads the chat's styles in advance, because this page's router may be down when the view opens. */
export async function loadChatStyles() {
  // eslint-disable-next-line no-restricted-globals -- This is a file of the page, and no request of the API.
  const response = await fetch(STYLE_URL);
  if (!response.ok) throw new Error(`${STYLE_URL} has the status ${response.status}`);
  styles = [await new CSSStyleSheet().replace(await response.text())];
}

export function ChatView({ accounts }: { accounts: Accounts }) {
  const { session } = accounts;
  if (accounts.restoring && !accounts.error) return <Loading />;
  return session ? <Chat key={session} accounts={accounts} session={session} /> : <SignIn accounts={accounts} />;
}

/**
 * The chat app, in a shadow root that separates its styles from the console's. The console's own dialogs stand outside
 * it.
 */
function Chat({ accounts, session }: { accounts: Accounts; session: ChatSession }) {
  const element = useRef<HTMLDivElement>(null);
  const [dialog, setDialog] = useState<ComponentChildren>(undefined);
  useLayoutEffect(() => {
    const extras = extrasFor(accounts, session, (open) => setDialog(open(() => setDialog(undefined))));
    const { bodyBytesMax } = accounts.site;
    return mountChat(element.current as HTMLElement, { session, base: "#/chat", styles, bodyBytesMax, extras });
  }, []);
  return (
    <>
      <div ref={element} class="chat" />
      {dialog}
    </>
  );
}
