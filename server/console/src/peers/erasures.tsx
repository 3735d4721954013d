import { fieldsOf } from "@peerlink/ui/forms.ts";
import { useAction, usePoll } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import { ago } from "../model/format.ts";
import type { Operator } from "../model/operator.ts";
import { erasePeer, type Erasure, readErasure } from "../model/peers.ts";
import { VERBATIM } from "../ui/forms.tsx";
import { polled } from "../ui/states.tsx";
import { type Column, table } from "../ui/table.tsx";
import { ActionButton } from "../ui/toasts.tsx";

const POLL_MS = 2_000;
const STATES = {
  HIDDEN: { tone: "warn", label: "Hidden", meaning: "Nobody can act as the peer. Its messages are being deleted." },
  DELETED: {
    tone: "info",
    label: "Deleted",
    meaning: "No query returns its content, but the routers' files may still hold it.",
  },
  PURGED: { tone: "good", label: "Purged", meaning: "No router's files hold its content." },
};

/** Follows the erasures of the given peers. The routers do not list erasures, so the operator can add one by name. */
export function Erasures({
  operator,
  names,
  follow,
}: {
  operator: Operator;
  names: string[];
  follow: (name: string) => void;
}) {
  const erasures = usePoll(
    () => Promise.all(names.map((name) => readErasure(operator, name))),
    [names.join()],
    POLL_MS,
  );
  const find = useAction(async (event: SubmitEvent) =>
    follow((await readErasure(operator, fieldsOf(event).name)).peer),
  );
  const purge = async (peer: string) => {
    await erasePeer(operator, peer, true).finally(erasures.reload);
    return "The routers purge their files without a delay.";
  };
  const progress = ({ state, waiting_for: routers }: Erasure) => (
    <span class="reason">
      {STATES[state].meaning}
      {routers.length > 0 && ` Waiting for ${routers.join(", ")}.`}
    </span>
  );
  const columns: Column<Erasure>[] = [
    { title: "Peer", cell: ({ peer }) => <b>{peer}</b> },
    { title: "State", cell: ({ state }) => <span class={`pill ${STATES[state].tone}`}>{STATES[state].label}</span> },
    { title: "Requested", cell: ({ requested_at }) => ago(requested_at) },
    { title: "Progress", kind: "text", cell: progress },
    {
      title: "Actions",
      kind: "actions",
      cell: ({ peer, state }) =>
        state !== "PURGED" && (
          <ActionButton label={`Purge now: ${peer}`} action={() => purge(peer)}>
            Purge now
          </ActionButton>
        ),
    },
  ];
  return (
    <section class="card flush">
      <header class="card-head">
        <h2 class="minor">Erasures</h2>
        <form class="row" onSubmit={find.run}>
          <input name="name" required aria-label="Erased peer" placeholder="Name of an erased peer" {...VERBATIM} />
          <button class="button" disabled={find.busy}>
            Follow
          </button>
        </form>
      </header>
      <ErrorNote error={find.error} />
      {names.length > 0 &&
        polled(erasures, (rows) => table({ label: "Erasures", columns, rows, keyOf: ({ peer }) => peer }))}
    </section>
  );
}
