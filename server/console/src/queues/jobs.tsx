import { counted } from "@peerlink/ui/format.ts";
import { usePages, usePoll } from "@peerlink/ui/hooks.ts";
import { useState } from "preact/hooks";
import { ago, bytes, duration, number, workerOf } from "../model/format.ts";
import type { Operator } from "../model/operator.ts";
import { cancelJob, type Job, listJobs, purgeWaitingJobs, type Queue } from "../model/queues.ts";
import { ConfirmButton, ConfirmDialog } from "../ui/dialog.tsx";
import { Choice, Pager } from "../ui/forms.tsx";
import { Empty, polled } from "../ui/states.tsx";
import { type Column, table } from "../ui/table.tsx";
import { toast } from "../ui/toasts.tsx";
import { orderKeyColumn } from "./order-key.tsx";
import { ScheduledJobs } from "./scheduled-jobs.tsx";

const POLL_MS = 2_000;
const PAGE = 10;
const STATES: Record<string, string> = {
  ready: "Ready",
  blocked: "Blocked",
  leased: "Leased",
  delayed: "Retrying",
  scheduled: "Scheduled",
};
const CANCEL_WARNING =
  "Its sender sees CANCELLED. If a worker is running the job, it gets a cancellation signal, but its confirmation still counts.";
const PURGE_WARNING =
  "This cancels all ready, blocked, retrying and scheduled jobs, and their senders see CANCELLED. Leased jobs continue.";

const traceLink = (id: string) => (
  <a class="mono" href={`#/trace/${id}`} title="Trace">
    {id}
  </a>
);

export function Jobs({ operator, queue }: { operator: Operator; queue: Queue }) {
  const [state, setState] = useState("ready");
  const [purges, setPurges] = useState(0);

  const purge = async () => {
    const { count } = await purgeWaitingJobs(operator, queue.queue).finally(() => setPurges(purges + 1));
    toast(`Cancelled ${counted(count, "job")}.`);
  };
  return (
    <section class="card flush">
      <header class="card-head">
        <h3>
          Jobs{" "}
          <span class="muted">
            {number(queue.ready + queue.blocked + queue.leased + queue.delayed + queue.scheduled)}
          </span>
        </h3>
        <div class="row wrap">
          {queue.ready + queue.blocked + queue.delayed + queue.scheduled > 0 && (
            <ConfirmButton title={`Purge the waiting jobs of ${queue.queue}?`} warning={PURGE_WARNING} action={purge}>
              Purge waiting
            </ConfirmButton>
          )}
          <Choice label="Job state" options={STATES} value={state} onChange={setState} />
        </div>
      </header>
      {state === "scheduled" ? (
        <ScheduledJobs key={purges} operator={operator} queue={queue.queue} />
      ) : (
        <JobList key={`${state} ${purges}`} operator={operator} queue={queue.queue} state={state} />
      )}
    </section>
  );
}

function JobList({ operator, queue, state }: { operator: Operator; queue: string; state: string }) {
  const pages = usePages();
  // The dialog is outside the table, because its job can leave the list while the operator decides.
  const [asking, setAsking] = useState("");
  const jobs = usePoll(
    () => listJobs(operator, queue, { state, after: pages.after, limit: PAGE }),
    [pages.after],
    POLL_MS,
  );
  const cancel = async (id: string) => {
    const { job } = await cancelJob(operator, id).finally(jobs.reload);
    if (job.cancel_requested) toast(`Requested the cancellation of ${id}.`);
    else toast(job.cancelled ? `Cancelled ${id}.` : `${id} had already ended as ${job.state}.`, !job.cancelled);
  };
  const action = ({ id, cancel_requested }: Job) =>
    cancel_requested ? (
      <span class="pill warn">Cancelling</span>
    ) : (
      <button class="button small danger changes" aria-label={`Cancel job ${id}`} onClick={() => setAsking(id)}>
        Cancel job
      </button>
    );
  const attempt: Column<Job>[] = [
    { title: "Worker", cell: ({ history }) => <span class="reason">{history.map(workerOf).at(-1) ?? "–"}</span> },
    {
      title: state === "leased" ? "Lease ends" : "Next attempt",
      cell: ({ until }) => (until ? `in ${duration(Date.parse(until) - Date.now())}` : "–"),
    },
  ];
  const blockedBy = { title: "Blocked by", cell: ({ blocked_by }: Job) => (blocked_by ? traceLink(blocked_by) : "–") };
  const columns: Column<Job>[] = [
    { title: "Job", cell: ({ id }) => traceLink(id) },
    ...orderKeyColumn(jobs.data?.jobs ?? []),
    { title: "Sender", cell: ({ sender }) => sender },
    { title: "Sent", cell: ({ sent_at }) => ago(sent_at) },
    ...({ blocked: [blockedBy], leased: attempt, delayed: attempt }[state] ?? []),
    { title: "Size", kind: "number", cell: (job) => bytes(job.bytes) },
    { title: "Attempts", kind: "number", cell: ({ attempts }) => number(attempts) },
    { title: "Actions", kind: "actions", cell: action },
  ];
  const none = (more: boolean) => (
    <Empty
      icon="queues"
      title={`No ${STATES[state].toLowerCase()} jobs${more || pages.after ? " on this page" : ""}`}
    />
  );
  return polled(jobs, (page) => [
    page.jobs.length > 0 ? table({ label: "Jobs", columns, rows: page.jobs, keyOf: ({ id }) => id }) : none(page.more),
    <Pager pages={pages} next={page.cursor} />,
    asking && (
      <ConfirmDialog
        title={`Cancel ${asking}?`}
        warning={CANCEL_WARNING}
        dismiss="Keep job"
        action={() => cancel(asking)}
        onClose={() => setAsking("")}
      >
        Cancel job
      </ConfirmDialog>
    ),
  ]);
}
