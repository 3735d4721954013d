import { counted } from "@peerlink/ui/format.ts";
import { usePages, usePoll } from "@peerlink/ui/hooks.ts";
import { ago, number } from "../model/format.ts";
import type { Operator } from "../model/operator.ts";
import { type Covered, type DeadLetter, listDeadLetters, purgeDeadLetters, retryDeadLetters } from "../model/queues.ts";
import { ConfirmButton } from "../ui/dialog.tsx";
import { Pager } from "../ui/forms.tsx";
import { Empty, polled } from "../ui/states.tsx";
import { type Column, table } from "../ui/table.tsx";
import { ActionButton, toast } from "../ui/toasts.tsx";
import { orderKeyColumn } from "./order-key.tsx";

const POLL_MS = 2_000;
const PAGE = 25;
const PURGE_WARNING = "A purged job cannot be retried. Its sender keeps the state FAILED.";

export function DeadLetters({ operator, queue, count }: { operator: Operator; queue: string; count: number }) {
  const pages = usePages();

  const letters = usePoll(
    () => listDeadLetters(operator, queue, { after: pages.after, limit: PAGE }),
    [pages.after],
    POLL_MS,
  );

  const report = async (verb: string, request: Promise<Covered>) => {
    const done = await request.finally(letters.reload);
    return `${verb} ${counted(done.count, "dead letter")}.${done.more ? " More remain." : ""}`;
  };
  const retry = (sequence?: number) => () => report("Retried", retryDeadLetters(operator, queue, sequence));
  const purge = (sequence?: number) => () => report("Purged", purgeDeadLetters(operator, queue, sequence)).then(toast);

  const columns: Column<DeadLetter>[] = [
    {
      title: "Job",
      cell: ({ id }) => (
        <a class="mono" href={`#/trace/${id}`} title="Trace">
          {id}
        </a>
      ),
    },
    ...orderKeyColumn(letters.data?.dead ?? []),
    { title: "Reason", kind: "text", cell: ({ reason }) => <span class="reason">{reason || "–"}</span> },
    { title: "Sender", cell: ({ from }) => from },
    { title: "Worker", cell: ({ worker }) => worker },
    { title: "Attempts", kind: "number", cell: ({ attempts }) => number(attempts) },
    { title: "Failed", cell: ({ failed_at }) => ago(failed_at) },
    {
      title: "Actions",
      kind: "actions",
      cell: ({ id, sequence }) => (
        <>
          <ActionButton label={`Retry ${id}`} action={retry(sequence)}>
            Retry
          </ActionButton>
          <ConfirmButton label={`Purge ${id}`} title={`Purge ${id}?`} warning={PURGE_WARNING} action={purge(sequence)}>
            Purge
          </ConfirmButton>
        </>
      ),
    },
  ];
  return (
    <section class="card flush">
      <header class="card-head">
        <h3>
          Dead letters <span class="muted">{number(count)}</span>
        </h3>
        {count > 0 && (
          <div class="row">
            <ActionButton action={retry()}>Retry all</ActionButton>
            <ConfirmButton title={`Purge all dead letters of ${queue}?`} warning={PURGE_WARNING} action={purge()}>
              Purge all
            </ConfirmButton>
          </div>
        )}
      </header>
      {polled(letters, ({ dead, more }) => [
        dead.length > 0 ? (
          table({ label: "Dead letters", columns, rows: dead, keyOf: ({ id }) => id })
        ) : (
          <Empty icon="check" title="No dead letters">
            <p>A job appears here when a worker rejects it or its last attempt fails.</p>
          </Empty>
        ),
        <Pager pages={pages} next={more ? String(dead.at(-1)?.sequence) : undefined} />,
      ])}
    </section>
  );
}
