import { counted } from "@peerlink/ui/format.ts";
import type { JobAttempt, JobStatus, RecipientStatus, Status } from "peerlink";
import { number, workerOf } from "./format.ts";

/**
 * A step in a message's life. A step that has not happened yet has no tone. It has no time either, and neither has a
 * retraction or a request to cancel, whose times the routers do not keep.
 */
export interface Step {
  at?: string | null;
  tone: string;
  icon: string;
  title: string;
  detail?: string;
}

/**
 * The steps of a message in the order of their times, followed by those without a time.
 * @param status the response of a status query
 */
export function stepsOf(status: Status): Step[] {
  const position = status.log_index
    ? `Committed at log index ${number(status.log_index)} in term ${number(status.log_term)}`
    : "Committed";
  const sent = {
    at: status.sent_at,
    tone: "accent",
    icon: "check",
    title: `Sent by ${status.sender}`,
    detail: position,
  };
  const later: Step[] = status.job
    ? jobSteps(status.job, status.recipients[0])
    : status.recipients.flatMap(recipientSteps);
  if (status.retracted) {
    later.push({ tone: "warn", icon: "trash", title: "Retracted", detail: "The body and the headers are removed" });
  }
  const timeOf = ({ at, tone }: Step) => (at ? Date.parse(at) : Number.MAX_SAFE_INTEGER - (tone ? 1 : 0));
  return [sent, ...later.sort((a, b) => timeOf(a) - timeOf(b))];
}

/** All attempts of a job, including those before it was retried as a dead letter. */
export function attemptsOf({ attempts, earlier_attempts = 0, history }: JobStatus) {
  return Math.max(attempts + earlier_attempts, history.length);
}

function recipientSteps({ peer, state, cancelled, at, delivered_at, reason, attempts = 0 }: RecipientStatus): Step[] {
  if (cancelled) return [{ at, tone: "warn", icon: "cancel", title: `Cancelled before ${peer} confirmed it` }];
  const delivered = { at: delivered_at ?? at, tone: "good", icon: "checks", title: `Delivered to ${peer}` };
  switch (state) {
    case "SENT":
      return [{ tone: "", icon: "clock", title: `Waiting for ${peer}` }];
    case "DELIVERED":
      return [delivered];
    case "READ":
      return [delivered, { at, tone: "info", icon: "checks", title: `Read by ${peer}` }];
    case "FAILED":
      return [
        {
          at,
          tone: "bad",
          icon: "alert",
          title: `${peer} gave up after ${counted(attempts, "attempt")}`,
          detail: reason,
        },
      ];
    case "LEFT":
      return [{ at, tone: "warn", icon: "leave", title: `${peer} left the group before the delivery` }];
    default:
      return [{ at, tone: "warn", icon: "clock", title: `Expired before ${peer} confirmed it` }];
  }
}

function jobSteps(job: JobStatus, end: RecipientStatus | undefined): Step[] {
  const last: Record<string, Step | undefined> = {
    READY: {
      tone: "",
      icon: "clock",
      title: job.blocked_by ? `Blocked by ${job.blocked_by}, which holds its order key` : "Waiting for a worker",
    },
    DELAYED: { tone: "", icon: "clock", title: "Waiting for the next attempt" },
    LEASED: { tone: "", icon: "clock", title: "Waiting for the worker's result" },
    DEAD: {
      at: end?.at,
      tone: "bad",
      icon: "alert",
      title: `Dead letter after ${counted(attemptsOf(job), "attempt")}`,
    },
    FAILED: { at: end?.at, tone: "bad", icon: "alert", title: "Failed, and no longer kept as a dead letter" },
    EXPIRED: { at: end?.at, tone: "warn", icon: "clock", title: "Expired before a worker confirmed it" },
  };
  const requested = {
    tone: "warn",
    icon: "cancel",
    title: "Cancellation requested",
    detail: "The worker's confirmation still counts",
  };
  const cancelled = { at: end?.at, tone: "warn", icon: "cancel", title: "Cancelled before a worker confirmed it" };
  return [
    ...job.history.flatMap(attemptSteps),
    job.cancel_requested ? requested : [],
    job.cancelled ? cancelled : (last[job.state] ?? []),
  ].flat();
}

function attemptSteps({ worker, instance, started_at, ended_at, result, reason, retried_at }: JobAttempt): Step[] {
  const ends: Record<string, Step | undefined> = {
    CONFIRMED: { tone: "good", icon: "checks", title: `Confirmed by ${worker}` },
    RELEASED: { tone: "warn", icon: "alert", title: `Attempt by ${worker} failed` },
    REJECTED: { tone: "bad", icon: "alert", title: `Rejected by ${worker}` },
    TIMED_OUT: { tone: "warn", icon: "clock", title: `The lease of ${worker} timed out` },
  };
  const started = { at: started_at, tone: "info", icon: "work", title: `Leased to ${workerOf({ worker, instance })}` };
  const end = ends[result];
  const retry = [
    { at: ended_at, tone: "bad", icon: "alert", title: "Became a dead letter" },
    { at: retried_at, tone: "accent", icon: "reply", title: "Dead letter retried" },
  ];
  return end ? [started, { ...end, at: ended_at, detail: reason }, ...(retried_at ? retry : [])] : [started];
}
