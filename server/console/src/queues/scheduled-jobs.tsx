import { dateTime } from "@peerlink/ui/format.ts";
import { usePages, usePoll } from "@peerlink/ui/hooks.ts";
import type { Operator } from "../model/operator.ts";
import { cancelScheduledJob, listScheduledJobs, type ScheduledJob } from "../model/queues.ts";
import { ConfirmButton } from "../ui/dialog.tsx";
import { Pager } from "../ui/forms.tsx";
import { Empty, polled } from "../ui/states.tsx";
import { type Column, table } from "../ui/table.tsx";
import { orderKeyColumn } from "./order-key.tsx";

const POLL_MS = 2_000;
const PAGE = 10;

export function ScheduledJobs({ operator, queue }: { operator: Operator; queue: string }) {
  const pages = usePages();
  const jobs = usePoll(
    () => listScheduledJobs(operator, queue, { after: pages.after, limit: PAGE }),
    [pages.after],
    POLL_MS,
  );
  const action = (job: ScheduledJob) => {
    const { sender, schedule } = job;
    const cancel = () => cancelScheduledJob(operator, job).finally(jobs.reload);
    return (
      <ConfirmButton
        title={`Remove schedule ${schedule} of ${sender}?`}
        warning="Its sender sees CANCELLED."
        action={cancel}
      >
        Remove
      </ConfirmButton>
    );
  };
  const columns: Column<ScheduledJob>[] = [
    { title: "Sender", cell: ({ sender }) => sender },
    { title: "Schedule", cell: ({ schedule }) => schedule },
    ...orderKeyColumn(jobs.data?.scheduled ?? []),
    { title: "Due", cell: ({ due_at }) => dateTime(due_at) },
    { title: "Actions", kind: "actions", cell: action },
  ];
  return polled(jobs, (page) => [
    page.scheduled.length > 0 ? (
      table({
        label: "Scheduled jobs",
        columns,
        rows: page.scheduled,
        keyOf: ({ sender, schedule }) => `${sender} ${schedule}`,
      })
    ) : (
      <Empty icon="queues" title="No scheduled jobs" />
    ),
    <Pager pages={pages} next={page.cursor} />,
  ]);
}
