import { hasKeyboard, isComposing, valueOf } from "@peerlink/ui/forms.ts";
import { useAction } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { useChat } from "../context.ts";
import type { Message } from "../model/messages.ts";
import { useFittedHeight } from "./composer.tsx";
import type { Place } from "./message-list.tsx";

/** Edits a message in its place. After a refusal, the editor keeps the text. */
export function MessageEditor({ message, place: { timeline, edit } }: { message: Message; place: Place }) {
  const { session } = useChat();
  const [text, setText] = useState(message.text);
  const input = useRef<HTMLTextAreaElement>(null);
  useFittedHeight(input, text);
  useLayoutEffect(() => {
    input.current?.focus();
    input.current?.setSelectionRange(text.length, text.length);
  }, []);
  const save = useAction(async (event: Event) => {
    event.preventDefault();
    if (!text.trim()) return;
    const applied = text === message.text || timeline.edit(message.id, text);
    // Without a connection, the timeline keeps the edit and sends it later.
    if (!session.connected || (await applied)) return edit(undefined);
    const error = timeline.items.find(({ key }) => key === message.key)?.error;
    timeline.discard(message.key);
    throw error ?? new Error("refused");
  });
  const onKeyDown = (event: KeyboardEvent) => {
    event.stopPropagation();
    if (isComposing(event)) return;
    if (event.key === "Enter" && !event.shiftKey && hasKeyboard()) void save.run(event);
    if (event.key === "Escape") edit(undefined);
  };
  return (
    <form class="editor" onSubmit={save.run}>
      <textarea
        ref={input}
        rows={1}
        dir="auto"
        aria-label="Edit message"
        value={text}
        onInput={(event: Event) => setText(valueOf(event))}
        onKeyDown={onKeyDown}
      />
      <ErrorNote error={save.error} />
      <div class="row end">
        <button type="button" class="button small" onClick={() => edit(undefined)}>
          Cancel
        </button>
        <button class="button small primary" disabled={save.busy || !text.trim()}>
          Save
        </button>
      </div>
    </form>
  );
}
