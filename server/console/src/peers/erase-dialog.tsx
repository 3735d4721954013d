import { fieldsOf, valueOf } from "@peerlink/ui/forms.ts";
import { useAction } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import { useState } from "preact/hooks";
import type { Operator } from "../model/operator.ts";
import { erasePeer } from "../model/peers.ts";
import { Dialog } from "../ui/dialog.tsx";
import { VERBATIM } from "../ui/forms.tsx";

export function EraseDialog({
  operator,
  name,
  onErased,
  onClose,
}: {
  operator: Operator;
  name: string;
  onErased: () => void;
  onClose: () => void;
}) {
  const [typed, setTyped] = useState("");
  const erase = useAction(async (event: SubmitEvent) => {
    await erasePeer(operator, name, "now" in fieldsOf(event));
    onErased();
  });
  return (
    <Dialog title={`Erase ${name}?`} onClose={onClose}>
      <form class="stack" onSubmit={erase.run}>
        <p>
          This cannot be undone. The routers end the peer's credentials and memberships, retract what it sent, and
          delete its profile and its direct conversations, including the other side's messages. The name stays reserved.
        </p>
        <p class="muted">Erasure does not reach backups, audit logs or the recipients' own copies.</p>
        <label>
          Type the name to confirm
          <input autofocus value={typed} {...VERBATIM} onInput={(event: Event) => setTyped(valueOf(event))} />
        </label>
        <label class="check">
          <input name="now" type="checkbox" />
          Purge the routers' files at once, which rewrites their tables
        </label>
        <ErrorNote error={erase.error} />
        <div class="row end">
          <button type="button" class="button" onClick={onClose}>
            Cancel
          </button>
          <button class="button primary danger" disabled={erase.busy || typed.trim().toLowerCase() !== name}>
            Erase
          </button>
        </div>
      </form>
    </Dialog>
  );
}
