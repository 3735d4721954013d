import { Dialog } from "@peerlink/ui/dialog.tsx";
import { fieldsOf } from "@peerlink/ui/forms.ts";
import { useAction } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import { useState } from "preact/hooks";
import { useChat } from "../context.ts";
import { createChannel } from "../model/channels.ts";
import type { Room } from "../model/room.ts";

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
    const { title, topic, private: isPrivate } = fieldsOf(event);
    navigation.go({ room: await createChannel(session, { title, topic, private: Boolean(isPrivate) }) });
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

export function EditChannelDialog({ room, onClose }: { room: Room; onClose: () => void }) {
  const [before] = useState({ title: room.info?.title || room.name, topic: room.info?.topic ?? "" });
  const save = useAction(async (event: SubmitEvent) => {
    await room.update(fieldsOf(event), before);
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
