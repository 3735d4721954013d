import { useAction } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import { useState } from "preact/hooks";
import type { Operator } from "../model/operator.ts";
import { type Peer, setSuspension } from "../model/peers.ts";
import { ConfirmDialog } from "../ui/dialog.tsx";

/**
 * The section of a peer's dialog that suspends or restores an issuer's user. One button does both, so that it keeps the
 * focus.
 */
export function Suspension({ operator, peer, onChanged }: { operator: Operator; peer: Peer; onChanged: () => void }) {
  const [suspended, setSuspended] = useState(peer.suspended ?? false);
  const [asking, setAsking] = useState(false);
  const change = async (wanted: boolean) => {
    await setSuspension(operator, peer.name, wanted);
    setSuspended(wanted);
    onChanged();
  };
  const restore = useAction(() => change(false));
  return (
    <>
      <h3 class="divided">Suspension</h3>
      <div class="row spread">
        <p class="muted" role="status">
          {suspended
            ? "This user is suspended. The routers refuse its credentials, and messages for it wait."
            : "Suspending shuts the user out until it is restored."}
        </p>
        <button
          class={`button small changes ${suspended ? "" : "danger"}`}
          aria-disabled={restore.busy}
          onClick={suspended ? restore.run : () => setAsking(true)}
        >
          {suspended ? "Restore" : "Suspend"}
        </button>
      </div>
      <ErrorNote error={restore.error} />
      {asking && (
        <ConfirmDialog
          title={`Suspend ${peer.name}?`}
          action={() => change(true)}
          onClose={() => setAsking(false)}
          warning="The user's sessions end at once. Its pending schedules fail, and stay failed after it is restored."
        >
          Suspend
        </ConfirmDialog>
      )}
    </>
  );
}
