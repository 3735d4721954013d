import type { ChatSession } from "@peerlink/chat";
import { capitalized, counted, dateTime } from "@peerlink/ui/format.ts";
import { fieldsOf } from "@peerlink/ui/forms.ts";
import { usePages, usePoll } from "@peerlink/ui/hooks.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import { useEffect, useState } from "preact/hooks";
import { go } from "../lib/route.ts";
import { clockWithSeconds, duration } from "../model/format.ts";
import type { Operator } from "../model/operator.ts";
import { operatorTracer, peerTracer } from "../model/trace.ts";
import { attemptsOf, type Step, stepsOf } from "../model/trace-steps.ts";
import { Pager, VERBATIM } from "../ui/forms.tsx";
import { Empty, polled } from "../ui/states.tsx";
import { ActionButton } from "../ui/toasts.tsx";

const MESSAGE_ID = /^[a-z0-9][\w.~-]{0,128}\/[1-9]\d{0,14}$/i;
const POLL_MS = 2_000;
/** Routers write each trace of an operator to the audit log, so the view follows a message only for a while. */
const FOLLOW_MS = 30_000;
const RECIPIENTS_PER_PAGE = 200;
const JOB_TONES: Record<string, string> = {
  CONFIRMED: "good",
  LEASED: "accent",
  DELAYED: "warn",
  EXPIRED: "warn",
  CANCELLED: "warn",
  DEAD: "bad",
  FAILED: "bad",
};

/** An operator traces any message. A peer traces those that it sent or received. */
export function TraceView({ operator, session, id }: { operator: Operator; session?: ChatSession; id: string }) {
  let content = <Trace key={id} operator={operator} session={session} id={id} />;
  if (!operator.admitted && !session) {
    content = (
      <Empty icon="lock" title="Sign in to trace a message">
        <p>
          <a href="#/chat">Peers</a> trace their own messages, and <a href="#/cluster">operators</a> trace any message.
        </p>
      </Empty>
    );
  } else if (!MESSAGE_ID.test(id)) {
    content = (
      <Empty icon={id ? "alert" : "trace"} title={id ? "This is not a message id" : "Follow one message"}>
        <p>
          Enter an id such as <code>alice~bob/17</code>, or select Trace beside a message or a dead letter.
        </p>
      </Empty>
    );
  }
  return (
    <div class="page narrow">
      <header class="page-head">
        <h1>Trace</h1>
        <form class="row" onSubmit={(event: SubmitEvent) => go(`trace/${fieldsOf(event).id}`)}>
          <input
            key={id}
            name="id"
            class="mono"
            required
            aria-label="Message id"
            placeholder="alice~bob/17"
            defaultValue={id}
            {...VERBATIM}
          />
          <button class="button primary">Trace</button>
        </form>
      </header>
      {content}
    </div>
  );
}

function Trace({ operator, session, id }: { operator: Operator; session?: ChatSession; id: string }) {
  const pages = usePages();
  const query = { after: pages.after, limit: RECIPIENTS_PER_PAGE };
  const tracer = session && !operator.admitted ? peerTracer(session) : operatorTracer(operator);
  const [following, setFollowing] = useState(true);
  useEffect(() => {
    const timer = setTimeout(() => setFollowing(false), FOLLOW_MS);
    return () => clearTimeout(timer);
  }, [following]);

  const trace = usePoll(
    () => tracer.status(id, query),
    [pages.after, operator.admitted, following],
    following ? POLL_MS : undefined,
  );
  const inGroup = trace.data !== undefined && !trace.data.job && !id.includes("~");
  const hidden = usePoll(
    async () => inGroup && tracer.hidesMembers(id.split("/")[0]),
    [session, operator.admitted, inGroup],
  );
  const retry = async () => {
    await tracer.retry(id).finally(trace.reload);
    setFollowing(true);
    return `Retried ${id}.`;
  };

  return polled(trace, (status) => {
    const paged = status.more || pages.after;
    const recipients = hidden.data ? "Visible to admins" : `${status.recipients.length}${paged ? " on this page" : ""}`;
    const facts = {
      Sender: status.sender,
      Sent: dateTime(status.sent_at),
      Expires: status.expires_at ? dateTime(status.expires_at) : "–",
      [status.job ? "Attempts" : "Recipients"]: status.job ? attemptsOf(status.job) : recipients,
      ...(status.job?.order_key && { "Order key": status.job.order_key }),
    };
    const omitted = status.job ? attemptsOf(status.job) - status.job.history.length : 0;
    return (
      <>
        <section class="card stack">
          <div class="page-head">
            <h2 class="mono">{status.id}</h2>
            <div class="row">
              {status.job && jobState(status.job)}
              {status.job?.state === "DEAD" && <ActionButton action={retry}>Retry</ActionButton>}
              {following ? (
                <span class="muted">Updating</span>
              ) : (
                <button class="button small" onClick={() => setFollowing(true)}>
                  Refresh
                </button>
              )}
            </div>
          </div>
          <dl class="facts wide">
            {Object.entries(facts).map(([name, value]) => (
              <div>
                <dt>{name}</dt>
                <dd>{value}</dd>
              </div>
            ))}
          </dl>
        </section>
        <section class="card">
          {omitted > 0 && <p class="muted">The timeline leaves out the first {counted(omitted, "attempt")}.</p>}
          <ol class="timeline" aria-label="Timeline">
            {stepsOf(status).map((each, index) => step(each, index > 0 ? status.sent_at : undefined))}
          </ol>
          <Pager pages={pages} next={status.more ? status.recipients.at(-1)?.peer : undefined} />
        </section>
      </>
    );
  });
}

function jobState({ state, cancelled }: { state: string; cancelled?: boolean }) {
  const shown = cancelled ? "CANCELLED" : state;
  return (
    <span class={`pill ${JOB_TONES[shown] ?? ""}`}>
      {shown === "DEAD" ? "Dead letter" : capitalized(shown.toLowerCase())}
    </span>
  );
}

/** @param start the time to measure from */
function step({ at, tone, icon, title, detail }: Step, start: string | undefined) {
  return (
    <li class={tone ? undefined : "ahead"}>
      <span class={`marker ${tone}`}>
        <Icon name={icon} />
      </span>
      <div>
        <b>{title}</b>
        {detail && <p class="muted reason">{detail}</p>}
      </div>
      {at && (
        <time title={at}>{start ? `+${duration(Date.parse(at) - Date.parse(start))}` : clockWithSeconds(at)}</time>
      )}
    </li>
  );
}
