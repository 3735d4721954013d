import { render } from "preact";
import { browserTab } from "./browser/tab.ts";
import type { Extras } from "./extras.ts";
import type { ChatSession } from "./model/session.ts";
import { Shell } from "./shell.tsx";

interface MountOptions {
  session: ChatSession;
  /** The start of the chat's addresses, such as `#/chat`. */
  base: string;
  /** Must include the app's `chat.css`. */
  styles: CSSStyleSheet[];
  bodyBytesMax: number;
  extras: Extras;
}

/**
 * Shows a session's chat in a new shadow root of the element. Returns the function that removes it, and leaves the
 * session open.
 */
export function mountChat(element: HTMLElement, { session, base, styles, bodyBytesMax, extras }: MountOptions) {
  const root = Object.assign(document.createElement("div"), { className: "root" });
  const shadow = element.attachShadow({ mode: "open" });
  shadow.adoptedStyleSheets = styles;
  shadow.append(root);

  const { onFailure } = session;
  session.onFailure = session.overlays.fail;
  session.navigation.attach(browserTab, base);
  render(<Shell session={session} host={{ ownsPage: true, bodyBytesMax: async () => bodyBytesMax, extras }} />, root);
  return () => {
    render(null, root);
    session.navigation.detach();
    session.onFailure = onFailure;
  };
}
