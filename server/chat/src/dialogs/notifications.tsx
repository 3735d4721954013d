import { Dialog } from "@peerlink/ui/dialog.tsx";
import { fieldsOf } from "@peerlink/ui/forms.ts";
import { useAction, usePoll, useStore } from "@peerlink/ui/hooks.ts";
import { ErrorNote, polled } from "@peerlink/ui/states.tsx";
import type { NotificationSettings } from "peerlink";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { canNotify, isOffHomeScreen, isPushed, mayNotify, notificationsWanted, syncPush } from "../browser/push.ts";
import { useChat } from "../context.ts";
import { Refusal } from "../model/words.ts";

const NIGHT = { start: "22:00", end: "07:00" };

export function NotificationsDialog({ onClose }: { onClose: () => void }) {
  const notifications = useStore(useChat().session.notifications);
  const loading = usePoll(() => notifications.load(), []);
  return (
    <Dialog title="Notifications and email" onClose={onClose}>
      <ThisDevice />
      {polled({ ...loading, data: notifications.settings }, (settings) => (
        <>
          {settings.push_key && <QuietHours hours={settings.quiet_hours} />}
          <Switch
            label="Hide the text of messages"
            hint="Notifications and mails then name only the sender and the place."
            checked={settings.hide_excerpts}
            onChange={(hidden) => notifications.update({ hide_excerpts: hidden })}
          />
          {settings.mail_available && <Mail settings={settings} />}
        </>
      ))}
    </Dialog>
  );
}

function Switch({
  label,
  hint,
  checked,
  disabled,
  onChange,
}: {
  label: string;
  hint: ComponentChildren;
  checked: boolean;
  disabled?: boolean;
  onChange: (checked: boolean) => Promise<unknown>;
}) {
  const change = useAction(onChange);
  return (
    <>
      <label class="check">
        <input
          type="checkbox"
          checked={change.busy ? undefined : checked}
          disabled={disabled}
          onChange={(event) => change.run(event.currentTarget.checked)}
        />
        <span>
          {label}
          <small class="muted">{hint}</small>
        </span>
      </label>
      <ErrorNote error={change.error} />
    </>
  );
}

export function ThisDevice() {
  const { session, host } = useChat();
  const [, setChanges] = useState({});
  const [isTested, setTested] = useState(false);
  const turn = async (on: boolean) => {
    notificationsWanted.value = on;
    if (on) await Notification.requestPermission();
    // If the browser has no pushes, the hint says that a tab must stay open.
    if (host.account) await syncPush(session).catch(() => {});
    setChanges({});
  };
  const test = useAction(async () => {
    if (!(await session.notifications.test())) {
      throw new Refusal(
        "The test could not be sent. Turn notifications off and on, or tell the person who runs this chat.",
      );
    }
    setTested(true);
  });
  const pushed = mayNotify() && isPushed(session.name);
  return (
    <>
      <Switch
        label="Notifications on this device"
        hint={hintFor(pushed || (!mayNotify() && Boolean(session.notifications.settings?.push_key)))}
        checked={mayNotify()}
        disabled={!canNotify() || Notification.permission === "denied"}
        onChange={turn}
      />
      {pushed && (
        <div class="row end">
          <span class="muted" role="status">
            {isTested && "Sent. It should appear in a moment."}
          </span>
          <button class="button small" disabled={test.busy} onClick={test.run}>
            Send a test
          </button>
        </div>
      )}
      <ErrorNote error={test.error} />
    </>
  );
}

function hintFor(worksWhileClosed: boolean) {
  if (!canNotify()) {
    return isOffHomeScreen()
      ? "On an iPhone or iPad, first tap Share, and then Add to Home Screen. Open the chat from there, and turn them on."
      : "This browser cannot show them here.";
  }
  if (Notification.permission === "denied") {
    return "Your browser blocks them. Allow notifications in its settings for this site.";
  }
  return `For mentions, replies and direct messages, ${worksWhileClosed ? "even while the chat is closed" : "while the chat is open in a tab"}.`;
}

function QuietHours({ hours }: { hours: NotificationSettings["quiet_hours"] }) {
  const { notifications } = useChat().session;
  const save = useAction(async (event: SubmitEvent) => {
    const { start, end } = fieldsOf(event);
    if (start === end) throw new Refusal("Choose two different times.");
    await notifications.setQuietHours({ start, end });
  });
  return (
    <>
      <Switch
        label="Quiet hours"
        hint={
          hours
            ? `From ${hours.start} to ${hours.end}, ${hours.zone.replaceAll("_", " ")} time, notifications wait on all your devices.`
            : "Notifications wait until the morning, on all your devices."
        }
        checked={hours !== null}
        onChange={(on) => notifications.setQuietHours(on ? NIGHT : undefined)}
      />
      {hours && (
        <form class="row fields" onSubmit={save.run}>
          <label>
            From
            <input type="time" name="start" required defaultValue={hours.start} />
          </label>
          <label>
            Until
            <input type="time" name="end" required defaultValue={hours.end} />
          </label>
          <button class="button" disabled={save.busy}>
            Save
          </button>
        </form>
      )}
      <ErrorNote error={save.error} />
    </>
  );
}

function Mail({ settings: { address, mail } }: { settings: NotificationSettings }) {
  const { session, overlays } = useChat();
  const { notifications } = session;
  const [isChanging, setChanging] = useState(false);
  return (
    <>
      <h3 class="divided">Email</h3>
      {!address || isChanging ? (
        <AddressForm onDone={() => setChanging(false)} canCancel={isChanging} />
      ) : (
        <>
          <div class="row spread">
            <span class="two-lines">
              <b>{address}</b>
              <span>Only you can see it.</span>
            </span>
            <div class="row">
              <button class="button small" onClick={() => setChanging(true)}>
                Change
              </button>
              <button class="button small" onClick={() => notifications.removeAddress().catch(overlays.fail)}>
                Remove
              </button>
            </div>
          </div>
          <Switch
            label="Mail me what I missed"
            hint="One mail about the mentions, replies and direct messages that stay unread."
            checked={mail}
            onChange={(on) => notifications.update({ mail: on })}
          />
        </>
      )}
    </>
  );
}

function AddressForm({ onDone, canCancel }: { onDone: () => void; canCancel: boolean }) {
  const { notifications } = useChat().session;
  const [unconfirmed, setUnconfirmed] = useState<string>();
  const save = useAction(async (event: SubmitEvent) => {
    const { address = unconfirmed ?? "", code } = fieldsOf(event);
    if (await notifications.setAddress(address, code)) onDone();
    else setUnconfirmed(address);
  });
  return (
    <form class="stack" onSubmit={save.run}>
      {unconfirmed ? (
        <label key="code">
          Enter the code that was mailed to {unconfirmed}
          <input name="code" required inputMode="numeric" autocomplete="one-time-code" />
        </label>
      ) : (
        <label key="address">
          Your email address
          <input type="email" name="address" required maxlength={254} autocomplete="email" />
          <small class="muted">You then hear of what you missed, and can get back in. Only you can see it.</small>
        </label>
      )}
      <ErrorNote error={save.error} />
      <div class="row end">
        {(unconfirmed || canCancel) && (
          <button type="button" class="button" onClick={() => (unconfirmed ? setUnconfirmed(undefined) : onDone())}>
            Cancel
          </button>
        )}
        <button class="button primary" disabled={save.busy}>
          {unconfirmed ? "Confirm" : "Add address"}
        </button>
      </div>
    </form>
  );
}
