import type { ChatSession } from "@peerlink/chat";
import { fieldsOf } from "@peerlink/ui/forms.ts";
import { useAction } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import { go } from "../lib/route.ts";
import { createGroup } from "../model/peer.ts";
import { Dialog } from "../ui/dialog.tsx";
import { VERBATIM } from "../ui/forms.tsx";
import { SettingsFields, settingsOf } from "./group-settings.tsx";

export function CreateGroupDialog({ session, onClose }: { session: ChatSession; onClose: () => void }) {
  const submit = useAction(async (event: SubmitEvent) => {
    const fields = fieldsOf(event);
    const kind = "channel" in fields && { channel: true, history: undefined };
    await createGroup(session, fields.name, { ...settingsOf(fields), ...kind });

    onClose();
    go(`chat/${fields.name.toLowerCase()}`);
  });
  return (
    <Dialog title="Create a group" onClose={onClose}>
      <form class="stack" onSubmit={submit.run}>
        <label>
          Group name
          <input name="name" required autofocus maxlength={64} placeholder="lobby" {...VERBATIM} />
        </label>
        <label class="check">
          <input name="channel" type="checkbox" />
          <span>
            Channel
            <small class="muted">
              For many members. It has no receipts, and new members can read all of its messages.
            </small>
          </span>
        </label>
        <SettingsFields />
        <ErrorNote error={submit.error} />
        <div class="row end">
          <button class="button primary" disabled={submit.busy}>
            Create
          </button>
        </div>
      </form>
    </Dialog>
  );
}
