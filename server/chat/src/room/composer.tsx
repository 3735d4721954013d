import { anchorOf } from "@peerlink/ui/dialog.tsx";
import { hasKeyboard, isComposing } from "@peerlink/ui/forms.ts";
import { useAction, useStore } from "@peerlink/ui/hooks.ts";
import { Icon, IconButton } from "@peerlink/ui/icon.tsx";
import type { Timeline } from "peerlink";
import { useImperativeHandle, useLayoutEffect, useRef, useState } from "preact/hooks";
import { useChat } from "../context.ts";
import { EmojiPicker } from "../dialogs/on-demand.tsx";
import { type Draft, draftKey, NO_DRAFT } from "../model/drafts.ts";
import type { Room } from "../model/room.ts";
import { Sending } from "../model/sending.ts";
import { useAttaching } from "./attaching.tsx";
import { useCompletion } from "./completion.tsx";
import { Quotation } from "./quotation.tsx";

export interface ComposerHandle {
  quote: (id: string) => void;
  attach: (files: File[]) => void;
  focus: () => void;
}

/** Lets a text area grow with its text, up to the maximum in its style. */
export function useFittedHeight(input: { current: HTMLTextAreaElement | null }, text: string) {
  useLayoutEffect(() => {
    const area = input.current;
    if (!area || CSS.supports("field-sizing", "content")) return;
    area.style.height = "auto";
    area.style.height = `${area.scrollHeight}px`;
  }, [text]);
}

interface ComposerProps {
  timeline: Timeline;
  room: Room;
  placeholder: string;
  editLast: () => void;
  handle: { current: ComposerHandle | null };
}

export function Composer({ timeline, room, placeholder, editLast, handle }: ComposerProps) {
  const { session, overlays, host } = useChat();
  const { isQueue } = room;
  const drafts = useStore(session.drafts);
  const inThread = timeline.thread !== "none";
  const key = draftKey(timeline);
  const input = useRef<HTMLTextAreaElement>(null);
  const chooser = useRef<HTMLInputElement>(null);
  const [caret, setCaret] = useState({ at: 0, isMoved: false });
  const draft = drafts.get(key);
  const focus = () => input.current?.focus();

  const change = (next: Draft, at = next.text.length, isMoved = true) => {
    drafts.set(key, next);
    setCaret({ at, isMoved });
  };
  const insert = (text: string) => {
    const current = drafts.get(key);
    const { selectionStart = current.text.length, selectionEnd = selectionStart } = input.current ?? {};
    change(
      { ...current, text: current.text.slice(0, selectionStart) + text + current.text.slice(selectionEnd) },
      selectionStart + text.length,
    );
  };
  const attaching = useAttaching(key, (link) => insert(`${link} `));
  const completion = useCompletion({
    id: inThread ? "thread-names" : "room-names",
    room,
    draft,
    caret: caret.at,
    onComplete: change,
  });

  useFittedHeight(input, draft.text);
  useLayoutEffect(() => {
    if (!caret.isMoved) return;
    focus();
    input.current?.setSelectionRange(caret.at, caret.at);
  }, [caret]);
  useLayoutEffect(() => {
    input.current?.setSelectionRange(draft.text.length, draft.text.length);
    // An embedded chat must not take the focus from its page, and on a phone the keyboard would cover the messages.
    if (hasKeyboard() && (host.ownsPage || inThread)) focus();
  }, []);
  useImperativeHandle(handle, () => ({
    quote: (id) => change({ ...drafts.get(key), quote: id }),
    attach: attaching.add,
    focus,
  }));

  const hasContent = () => drafts.get(key).text.trim() !== "" || drafts.files(key).length > 0;
  const showDraft = () => {
    const { text } = drafts.get(key);
    // The next key can arrive before the render.
    if (input.current && input.current.value !== text) input.current.value = text;
  };
  const sending = useAction(async () => {
    const done = new Sending(session, room, timeline).run().catch(overlays.fail);
    showDraft();
    await done;
    showDraft();
  });
  const send = (event: Event) => {
    event.preventDefault();
    if (attaching.isBusy || !hasContent()) return;
    void sending.run();
    focus();
  };
  const Buttons = host.extras?.ComposerButtons;
  const textOptions = () => new Sending(session, room, timeline).options;
  const onInput = () => {
    const { value, selectionStart } = input.current as HTMLTextAreaElement;
    change({ ...drafts.get(key), text: value }, selectionStart, false);
    if (session.connected && !inThread && !isQueue) timeline.signalTyping({ stopped: value === "" });
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (isComposing(event) || completion.onKeyDown(event)) return;
    const { value, selectionStart } = input.current as HTMLTextAreaElement;
    const inCodeBlock = (value.slice(0, selectionStart).match(/```/g)?.length ?? 0) % 2 === 1;
    if (
      event.key === "Enter" &&
      (event.ctrlKey || event.metaKey || (!event.shiftKey && !inCodeBlock && hasKeyboard()))
    ) {
      send(event);
    } else if (event.key === "ArrowUp" && value === "" && !event.altKey) {
      event.preventDefault();
      editLast();
    } else if (event.key === "Escape" && draft.quote) {
      event.stopPropagation();
      change({ ...draft, quote: undefined });
    }
  };
  const onPaste = (event: ClipboardEvent) => {
    // Office programs offer a picture of the copied text beside the text.
    if (
      !event.clipboardData?.files.length ||
      (event.clipboardData.types.includes("text/html") && event.clipboardData.getData("text/plain"))
    ) {
      return;
    }
    event.preventDefault();
    void attaching.add([...event.clipboardData.files]);
  };
  const onChosen = (event: Event) => {
    const files = event.target as HTMLInputElement;
    void attaching.add([...(files.files ?? [])]);
    files.value = "";
    focus();
  };

  return (
    <form class="composer" onSubmit={send}>
      {completion.list}
      {draft.quote && (
        <div class="quoting">
          <Quotation id={draft.quote} />
          <IconButton
            icon="close"
            label="Remove the quotation"
            onClick={() => change({ ...draft, quote: undefined })}
          />
        </div>
      )}
      {attaching.list}
      {drafts.isUnsaved && (
        <p class="unsaved" role="status">
          This device cannot save your unsent work. Keep the page open until it is sent.
        </p>
      )}
      <div class="writing" key="writing">
        <IconButton icon="attach" label="Attach a picture or a file" onClick={() => chooser.current?.click()} />
        <input ref={chooser} type="file" multiple hidden onChange={onChosen} />
        <textarea
          ref={input}
          rows={1}
          dir="auto"
          aria-label={inThread ? "Reply" : "Message"}
          placeholder={placeholder}
          value={draft.text}
          {...completion.attributes}
          onInput={onInput}
          onKeyDown={onKeyDown}
          onPaste={onPaste}
          onClick={() => setCaret({ at: input.current?.selectionStart ?? 0, isMoved: false })}
        />
        <IconButton
          icon="react"
          label="Add an emoji"
          class="wide-only"
          onClick={(event: Event) => overlays.open(EmojiPicker, { anchor: anchorOf(event), onPick: insert })}
        />
        {Buttons && <Buttons room={room} text={draft.text} options={textOptions} clear={() => change(NO_DRAFT)} />}
        <button
          class="icon-button send"
          title="Send"
          aria-label="Send"
          disabled={attaching.isBusy || !hasContent()}
          aria-busy={sending.busy}
          onMouseDown={(event: Event) => event.preventDefault()}
        >
          <Icon name="send" />
        </button>
      </div>
    </form>
  );
}
