// The page behind a mail's link to unsubscribe. It needs a click, because scanners open links, and no sign-in.
import { useAction } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import { useState } from "preact/hooks";
import { browserTab } from "../browser/tab.ts";
import type { Site } from "../model/connection.ts";
import { Card } from "./welcome.tsx";

/** Removes the code from the address, and returns it. */
export function takeUnsubscribeCode() {
  const { hash, pathname } = browserTab.url;
  const code = /^#unsubscribe=([\w.-]+)$/.exec(hash)?.[1];
  if (code) browserTab.rewrite(pathname, "replace");
  return code;
}

export function UnsubscribeScreen({ site, code, onDone }: { site: Site; code: string; onDone: () => void }) {
  const [isStopped, setStopped] = useState(false);
  const stop = useAction(async () => {
    await site.unsubscribe(code);
    setStopped(true);
  });
  return (
    <Card title={isStopped ? "The mails have stopped" : "Stop the mails about unread messages?"}>
      <p class="muted">You stay a member, and can turn them on again in the chat's settings.</p>
      <ErrorNote error={stop.error} />
      {!isStopped && (
        <button class="button primary large" disabled={stop.busy} onClick={stop.run}>
          Stop the mails
        </button>
      )}
      <button class="button large" onClick={onDone}>
        Open the chat
      </button>
    </Card>
  );
}
