import type { Room } from "@peerlink/chat";
import { fieldsOf } from "@peerlink/ui/forms.ts";
import { useAction } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import type { GroupInfo, GroupSettings, Role } from "peerlink";
import type { ComponentChildren } from "preact";
import { Dialog } from "../ui/dialog.tsx";
import { RetentionField } from "../ui/forms.tsx";
import { toast } from "../ui/toasts.tsx";

export const ROLES: Role[] = ["reader", "member", "admin", "owner"];

/** The fields of a form that creates or changes a group. `settingsOf` reads them. */
export function SettingsFields({ info }: { info?: GroupInfo }) {
  const field: (name: string, checked: boolean | undefined, label: string, effect: string) => ComponentChildren = (
    name,
    checked,
    label,
    effect,
  ) => (
    <label class="check">
      <input name={name} type="checkbox" defaultChecked={checked} />
      <span>
        {label}
        <small class="muted">{effect}</small>
      </span>
    </label>
  );
  return [
    <label>
      Title
      <input name="title" maxlength={100} dir="auto" defaultValue={info?.title} />
    </label>,
    field("private", info?.private, "Private", "Only invited peers can join."),
    !info?.channel &&
      field(
        "shared",
        info?.history === "shared",
        "Shared history",
        "New members can read the messages that are sent while this is on.",
      ),
    field(
      "announcements",
      info?.announcements,
      "Announcements",
      "Peers join as readers. Only owners and admins see the members.",
    ),
    <RetentionField ms={info?.retention_ms} />,
  ];
}

export function settingsOf(fields: Record<string, string>): GroupSettings & { retention?: string } {
  const texts = { title: fields.title, retention: fields.retention || undefined };
  return {
    ...texts,
    private: "private" in fields,
    history: "shared" in fields ? "shared" : "joined",
    announcements: "announcements" in fields,
  };
}

export function SettingsDialog({ room, info, onClose }: { room: Room; info: GroupInfo; onClose: () => void }) {
  const save = useAction(async (event: SubmitEvent) => {
    await room.update({ ...settingsOf(fieldsOf(event)), ...(info.channel && { history: info.history }) }, info);
    toast(`The settings of ${info.group} are saved.`);
    onClose();
  });
  return (
    <Dialog title={`Settings of ${info.group}`} onClose={onClose}>
      <form class="stack" onSubmit={save.run}>
        <SettingsFields info={info} />
        <p class="muted small">Current members keep their roles. A shorter retention also deletes stored messages.</p>
        <ErrorNote error={save.error} />
        <div class="row end">
          <button class="button primary" disabled={save.busy}>
            Save
          </button>
        </div>
      </form>
    </Dialog>
  );
}
