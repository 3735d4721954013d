import { Dialog } from "@peerlink/ui/dialog.tsx";
import { fieldsOf } from "@peerlink/ui/forms.ts";
import { useAction, usePoll, useStore } from "@peerlink/ui/hooks.ts";
import { ErrorNote, polled } from "@peerlink/ui/states.tsx";
import { useState } from "preact/hooks";
import { useChat } from "../context.ts";
import { readOwnProfile, saveOwnProfile } from "../model/profile.ts";
import { Avatar, Name } from "../ui/person.tsx";
import { Devices } from "./devices.tsx";
import { NotificationsDialog, ThisDevice } from "./notifications.tsx";

const THEMES = { "": "Automatic", light: "Light", dark: "Dark" };

export function SettingsDialog({ onClose }: { onClose: () => void }) {
  const { host, overlays } = useChat();
  return (
    <Dialog title="Settings" onClose={onClose}>
      <ProfileForm />
      <div class="divided">
        {host.account ? (
          <div class="row spread">
            <span>Notifications and email</span>
            <button
              class="button small"
              aria-label="Change notifications and email"
              onClick={() => overlays.open(NotificationsDialog, {})}
            >
              Change
            </button>
          </div>
        ) : (
          <ThisDevice />
        )}
      </div>
      {host.setTheme && <Theme />}
      <Blocked />
      {host.account && <Devices account={host.account} />}
    </Dialog>
  );
}

/** Asks a user without a display name for one. */
export function NameDialog({ onClose }: { onClose: () => void }) {
  return (
    <Dialog title="What should people call you?" onClose={onClose}>
      <ProfileForm onSaved={onClose} />
    </Dialog>
  );
}

function ProfileForm({ onSaved }: { onSaved?: () => void }) {
  const { session } = useChat();

  const profile = usePoll(() => readOwnProfile(session), []);
  const [saved, setSaved] = useState(false);
  const save = useAction(async (event: SubmitEvent) => {
    const { display_name, description } = fieldsOf(event);
    if (!display_name) return;
    await saveOwnProfile(session, { display_name, description, tags: profile.data?.tags });
    setSaved(true);
    onSaved?.();
  });
  return polled(profile, ({ display_name, description }) => (
    <form class="stack" onSubmit={save.run} onInput={() => setSaved(false)}>
      <label>
        Your name
        <input name="display_name" required maxlength={64} dir="auto" autocomplete="name" defaultValue={display_name} />
      </label>
      <label>
        About you (optional)
        <input name="description" maxlength={200} dir="auto" autocomplete="off" defaultValue={description} />
      </label>
      <ErrorNote error={save.error} />
      <div class="row end">
        <span class="muted" role="status">
          {saved && "Saved"}
        </span>
        <button class="button primary" disabled={save.busy}>
          Save
        </button>
      </div>
    </form>
  ));
}

function Theme() {
  const { host } = useChat();
  return (
    <div class="row spread divided">
      <span>Appearance</span>
      <div class="choice" role="group" aria-label="Appearance">
        {Object.entries(THEMES).map(([theme, label]) => (
          <button aria-pressed={theme === (host.theme ?? "")} onClick={() => host.setTheme?.(theme)}>
            {label}
          </button>
        ))}
      </div>
    </div>
  );
}

function Blocked() {
  const { session, overlays } = useChat();
  const { blocked } = useStore(session);
  const entry = (peer: string) => (
    <li key={peer}>
      <span class="person">
        <Avatar peer={peer} />
        <span class="label">
          <Name peer={peer} />
        </span>
      </span>
      <button class="button small" onClick={() => session.setBlocked(peer, false).catch(overlays.fail)}>
        Unblock
      </button>
    </li>
  );
  return (
    blocked.size > 0 && (
      <>
        <h3 class="divided">Blocked people</h3>
        <ul class="entries">{[...blocked].map(entry)}</ul>
      </>
    )
  );
}
