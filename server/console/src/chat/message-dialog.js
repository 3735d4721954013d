import { html } from "htm/preact";
import { useAction } from "../lib/hooks.js";
import { ConfirmDialog, Dialog } from "../ui/dialog.js";
import { fieldsOf } from "../ui/forms.js";
import { ErrorNote } from "../ui/states.js";
import { toastError } from "../ui/toasts.js";

/** @typedef {{verb: string, message: import("peerlink").TimelineMessage}} Action */

const WARNING = "The routers remove its text for everyone and stop delivering it. Recipients that already have it may have seen or copied it.";
const REACTIONS = ["👍", "❤️", "😂", "🎉", "😮", "😢"];

/**
 * Retracts a message, edits it or reacts to it. An edit bypasses the timeline, so that the text stays in the dialog after a refusal.
 * @param {{http: import("peerlink").HttpApi, timeline: import("peerlink").Timeline, action: Action, onClose: () => void}} props
 */
export function MessageDialog({ http, timeline, action: { verb, message }, onClose }) {
  const { id, text, contentType } = message;
  const change = useAction(async (/** @type {string} */ value) => {
    if (verb === "Edit") await http.edit(id, value, { contentType }).then(() => void timeline.refresh());
    else timeline.react(id, value).catch(toastError);
    onClose();
  });
  if (verb === "Retract") {
    const retract = () => void timeline.retract(id).catch(toastError);
    return html`<${ConfirmDialog} title="Retract this message?" warning=${WARNING} action=${retract} onClose=${onClose}>Retract<//>`;
  }
  return html`
    <${Dialog} title=${verb === "Edit" ? "Edit the message" : "Add a reaction"} onClose=${onClose}>
      ${verb === "Edit"
        ? html`
            <form class="stack" onSubmit=${(/** @type {SubmitEvent} */ event) => change.run(fieldsOf(event).text)}>
              <textarea name="text" rows="4" dir="auto" required autofocus aria-label="New text" defaultValue=${text} />
              <div class="row end"><button class="button primary" disabled=${change.busy}>Save</button></div>
            </form>
          `
        : html`<div class="reactions">${REACTIONS.map((key) => html`<button class="reaction" onClick=${() => change.run(key)}>${key}</button>`)}</div>`}
      <${ErrorNote} error=${change.error} />
    <//>
  `;
}
