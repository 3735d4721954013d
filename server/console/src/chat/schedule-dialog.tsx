import type { ChatSession } from "@peerlink/chat";
import { fieldsOf } from "@peerlink/ui/forms.ts";
import { useAction } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import type { SendOptions } from "peerlink";
import { useState } from "preact/hooks";
import { scheduleMessage } from "../model/peer.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Choice } from "../ui/forms.tsx";

const MINUTE_MS = 60_000;
const YEAR_MS = 365 * 86_400_000;
/** The keys are minutes. */
const CHOICES = { 10: "10 min", 60: "1 hour", 1440: "1 day", at: "Pick a time" };

export function ScheduleDialog({
  session,
  to,
  text,
  options,
  onScheduled,
  onClose,
}: {
  session: ChatSession;
  to: string;
  text: string;
  options: SendOptions;
  onScheduled: () => void;
  onClose: () => void;
}) {
  const [choice, setChoice] = useState("10");
  const [openedAt] = useState(Date.now);
  // With the key, a second try after an unknown outcome cannot schedule the message twice.
  const [idempotencyKey] = useState(() => crypto.getRandomValues(new Uint32Array(4)).join("-"));
  const submit = useAction(async (event: SubmitEvent) => {
    const { at } = fieldsOf(event);
    const due = at ? { at: new Date(at) } : { delayMs: Number(choice) * MINUTE_MS };
    await scheduleMessage(session, to, text, { ...options, ...due, idempotencyKey });
    onScheduled();
    onClose();
  });
  const after = (ms: number) => localTime(openedAt + ms);
  return (
    <Dialog title="Send later" onClose={onClose}>
      <form class="stack" onSubmit={submit.run}>
        <blockquote>
          <bdi>{text.slice(0, 200)}</bdi>
        </blockquote>
        <Choice label="Delay" options={CHOICES} value={choice} onChange={setChoice} />
        {choice === "at" && (
          <label>
            Send at
            <input
              name="at"
              type="datetime-local"
              required
              min={after(0)}
              max={after(YEAR_MS)}
              defaultValue={after(60 * MINUTE_MS)}
            />
          </label>
        )}
        <p class="muted">The routers send the message, even if this page is closed.</p>
        <ErrorNote error={submit.error} />
        <div class="row end">
          <button class="button primary" disabled={submit.busy}>
            Schedule
          </button>
        </div>
      </form>
    </Dialog>
  );
}

/** The value of a datetime-local input. */
function localTime(time: number) {
  return new Date(time - new Date(time).getTimezoneOffset() * MINUTE_MS).toISOString().slice(0, 16);
}
