import { counted, dateTime } from "@peerlink/ui/format.ts";
import { usePages, usePoll } from "@peerlink/ui/hooks.ts";
import type { SignInLink } from "peerlink";
import { useState } from "preact/hooks";
import { listLinks, revokeLink } from "../model/access.ts";
import type { Operator } from "../model/operator.ts";
import { Pager } from "../ui/forms.tsx";
import { Empty, polled } from "../ui/states.tsx";
import { type Column, table } from "../ui/table.tsx";
import { ActionButton } from "../ui/toasts.tsx";
import { LinkDialog } from "./link-dialog.tsx";

const PAGE = 25;

/** The unused sign-in links of all issuers. They are loaded again when `version` changes. */
export function SignInLinks({
  operator,
  issuers,
  version,
}: {
  operator: Operator;
  issuers: string[];
  version: number;
}) {
  const pages = usePages();
  const [creating, setCreating] = useState(false);
  const links = usePoll(() => listLinks(operator, { after: pages.after, limit: PAGE }), [pages.after, version]);
  const revoke = async (id: string) => {
    await revokeLink(operator, id).finally(links.reload);
    return "The link is revoked.";
  };
  const columns: Column<SignInLink>[] = [
    { title: "For", kind: "text", cell: userOf },
    { title: "Issuer", cell: ({ issuer }) => issuer },
    { title: "Created by", cell: (link) => link.operator ?? "The user" },
    { title: "Expires", cell: ({ expires_at }) => dateTime(expires_at) },
    {
      title: "Actions",
      kind: "actions",
      cell: ({ id }) => <ActionButton action={() => revoke(id)}>Revoke</ActionButton>,
    },
  ];
  return (
    <section class="card flush">
      <header class="card-head">
        <h2 class="minor">Sign-in links</h2>
        <button class="button small primary changes" onClick={() => setCreating(true)}>
          Create link
        </button>
      </header>
      {polled(links, (page) => [
        page.links.length > 0 ? (
          table({ label: "Sign-in links", columns, rows: page.links, keyOf: ({ id }) => id })
        ) : (
          <Empty icon="lock" title={page.more || pages.after ? "No links on this page" : "No unused links"}>
            <p>A link signs one person in, or creates new users.</p>
          </Empty>
        ),
        <Pager pages={pages} next={page.cursor} />,
      ])}
      {creating && (
        <LinkDialog operator={operator} issuers={issuers} onCreated={links.reload} onClose={() => setCreating(false)} />
      )}
    </section>
  );
}

function userOf({ name, display_name, uses_left }: SignInLink) {
  if (!name) return counted(uses_left, "new user");
  return (
    <span class="two-lines">
      <b>
        <bdi>{display_name || name}</bdi>
      </b>
      {display_name && <span>{name}</span>}
    </span>
  );
}
