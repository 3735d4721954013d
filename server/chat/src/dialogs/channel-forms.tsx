import { Dialog } from "@peerlink/ui/dialog.tsx";
import { folded } from "@peerlink/ui/format.ts";
import { fieldsOf } from "@peerlink/ui/forms.ts";
import { useAction } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import type { GroupInfo } from "peerlink";
import { useChat } from "../context.ts";
import { explaining } from "../model/words.ts";

/** Returns the name in a channel's address. A title without Latin letters gets a random one. */
function nameFor(title: string) {
  const slug = folded(title)
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-|-$/g, "")
    .slice(0, 50);
  const losesLetters = /[^\p{ASCII}]/u.test(folded(title).replace(/[^\p{L}\p{N}]/gu, ""));
  return slug && !losesLetters
    ? slug
    : `${slug || "channel"}-${crypto.getRandomValues(new Uint32Array(1))[0].toString(36)}`;
}

const fields = ({ title, topic }: { title?: string; topic?: string }) => (
  <>
    <label>
      Name
      <input
        name="title"
        required
        autofocus
        maxlength={80}
        dir="auto"
        autocomplete="off"
        placeholder="For example, book-club"
        defaultValue={title}
      />
    </label>
    <label>
      Topic (optional)
      <input
        name="topic"
        maxlength={250}
        dir="auto"
        autocomplete="off"
        placeholder="What is it about?"
        defaultValue={topic}
      />
    </label>
  </>
);

export function CreateChannelDialog({ onClose }: { onClose: () => void }) {
  const { session, navigation } = useChat();
  const create = useAction(async (event: SubmitEvent) => {
    const { title: typed, topic, private: isPrivate } = fieldsOf(event);
    const title = typed.replace(/^#\s*/, "");
    const name = nameFor(title);
    await session.http
      .createGroup(name, { channel: true, title, topic, private: Boolean(isPrivate) })
      .catch(explaining({ NOT_PERMITTED: "You cannot create channels here. Ask the person who runs this chat." }));
    await session.groupsChanged();
    navigation.go({ room: name });
  });
  return (
    <Dialog title="Create a channel" onClose={onClose}>
      <form class="stack" onSubmit={create.run}>
        {fields({})}
        <label class="check">
          <input name="private" type="checkbox" />
          <span>
            Private<small class="muted">Only the people that you invite can find and read it.</small>
          </span>
        </label>
        <ErrorNote error={create.error} />
        <div class="row end">
          <button class="button primary" disabled={create.busy}>
            Create channel
          </button>
        </div>
      </form>
    </Dialog>
  );
}

export function EditChannelDialog({ info, onClose }: { info: GroupInfo; onClose: () => void }) {
  const { session } = useChat();
  const before = { title: info.title || info.group, topic: info.topic ?? "" };
  const save = useAction(async (event: SubmitEvent) => {
    // An unchanged field must not undo another admin's recent change.
    const changes = Object.entries(fieldsOf(event)).filter(
      ([name, value]) => value !== before[name as "title" | "topic"],
    );
    if (changes.length > 0) await session.http.updateGroup(info.group, Object.fromEntries(changes));
    await session.groupsChanged();
    onClose();
  });
  return (
    <Dialog title="Edit name and topic" onClose={onClose}>
      <form class="stack" onSubmit={save.run}>
        {fields(before)}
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
