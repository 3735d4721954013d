import type { ChatSession } from "@peerlink/chat";
import { counted, isName } from "@peerlink/ui/format.ts";
import { usePages, usePoll } from "@peerlink/ui/hooks.ts";
import { Loading } from "@peerlink/ui/states.tsx";
import { useRef, useState } from "preact/hooks";
import { duration, number } from "../model/format.ts";
import type { Operator, PageQuery } from "../model/operator.ts";
import { QueueHistory } from "../model/queue-history.ts";
import { findQueue, listQueues, type Queue, updateQueue } from "../model/queues.ts";
import { Chart } from "../ui/chart.tsx";
import { Pager } from "../ui/forms.tsx";
import { Empty, polled } from "../ui/states.tsx";
import { type Column, table } from "../ui/table.tsx";
import { ActionButton } from "../ui/toasts.tsx";
import { DeadLetters } from "./dead-letters.tsx";
import { Jobs } from "./jobs.tsx";
import { CreateQueueDialog, EditQueueDialog } from "./settings.tsx";

const POLL_MS = 1_000;
const PAGE = 50;

/** `name` selects the queue whose details are shown. */
export function QueuesView({
  operator,
  session,
  name = "",
}: {
  operator: Operator;
  session?: ChatSession;
  name?: string;
}) {
  const [creating, setCreating] = useState(false);
  const wanted = name.toLowerCase();
  const pages = usePages();
  const history = useRef(new QueueHistory()).current;
  const list = (page: PageQuery) => listQueues(operator, page);
  const load = async () => {
    const page = await list({ after: pages.after, limit: PAGE });
    const elsewhere =
      isName(wanted) && !page.queues.some(({ queue }) => queue === wanted) && (await findQueue(list, wanted));
    const known = elsewhere ? [...page.queues, elsewhere] : page.queues;
    history.record(known);
    return { ...page, known, searched: wanted };
  };
  const poll = usePoll(load, [pages.after, wanted], POLL_MS);
  const content = polled(poll, ({ queues, more, known, searched }) => {
    const selected = wanted ? known.find(({ queue }) => queue === wanted) : queues[0];
    if (!selected && !wanted) {
      return (
        <Empty icon="queues" title="No queues yet">
          <p>A queue leases each job to one worker, retries failures and keeps dead letters.</p>
          <pre class="command">peerlink --id NAME queue create thumbnails</pre>
        </Empty>
      );
    }
    return (
      <>
        {!selected && searched === wanted && unknown(name)}
        <section class="card flush">
          {table({ label: "Queues", columns: columns(history, selected), rows: queues, keyOf: ({ queue }) => queue })}
          <Pager pages={pages} next={more ? queues.at(-1)?.queue : undefined} />
        </section>
        {selected && (
          <Details
            key={selected.queue}
            operator={operator}
            selected={selected}
            history={history}
            reload={poll.reload}
          />
        )}
        {!selected && searched !== wanted && <Loading />}
      </>
    );
  });
  return (
    <div class="page">
      <header class="page-head">
        <h1>Queues</h1>
        <button class="button small primary" onClick={() => setCreating(true)}>
          Create queue
        </button>
      </header>
      {content}
      {creating && <CreateQueueDialog session={session} onClose={() => setCreating(false)} />}
    </div>
  );
}

function unknown(name: string) {
  return (
    <Empty icon="search" title={`No queue is named ${name}`}>
      <p>Check the link, or select a queue from the list.</p>
    </Empty>
  );
}

function columns(history: QueueHistory, selected: Queue | undefined): Column<Queue>[] {
  const rate =
    (key: "added" | "done") =>
    ({ queue }: Queue) => {
      const value = history.of(queue).at(-1)?.[key] ?? null;
      return value === null ? "–" : number(value);
    };
  const link = ({ queue, paused }: Queue) => (
    <span class="named">
      <a class="strong" href={`#/queues/${queue}`} aria-current={queue === selected?.queue ? "true" : undefined}>
        {queue}
      </a>
      {paused && <span class="pill warn">Paused</span>}
    </span>
  );
  return [
    { title: "Queue", cell: link },
    { title: "Ready", kind: "number", cell: ({ ready }) => number(ready) },
    { title: "Blocked", kind: "number", cell: ({ blocked }) => number(blocked) },
    { title: "Leased", kind: "number", cell: ({ leased }) => number(leased) },
    { title: "Retrying", kind: "number", cell: ({ delayed }) => number(delayed) },
    {
      title: "Dead",
      kind: "number",
      cell: ({ dead }) => (dead > 0 ? <span class="pill bad">{number(dead)}</span> : "0"),
    },
    {
      title: "Oldest job",
      kind: "number",
      cell: ({ oldest_ready_at: at }) => (at ? duration(Date.now() - Date.parse(at)) : "–"),
    },
    { title: "Workers", kind: "number", cell: ({ workers }) => number(workers) },
    { title: "Added/s", kind: "number", cell: rate("added") },
    { title: "Done/s", kind: "number", cell: rate("done") },
  ];
}

function Details({
  operator,
  selected,
  history,
  reload,
}: {
  operator: Operator;
  selected: Queue;
  history: QueueHistory;
  reload: () => void;
}) {
  const { queue, max_attempts, lease_ms, members, confirmed_total, paused } = selected;
  const [editing, setEditing] = useState(false);
  const update = (settings: object) => updateQueue(operator, queue, settings).finally(reload);
  const toggle = async () => {
    await update({ paused: !paused });
    return paused ? `${queue} leases jobs again.` : `${queue} is paused. It accepts jobs and leases none.`;
  };
  const samples = history.of(queue);
  const times = samples.map(({ time }) => time);
  const series = (...keys: ("added" | "done" | "failed" | "waiting" | "leased")[]) =>
    keys.map((label) => ({ label, values: samples.map((sample) => sample[label]) }));
  const summary = [
    counted(max_attempts, "attempt"),
    `${duration(lease_ms)} lease`,
    counted(members, "member"),
    `${number(confirmed_total)} done`,
  ];
  if (selected.on_dead === "block") summary.push("dead letters block their keys");
  return (
    <>
      <header class="page-head">
        <h2>{queue}</h2>
        <div class="row wrap">
          <span class="muted">{summary.join(" · ")}</span>
          <ActionButton action={toggle}>{paused ? "Resume" : "Pause"}</ActionButton>
          <button class="button small changes" onClick={() => setEditing(true)}>
            Edit
          </button>
        </div>
      </header>
      <div class="charts">
        <Chart title="Rate" unit="jobs per second" times={times} series={series("added", "done", "failed")} />
        <Chart title="Depth" unit="jobs" times={times} series={series("waiting", "leased")} />
      </div>
      <Jobs operator={operator} queue={selected} />
      <DeadLetters operator={operator} queue={queue} count={selected.dead} />
      {editing && <EditQueueDialog queue={selected} update={update} onClose={() => setEditing(false)} />}
    </>
  );
}
