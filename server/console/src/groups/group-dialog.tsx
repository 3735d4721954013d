import { counted } from "@peerlink/ui/format.ts";
import { fieldsOf } from "@peerlink/ui/forms.ts";
import { useAction, usePages, usePoll } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import type { Member } from "peerlink";
import { useState } from "preact/hooks";
import { deleteGroup, type Group, listMembers, putGroup, type PutResult, removeMember } from "../model/groups.ts";
import type { Operator } from "../model/operator.ts";
import { Avatar } from "../ui/avatar.tsx";
import { ConfirmButton, Dialog } from "../ui/dialog.tsx";
import { Pager } from "../ui/forms.tsx";
import { polled } from "../ui/states.tsx";
import { MembersField, Skipped } from "./members-field.tsx";

const PAGE = 10;

export function GroupDialog({
  operator,
  group,
  onChanged,
  onDeleted,
  onClose,
}: {
  operator: Operator;
  group: Group;
  onChanged: () => void;
  onDeleted: () => void;
  onClose: () => void;
}) {
  const name = group.group;

  const pages = usePages();
  const members = usePoll(() => listMembers(operator, name, { after: pages.after, limit: PAGE }), [pages.after]);
  const changed = () => {
    members.reload();
    onChanged();
  };
  const member = ({ peer, role, display_name }: Member) => (
    <li key={peer}>
      <Avatar name={peer} />
      <span class="member">
        <b>{peer}</b>
        <span class="muted">
          {role}
          {display_name && (
            <>
              {" "}
              · <bdi>{display_name}</bdi>
            </>
          )}
        </span>
      </span>
      <ConfirmButton
        label={`Remove ${peer}`}
        title={`Remove ${peer}?`}
        action={() => removeMember(operator, name, peer).then(changed)}
        warning={`The user leaves ${name}, and loses the group's messages that it has not received yet.`}
      >
        Remove
      </ConfirmButton>
    </li>
  );
  return (
    <Dialog title={name} onClose={onClose}>
      <p class="muted">
        Managed by the issuer <b>{group.managed_by}</b>.
      </p>
      <h3>Members</h3>
      <div>
        {polled(members, (page) => [
          page.members.length > 0 ? (
            <ul class="entries" aria-label="Members">
              {page.members.map(member)}
            </ul>
          ) : (
            <p class="muted">No {pages.after && "more "}members.</p>
          ),
          <Pager pages={pages} next={page.more ? page.members.at(-1)?.peer : undefined} />,
        ])}
      </div>
      {!operator.readOnly && (
        <>
          <h3 class="divided">Add members</h3>
          <AddMembers operator={operator} group={group} onAdded={changed} />
          <h3 class="divided">Deletion</h3>
          <div class="row spread">
            <p class="muted">Deleting ends all memberships. The name stays reserved.</p>
            <ConfirmButton
              title={`Delete ${name}?`}
              action={() => deleteGroup(operator, name).then(onDeleted)}
              warning="This cannot be undone. Messages that were already sent are still delivered."
            >
              Delete group
            </ConfirmButton>
          </div>
        </>
      )}
    </Dialog>
  );
}

function AddMembers({ operator, group, onAdded }: { operator: Operator; group: Group; onAdded: () => void }) {
  const [result, setResult] = useState<PutResult | undefined>(undefined);
  const add = useAction(async (event: SubmitEvent) => {
    const form = event.target as HTMLFormElement;
    setResult(undefined);
    const put = await putGroup(operator, { ...fieldsOf(event), issuer: group.managed_by, group: group.group });
    setResult(put);
    if (put.skipped.length === 0) form.reset();
    onAdded();
  });
  return (
    <form class="stack" onSubmit={add.run}>
      <MembersField required />
      <Skipped result={result} />
      <ErrorNote error={add.error} />
      <div class="row spread">
        <p class="muted" role="status">
          {result && `Added ${counted(result.added, "member")}.`}
        </p>
        <button class="button small primary" aria-disabled={add.busy}>
          Add
        </button>
      </div>
    </form>
  );
}
