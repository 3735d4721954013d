// The dialogs that create a queue and change its settings.
import type { ChatSession } from "@peerlink/chat";
import { fieldsOf } from "@peerlink/ui/forms.ts";
import { useAction } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import { go } from "../lib/route.ts";
import { createQueue } from "../model/peer.ts";
import type { Queue } from "../model/queues.ts";
import { Dialog } from "../ui/dialog.tsx";
import { RetentionField, VERBATIM } from "../ui/forms.tsx";

/** Every queue has a peer as its owner, so the chat's peer creates it. */
export function CreateQueueDialog({ session, onClose }: { session?: ChatSession; onClose: () => void }) {
  const create = useAction(async (event: SubmitEvent) => {
    const fields = fieldsOf(event);
    if (session) await createQueue(session, { name: fields.name, private: "private" in fields, ...settingsOf(fields) });

    onClose();
    go(`queues/${fields.name.toLowerCase()}`);
  });
  return (
    <Dialog title="Create a queue" onClose={onClose}>
      {session ? (
        <form class="stack" onSubmit={create.run}>
          <label>
            Queue name
            <input name="name" required autofocus maxlength={64} placeholder="thumbnails" {...VERBATIM} />
          </label>
          {inputs({ max_attempts: 5, lease_ms: 30_000, backoff_ms: 1_000 })}
          <label class="check">
            <input name="private" type="checkbox" />
            Only invited peers can join
          </label>
          <p class="muted">The owner is {session.name}, the peer that is signed in to the chat.</p>
          <ErrorNote error={create.error} />
          <div class="row end">
            <button class="button primary" disabled={create.busy}>
              Create
            </button>
          </div>
        </form>
      ) : (
        <p>
          A queue needs a peer as its owner. <a href="#/chat">Sign in to the chat</a> as that peer first.
        </p>
      )}
    </Dialog>
  );
}

export function EditQueueDialog({
  queue,
  update,
  onClose,
}: {
  queue: Queue;
  update: (settings: object) => Promise<unknown>;
  onClose: () => void;
}) {
  const save = useAction(async (event: SubmitEvent) => {
    await update(settingsOf(fieldsOf(event)));
    onClose();
  });
  return (
    <Dialog title={`Edit ${queue.queue}`} onClose={onClose}>
      <form class="stack" onSubmit={save.run}>
        {inputs(queue)}
        <p class="muted">
          The backoff doubles after each failed attempt. Changes apply to later leases, and the retention to all
          finished jobs.
        </p>
        <ErrorNote error={save.error} />
        <div class="row end">
          <button class="button primary" disabled={save.busy}>
            Save
          </button>
        </div>
      </form>
    </Dialog>
  );
}

function inputs({
  max_attempts,
  lease_ms,
  backoff_ms,
  retention_ms,
  on_dead,
}: {
  max_attempts: number;
  lease_ms: number;
  backoff_ms: number;
  retention_ms?: number;
  on_dead?: string;
}) {
  return (
    <>
      <div class="row fields">
        <label>
          Attempts
          <input name="attempts" type="number" required min="1" max="1000" defaultValue={max_attempts} />
        </label>
        <label>
          Lease (s)
          <input name="lease" type="number" required min="1" max="43200" step="0.001" defaultValue={lease_ms / 1_000} />
        </label>
        <label>
          Backoff (s)
          <input
            name="backoff"
            type="number"
            required
            min="0.001"
            max="3600"
            step="0.001"
            defaultValue={backoff_ms / 1_000}
          />
        </label>
      </div>
      <RetentionField ms={retention_ms} />
      <label class="check">
        <input name="block" type="checkbox" defaultChecked={on_dead === "block"} />A dead letter blocks its order key
      </label>
    </>
  );
}

function settingsOf({ attempts, lease, backoff, retention, block }: Record<string, string>) {
  const ms = (seconds: string) => `${Math.round(Number(seconds) * 1_000)}ms`;
  const on_dead = block ? "block" : "continue";
  return {
    max_attempts: Number(attempts),
    lease: ms(lease),
    backoff: ms(backoff),
    retention: retention || undefined,
    on_dead,
  };
}
