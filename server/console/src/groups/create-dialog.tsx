import { counted } from "@peerlink/ui/format.ts";
import { fieldsOf } from "@peerlink/ui/forms.ts";
import { useAction } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import { useState } from "preact/hooks";
import { putGroup, type PutResult } from "../model/groups.ts";
import type { Operator } from "../model/operator.ts";
import { Dialog } from "../ui/dialog.tsx";
import { RetentionField, VERBATIM } from "../ui/forms.tsx";
import { toast } from "../ui/toasts.tsx";
import { MembersField, Skipped } from "./members-field.tsx";

const summary = ({ group, created, added }: PutResult) =>
  created
    ? `The group ${group} is created with ${counted(added, "member")}.`
    : `The group ${group} exists and keeps its settings. It has ${counted(added, "new member")}.`;

/** Stays open if users were skipped, so that the operator can correct them. */
export function CreateDialog({
  operator,
  issuer,
  onChanged,
  onClose,
}: {
  operator: Operator;
  issuer: string;
  onChanged: () => void;
  onClose: () => void;
}) {
  const [partial, setPartial] = useState<PutResult | undefined>(undefined);
  const create = useAction(async (event: SubmitEvent) => {
    const fields = fieldsOf(event);
    setPartial(undefined);
    const result = await putGroup(operator, fields, {
      history: "shared" in fields ? "shared" : "joined",
      announcements: "announcements" in fields,
    });
    onChanged();
    if (result.skipped.length > 0) return setPartial(result);
    toast(summary(result));
    onClose();
  });
  return (
    <Dialog title="Create a managed group" onClose={onClose}>
      <form class="stack" onSubmit={create.run}>
        <div class="row fields">
          <label>
            Issuer
            <input name="issuer" required autofocus defaultValue={issuer} {...VERBATIM} />
          </label>
          <label>
            Group name
            <input name="group" required {...VERBATIM} />
          </label>
        </div>
        <label>
          Title
          <input name="title" maxlength={100} />
        </label>
        <RetentionField />
        <label class="check">
          <input name="shared" type="checkbox" />
          Shared history
        </label>
        <label class="check">
          <input name="announcements" type="checkbox" />
          Announcements
        </label>
        <MembersField />
        {partial && <p role="status">{summary(partial)}</p>}
        <Skipped result={partial} />
        <ErrorNote error={create.error} />
        <div class="row end">
          <button class="button primary" disabled={create.busy}>
            Create
          </button>
        </div>
      </form>
    </Dialog>
  );
}
