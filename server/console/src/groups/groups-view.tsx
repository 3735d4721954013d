import { valueOf } from "@peerlink/ui/forms.ts";
import { usePages, usePoll, useSettled } from "@peerlink/ui/hooks.ts";
import { useState } from "preact/hooks";
import { duration, number } from "../model/format.ts";
import { type Group, listGroups } from "../model/groups.ts";
import type { Operator } from "../model/operator.ts";
import { Pager, VERBATIM } from "../ui/forms.tsx";
import { Empty, polled } from "../ui/states.tsx";
import { type Column, table } from "../ui/table.tsx";
import { toast } from "../ui/toasts.tsx";
import { CreateDialog } from "./create-dialog.tsx";
import { GroupDialog } from "./group-dialog.tsx";

const POLL_MS = 5_000;
const PAGE = 25;

export function GroupsView({ operator }: { operator: Operator }) {
  const pages = usePages();
  const [text, setText] = useState("");
  const [creating, setCreating] = useState(false);
  const [opened, setOpened] = useState<Group | undefined>(undefined);
  const issuer = useSettled(text.trim().toLowerCase());
  const load = () => listGroups(operator, issuer, { after: pages.after, limit: PAGE });
  const groups = usePoll(load, [issuer, pages.after], POLL_MS);
  const filter = (event: Event) => {
    setText(valueOf(event));
    pages.reset();
  };
  const onDeleted = (name: string) => {
    toast(`The group ${name} is deleted.`);
    setOpened(undefined);
    groups.reload();
  };

  const columns: Column<Group>[] = [
    { title: "Group", cell: ({ group }) => <b>{group}</b> },
    {
      title: "Title",
      kind: "text",
      cell: ({ title }) => (title ? <bdi>{title}</bdi> : <span class="muted">None</span>),
    },
    { title: "Issuer", cell: ({ managed_by }) => managed_by },
    { title: "Members", kind: "number", cell: ({ members }) => number(members) },
    { title: "Retention", kind: "number", cell: ({ retention_ms }) => duration(retention_ms) },
    {
      title: "Actions",
      kind: "actions",
      cell: (row) => (
        <button class="button small" aria-label={`Manage ${row.group}`} onClick={() => setOpened(row)}>
          Manage
        </button>
      ),
    },
  ];
  const none = (
    <Empty icon="groups" title={issuer || pages.after ? "No groups match" : "No managed groups yet"}>
      <p>
        {issuer
          ? "Enter the issuer's complete name."
          : "A managed group belongs to a JWT issuer, whose back end moderates it."}
      </p>
    </Empty>
  );
  return (
    <div class="page">
      <header class="page-head">
        <h1>Managed groups</h1>
        <button class="button small primary changes" onClick={() => setCreating(true)}>
          Create group
        </button>
      </header>
      <section class="card flush">
        <header class="card-head">
          <input
            type="search"
            aria-label="Filter by issuer"
            placeholder="Filter by issuer"
            value={text}
            {...VERBATIM}
            onInput={filter}
          />
        </header>
        {polled(groups, (page) => [
          page.groups.length > 0
            ? table({ label: "Managed groups", columns, rows: page.groups, keyOf: ({ group }) => group })
            : none,
          <Pager pages={pages} next={page.more ? page.cursor : undefined} />,
        ])}
      </section>
      {creating && (
        <CreateDialog
          operator={operator}
          issuer={issuer}
          onChanged={groups.reload}
          onClose={() => setCreating(false)}
        />
      )}
      {opened && (
        <GroupDialog
          operator={operator}
          group={opened}
          onChanged={groups.reload}
          onDeleted={() => onDeleted(opened.group)}
          onClose={() => setOpened(undefined)}
        />
      )}
    </div>
  );
}
