import { dateTime } from "@peerlink/ui/format.ts";
import { fieldsOf } from "@peerlink/ui/forms.ts";
import { useAction, usePages, usePoll } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import { useState } from "preact/hooks";
import { createInvite, type Invite, listInvites, revokeInvite } from "../model/access.ts";
import type { Operator } from "../model/operator.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Pager, Secret, VERBATIM } from "../ui/forms.tsx";
import { Empty, polled } from "../ui/states.tsx";
import { type Column, table } from "../ui/table.tsx";
import { ActionButton } from "../ui/toasts.tsx";

const PAGE = 25;

/**
 * Routers write each read of this list to the audit log, so it is not polled. It is loaded again when `version`
 * changes.
 */
export function Invites({ operator, version }: { operator: Operator; version: number }) {
  const pages = usePages();
  const [creating, setCreating] = useState(false);
  const invites = usePoll(() => listInvites(operator, { after: pages.after, limit: PAGE }), [pages.after, version]);
  const revoke = async (hash: string) => {
    await revokeInvite(operator, hash).finally(invites.reload);
    return "The code is revoked.";
  };
  const columns: Column<Invite>[] = [
    { title: "For", cell: (invite) => (invite.for ? <b>{invite.for}</b> : "Any unused name") },
    { title: "Purpose", cell: ({ kind }) => (kind === "unlock" ? "Unlock" : "Register") },
    { title: "Created by", cell: (invite) => invite.operator },
    { title: "Expires", cell: ({ expires_at }) => dateTime(expires_at) },
    {
      title: "Actions",
      kind: "actions",
      cell: ({ hash }) => <ActionButton action={() => revoke(hash)}>Revoke</ActionButton>,
    },
  ];
  return (
    <section class="card flush">
      <header class="card-head">
        <h2 class="minor">Invites</h2>
        <button class="button small primary changes" onClick={() => setCreating(true)}>
          Create invite
        </button>
      </header>
      {polled(invites, (page) => [
        page.invites.length > 0 ? (
          table({ label: "Invites", columns, rows: page.invites, keyOf: ({ hash }) => hash })
        ) : (
          <Empty icon="lock" title="No unused invites">
            <p>An invite is a code that registers one name.</p>
          </Empty>
        ),
        <Pager pages={pages} next={page.more ? page.invites.at(-1)?.hash : undefined} />,
      ])}
      {creating && <InviteDialog operator={operator} onCreated={invites.reload} onClose={() => setCreating(false)} />}
    </section>
  );
}

function InviteDialog({
  operator,
  onCreated,
  onClose,
}: {
  operator: Operator;
  onCreated: () => void;
  onClose: () => void;
}) {
  const [code, setCode] = useState("");
  const create = useAction(async (event: SubmitEvent) => {
    const { name, ttl } = fieldsOf(event);
    setCode((await createInvite(operator, { name: name || undefined, ttl })).code);
    onCreated();
  });
  return (
    <Dialog title="Create an invite" onClose={onClose}>
      {code ? (
        <Secret label="This is the invite code." value={code} />
      ) : (
        <form class="stack" onSubmit={create.run}>
          <div class="row fields">
            <label>
              Name
              <input name="name" autofocus placeholder="Any unused name" {...VERBATIM} />
            </label>
            <label>
              Valid for
              <select name="ttl">
                <option value="7d">7 days</option>
                <option value="1d">1 day</option>
                <option value="1h">1 hour</option>
              </select>
            </label>
          </div>
          <ErrorNote error={create.error} />
          <div class="row end">
            <button class="button primary" disabled={create.busy}>
              Create
            </button>
          </div>
        </form>
      )}
    </Dialog>
  );
}
