import { hasKeyboard, isComposing, valueOf } from "@peerlink/ui/forms.ts";
import { useAction, useStore } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { useChat } from "../context.ts";
import { draftKey } from "../model/drafts.ts";
import type { Message } from "../model/messages.ts";
import { finishEdit } from "../model/sending.ts";
import { useFittedHeight } from "./composer.tsx";
import type { Place } from "./message-list.tsx";

/** Edits a message in its place. The text is saved like a draft, and after a refusal the editor keeps it. */
export function MessageEditor({ message, place: { timeline, edit } }: { message: Message; place: Place }) {
  const { session } = useChat();
  const drafts = useStore(session.drafts);
  const key = draftKey(timeline);
  const unfinished = drafts.edits(key).find(({ id }) => id === message.id);
  const text = unfinished?.text ?? message.text;
  const [, render] = useState({});
  const input = useRef<HTMLTextAreaElement>(null);
  useFittedHeight(input, text);
  useLayoutEffect(() => {
    input.current?.setSelectionRange(text.length, text.length);
    // An editor that reopens by itself must not move the list.
    if (!unfinished) input.current?.focus();
  }, []);
  const onInput = (event: Event) => {
    drafts.setEdit(key, message.id, valueOf(event));
    render({});
  };
  const close = () => {
    drafts.setEdit(key, message.id, undefined);
    edit(undefined);
  };
  const save = useAction(async (event: Event) => {
    event.preventDefault();
    const typed = input.current?.value ?? text;
    if (!typed.trim()) return;
    if (typed === message.text) return close();
    const applied = timeline.edit(
      message.id,
      await finishEdit(session, session.rooms.get(timeline.name), message, typed),
    );
    // Without a connection, the timeline keeps the edit and sends it later.
    if (!session.connected || (await applied)) return close();
    const error = timeline.items.find(({ key }) => key === message.key)?.error;
    timeline.discard(message.key);
    throw error ?? new Error("refused");
  });
  const onKeyDown = (event: KeyboardEvent) => {
    event.stopPropagation();
    if (isComposing(event)) return;
    if (event.key === "Enter" && !event.shiftKey && hasKeyboard()) void save.run(event);
    if (event.key === "Escape") close();
  };
  return (
    <form class="editor" onSubmit={save.run}>
      <textarea
        ref={input}
        rows={1}
        dir="auto"
        aria-label="Edit message"
        value={text}
        onInput={onInput}
        onKeyDown={onKeyDown}
      />
      <ErrorNote error={save.error} />
      <div class="row end">
        <button type="button" class="button small" onClick={close}>
          Cancel
        </button>
        <button class="button small primary" disabled={save.busy || !text.trim()}>
          Save
        </button>
      </div>
    </form>
  );
}
