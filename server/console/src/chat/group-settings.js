import { html, useState } from "htm/preact";
import { useAction } from "../lib/hooks.js";
import { fieldsOf, RetentionField } from "../ui/forms.js";
import { ErrorNote } from "../ui/states.js";
import { toast } from "../ui/toasts.js";

/** @import { GroupInfo, GroupSettings, HttpApi } from "peerlink" */

/** @param {GroupInfo | undefined} info */
export const isAdmin = (info) => info?.role === "admin" || info?.role === "owner";

/**
 * Whether the routers hide the other members and their states from this peer.
 * @param {GroupInfo | undefined} info
 */
export const hidesMembers = (info) => info !== undefined && info.announcements && !isAdmin(info);

/**
 * The fields of a form that creates or changes a group. `settingsOf` reads them.
 * @param {{info?: GroupInfo}} props
 */
export function SettingsFields({ info }) {
  /** @type {(name: string, checked: boolean | undefined, label: string, effect: string) => unknown} */
  const field = (name, checked, label, effect) => html`
    <label class="check">
      <input name=${name} type="checkbox" defaultChecked=${checked} />
      <span>${label}<small class="muted">${effect}</small></span>
    </label>
  `;
  return [
    html`<label>Title<input name="title" maxlength="100" dir="auto" defaultValue=${info?.title} /></label>`,
    field("private", info?.private, "Private", "Only invited peers can join."),
    !info?.channel && field("shared", info?.history === "shared", "Shared history", "New members can read the messages that are sent while this is on."),
    field("announcements", info?.announcements, "Announcements", "Peers join as readers. Only owners and admins see the members."),
    html`<${RetentionField} ms=${info?.retention_ms} />`,
  ];
}

/**
 * @param {Record<string, string>} fields
 * @returns {GroupSettings & {retention?: string}}
 */
export function settingsOf(fields) {
  const texts = { title: fields.title, retention: fields.retention || undefined };
  return { ...texts, private: "private" in fields, history: "shared" in fields ? "shared" : "joined", announcements: "announcements" in fields };
}

/** @param {{http: HttpApi, info: GroupInfo, onSaved: () => void}} props */
export function SettingsForm({ http, info: current, onSaved }) {
  const [info] = useState(current);
  const save = useAction(async (/** @type {SubmitEvent} */ event) => {
    // An unchanged field must not undo another admin's recent change.
    const changes = Object.entries({ ...settingsOf(fieldsOf(event)), ...(info.channel && { history: info.history }) }).filter(([name, value]) => value !== info[/** @type {keyof GroupInfo} */ (name)]);
    if (changes.length > 0) await http.updateGroup(info.group, Object.fromEntries(changes));
    toast(`The settings of ${info.group} are saved.`);
    onSaved();
  });
  return html`
    <form class="stack" onSubmit=${save.run}>
      <${SettingsFields} info=${info} />
      <p class="muted small">Current members keep their roles. A shorter retention also deletes stored messages.</p>
      <${ErrorNote} error=${save.error} />
      <div class="row end"><button class="button primary" disabled=${save.busy}>Save</button></div>
    </form>
  `;
}
