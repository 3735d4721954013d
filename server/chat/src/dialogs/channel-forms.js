import { html } from "htm/preact";
import { useChat } from "../context.js";
import { folded } from "../lib/format.js";
import { useAction } from "../lib/hooks.js";
import { explaining } from "../model/words.js";
import { Dialog } from "../ui/dialog.js";
import { fieldsOf } from "../ui/forms.js";
import { ErrorNote } from "../ui/states.js";

/** Returns the name in a channel's address. A title without Latin letters gets a random one. */
function nameFor(/** @type {string} */ title) {
  const slug = folded(title).replace(/[^a-z0-9]+/g, "-").replace(/^-|-$/g, "").slice(0, 50);
  const losesLetters = /[^\p{ASCII}]/u.test(folded(title).replace(/[^\p{L}\p{N}]/gu, ""));
  return slug && !losesLetters ? slug : `${slug || "channel"}-${crypto.getRandomValues(new Uint32Array(1))[0].toString(36)}`;
}

/** @param {{title?: string, topic?: string}} values */
const fields = ({ title, topic }) => html`
  <label>Name<input name="title" required autofocus maxlength="80" dir="auto" autocomplete="off" placeholder="For example, book-club" defaultValue=${title} /></label>
  <label>Topic (optional)<input name="topic" maxlength="250" dir="auto" autocomplete="off" placeholder="What is it about?" defaultValue=${topic} /></label>
`;

/** @param {{onClose: () => void}} props */
export function CreateChannelDialog({ onClose }) {
  const { session, navigation } = useChat();
  const create = useAction(async (/** @type {SubmitEvent} */ event) => {
    const { title: typed, topic, private: isPrivate } = fieldsOf(event);
    const title = typed.replace(/^#\s*/, "");
    const name = nameFor(title);
    await session.http
      .createGroup(name, { channel: true, title, topic, private: Boolean(isPrivate) })
      .catch(explaining({ NOT_PERMITTED: "You cannot create channels here. Ask the person who runs this chat." }));
    await session.groupsChanged();
    navigation.go({ room: name });
  });
  return html`
    <${Dialog} title="Create a channel" onClose=${onClose}>
      <form class="stack" onSubmit=${create.run}>
        ${fields({})}
        <label class="check"><input name="private" type="checkbox" /><span>Private<small class="muted">Only the people that you invite can find and read it.</small></span></label>
        <${ErrorNote} error=${create.error} />
        <div class="row end"><button class="button primary" disabled=${create.busy}>Create channel</button></div>
      </form>
    <//>
  `;
}

/** @param {{info: import("peerlink").GroupInfo, onClose: () => void}} props */
export function EditChannelDialog({ info, onClose }) {
  const { session } = useChat();
  const before = { title: info.title || info.group, topic: info.topic ?? "" };
  const save = useAction(async (/** @type {SubmitEvent} */ event) => {
    // An unchanged field must not undo another admin's recent change.
    const changes = Object.entries(fieldsOf(event)).filter(([name, value]) => value !== before[/** @type {"title" | "topic"} */ (name)]);
    if (changes.length > 0) await session.http.updateGroup(info.group, Object.fromEntries(changes));
    await session.groupsChanged();
    onClose();
  });
  return html`
    <${Dialog} title="Edit name and topic" onClose=${onClose}>
      <form class="stack" onSubmit=${save.run}>
        ${fields(before)}
        <${ErrorNote} error=${save.error} />
        <div class="row end"><button class="button primary" disabled=${save.busy}>Save</button></div>
      </form>
    <//>
  `;
}
