import { type ChatSession, excerpt } from "@peerlink/chat";
import { dateTime } from "@peerlink/ui/format.ts";
import { usePoll, useStore } from "@peerlink/ui/hooks.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import type { Store } from "@peerlink/ui/store.ts";
import type { Schedule } from "peerlink";
import { cancelSchedule, listSchedules } from "../model/peer.ts";
import { ActionButton } from "../ui/toasts.tsx";

/** No signal reports the schedules that the peer's other clients create or cancel. */
const POLL_MS = 30_000;
const SHOWN_MAX = 50;

/** The peer's pending schedules in one conversation, earliest first. */
export function Scheduled({ session, schedules, name }: { session: ChatSession; schedules: Store; name: string }) {
  useStore(session);
  const { version } = useStore(schedules);
  const { data, reload } = usePoll(
    () => listSchedules(session, name, SHOWN_MAX),
    [version, session.connected],
    POLL_MS,
  );
  if (!data?.scheduled.length) return null;

  const cancel = async (schedule: Schedule) => {
    const { state, reason } = await cancelSchedule(session, schedule).finally(reload);
    return state === "FAILED"
      ? `The scheduled message had already failed: ${reason}.`
      : "The scheduled message is cancelled.";
  };
  const row = (schedule: Schedule) => {
    const text = excerpt({ contentType: schedule.content_type ?? "", text: schedule.text ?? "" });
    return (
      <li key={schedule.schedule}>
        <Icon name="clock" />
        <span class="two-lines">
          <bdi>{text}</bdi>
          <span>Scheduled for {dateTime(schedule.due_at)}</span>
        </span>
        <ActionButton label={`Cancel ${text}`} action={() => cancel(schedule)}>
          Cancel
        </ActionButton>
      </li>
    );
  };
  return (
    <ul class="scheduled entries" aria-label="Scheduled messages">
      {data.scheduled.map(row)}
      {data.more && <li class="muted">Later messages appear as these are sent or cancelled.</li>}
    </ul>
  );
}
