import { valueOf } from "@peerlink/ui/forms.ts";
import { usePages, usePoll, useSettled } from "@peerlink/ui/hooks.ts";
import { useState } from "preact/hooks";
import { listSignInIssuers } from "../model/access.ts";
import { ago, number } from "../model/format.ts";
import type { Operator } from "../model/operator.ts";
import { listPeers, type Peer } from "../model/peers.ts";
import { Avatar } from "../ui/avatar.tsx";
import { Choice, Pager, VERBATIM } from "../ui/forms.tsx";
import { Empty, polled } from "../ui/states.tsx";
import { type Column, table } from "../ui/table.tsx";
import { toast } from "../ui/toasts.tsx";
import { Erasures } from "./erasures.tsx";
import { Invites } from "./invites.tsx";
import { PeerDialog } from "./peer-dialog.tsx";
import { SignInLinks } from "./sign-in-links.tsx";
import { Webhooks } from "./webhooks.tsx";

const POLL_MS = 2_000;
const PAGE = 25;
const ERASURES_MAX = 10;
const CREDENTIALS = { key: "Key", token: "API token", issuer: "JWT issuer" };

export function PeersView({ operator }: { operator: Operator }) {
  const pages = usePages();
  const [text, setText] = useState("");
  const [only, setOnly] = useState("");
  const [managed, setManaged] = useState<Peer | undefined>(undefined);
  const [locks, setLocks] = useState(0);
  const [linkChanges, setLinkChanges] = useState(0);
  const { data: issuers = [] } = usePoll(() => listSignInIssuers(operator), []);
  const onLinksChanged = () => setLinkChanges((count) => count + 1);
  const prefix = useSettled(text.trim().toLowerCase());
  const query = { prefix: prefix || undefined, only: only || undefined, after: pages.after, limit: PAGE };
  const peers = usePoll(() => listPeers(operator, query), [prefix, only, pages.after], POLL_MS);
  const [erased, setErased] = useState(operator.erasures.value);
  const follow = (name: string) => {
    operator.erasures.value = [...new Set([name, ...erased])].slice(0, ERASURES_MAX);
    setErased(operator.erasures.value);
  };
  const onErased = (name: string) => {
    toast(`The erasure of ${name} has started.`);
    follow(name);
    setManaged(undefined);
    peers.reload();
    onLinksChanged();
  };

  const columns: Column<Peer>[] = [
    {
      title: "Peer",
      cell: ({ name, online }) => (
        <span class="named">
          <Avatar name={name} online={online} />
          <b>{name}</b>
        </span>
      ),
    },
    { title: "State", cell: stateOf },
    {
      title: "Credential",
      cell: ({ credential, issuer }) =>
        issuer ? (
          <span>
            {CREDENTIALS[credential]} <b>{issuer}</b>
          </span>
        ) : (
          CREDENTIALS[credential]
        ),
    },
    {
      title: "Backlog",
      kind: "number",
      cell: ({ backlog, backlog_capped }) =>
        backlog > 0 ? (
          <span class="pill warn">
            {number(backlog)}
            {backlog_capped && "+"}
          </span>
        ) : (
          "0"
        ),
    },
    {
      title: "Actions",
      kind: "actions",
      cell: (peer) => (
        <button class="button small" aria-label={`Manage ${peer.name}`} onClick={() => setManaged(peer)}>
          Manage
        </button>
      ),
    },
  ];
  const filter = (set: (value: string) => void, value: string) => {
    set(value);
    pages.reset();
  };
  const none = (more: boolean) => (
    <Empty icon="peers" title={prefix || only || pages.after ? "No peers match" : "No peers yet"}>
      <p>
        {more
          ? "The search has covered part of the peers. Select Next to continue."
          : "A peer appears here once it has registered."}
      </p>
    </Empty>
  );
  return (
    <div class="page">
      <header class="page-head">
        <h1>Peers and access</h1>
      </header>
      <section class="card flush">
        <header class="card-head">
          <input
            type="search"
            aria-label="Filter by name"
            placeholder="Filter by name"
            value={text}
            {...VERBATIM}
            onInput={(event: Event) => filter(setText, valueOf(event))}
          />
          <Choice
            label="Show"
            options={{ "": "All", online: "Online", backlog: "With a backlog" }}
            value={only}
            onChange={(value: string) => filter(setOnly, value)}
          />
        </header>
        {polled(peers, (page) => [
          page.peers.length > 0
            ? table({ label: "Peers", columns, rows: page.peers, keyOf: ({ name }) => name })
            : none(page.next !== null),
          <Pager pages={pages} next={page.next} />,
        ])}
      </section>
      <Erasures operator={operator} names={erased} follow={follow} />
      <Invites operator={operator} version={locks} />
      {issuers.length > 0 && <SignInLinks operator={operator} issuers={issuers} version={linkChanges} />}
      <Webhooks operator={operator} />
      {managed && (
        <PeerDialog
          operator={operator}
          peer={managed}
          onLocked={() => setLocks(locks + 1)}
          onSuspension={peers.reload}
          signInIssuer={issuers.find((issuer) => issuer === managed.issuer)}
          onLinksChanged={onLinksChanged}
          onErased={() => onErased(managed.name)}
          onClose={() => setManaged(undefined)}
        />
      )}
    </div>
  );
}

function stateOf({ locked, suspended, online, last_seen }: Peer) {
  if (locked) return <span class="pill bad">Locked</span>;
  if (suspended) return <span class="pill bad">Suspended</span>;
  if (online) return <span class="pill good">Online</span>;
  return <span class="muted">{last_seen ? `Last seen ${ago(last_seen)}` : "Offline"}</span>;
}
