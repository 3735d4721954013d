import { dateTime } from "@peerlink/ui/format.ts";
import { usePages, usePoll } from "@peerlink/ui/hooks.ts";
import { ago, duration, number } from "../model/format.ts";
import type { Operator } from "../model/operator.ts";
import { listWebhooks, type Webhook } from "../model/peers.ts";
import { Pager } from "../ui/forms.tsx";
import { Empty, polled } from "../ui/states.tsx";
import { type Column, table } from "../ui/table.tsx";

const POLL_MS = 2_000;
const PAGE = 25;

const COLUMNS: Column<Webhook>[] = [
  // A peer chooses the URL, so it is never a link.
  {
    title: "Owner and URL",
    kind: "text",
    cell: ({ owner, url }) => (
      <>
        <b>{owner}</b>
        <p class="reason mono muted">{url}</p>
      </>
    ),
  },
  {
    title: "Mode",
    cell: ({ mode, after_ms }) =>
      mode === "deliver" ? "Deliver" : `Notify${after_ms ? ` after ${duration(after_ms)}` : ""}`,
  },
  { title: "State", cell: stateOf },
  { title: "Backlog", kind: "number", cell: ({ backlog }) => number(backlog) },
  { title: "Failures", kind: "number", cell: ({ failures }) => number(failures) },
  { title: "Next attempt", cell: nextAttemptOf },
  { title: "Last error", kind: "text", cell: lastErrorOf },
];

export function Webhooks({ operator }: { operator: Operator }) {
  const pages = usePages();
  const hooks = usePoll(() => listWebhooks(operator, { after: pages.after, limit: PAGE }), [pages.after], POLL_MS);
  return (
    <section class="card flush">
      <header class="card-head">
        <h2 class="minor">Webhooks</h2>
      </header>
      {polled(hooks, (page) => [
        page.webhooks.length > 0 ? (
          table({ label: "Webhooks", columns: COLUMNS, rows: page.webhooks, keyOf: ({ owner }) => owner })
        ) : (
          <Empty icon="send" title="No webhooks">
            <p>
              Peers can set a webhook to an origin in <code>webhooks.allow</code>.
            </p>
          </Empty>
        ),
        <Pager pages={pages} next={page.more ? page.webhooks.at(-1)?.owner : undefined} />,
      ])}
    </section>
  );
}

function stateOf({ paused, failures }: Webhook) {
  if (paused) {
    return (
      <span class="pill warn" title="The endpoint responded with 410">
        Paused
      </span>
    );
  }
  return failures > 0 ? <span class="pill bad">Failing</span> : <span class="pill good">Active</span>;
}

function nextAttemptOf({ paused, next_attempt_at }: Webhook) {
  if (paused || !next_attempt_at) return "–";
  const ms = Date.parse(next_attempt_at) - Date.now();
  return <time title={dateTime(next_attempt_at)}>{ms < 1_000 ? "now" : `in ${duration(ms)}`}</time>;
}

function lastErrorOf({ last_error, last_error_at }: Webhook) {
  if (!last_error) return "–";
  return (
    <>
      <p class="reason">{last_error}</p>
      {last_error_at && <p class="muted small">{ago(last_error_at)}</p>}
    </>
  );
}
