import { describe } from "@peerlink/ui/errors.ts";
import { day, sameDay } from "@peerlink/ui/format.ts";
import { useStore } from "@peerlink/ui/hooks.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import type { Timeline, TimelineItem } from "peerlink";
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { useChat } from "../context.ts";
import { storedOf } from "../model/read-progress.ts";
import type { Reading } from "../model/reading.ts";
import { MessageRow } from "./message.tsx";
import { ReadingScroller } from "./reading-scroller.ts";

/** The room or thread that a message is shown in, and what the user may do there. */
export interface Place {
  timeline: Timeline;
  canWrite: boolean;
  isAdmin: boolean;
  hasTicks: boolean;
  isQueue: boolean;
  /** The message is the root above a thread. */
  isRoot?: boolean;
  quote: (id: string) => void;
  edit: (id: string | undefined) => void;
}

/** Messages of one author within this time form one block. */
const BLOCK_MS = 5 * 60_000;

interface ListProps {
  place: Place;
  label: string;
  /** Stands above the first message. */
  start: ComponentChildren;
  reading: Reading;
  /** The id of the message that is being edited. */
  editing?: string;
}

export function MessageList({ place, label, start, reading, editing }: ListProps) {
  const { session } = useChat();
  const { timeline, loaded, line, target, skipped } = useStore(reading);
  const { blocked, connected } = useStore(session);
  const threads = useStore(session.threads);
  const element = useRef<HTMLDivElement>(null);
  const scroller = useRef<ReadingScroller | undefined>(undefined);
  const [atEnd, setAtEnd] = useState(!target);
  const { items, hasOlder, hasNewer } = loaded;

  scroller.current?.record();
  useLayoutEffect(() => {
    const created = new ReadingScroller(reading, element.current as HTMLElement, () => setAtEnd(created.anchor.atEnd));
    scroller.current = created;
    return () => created.close();
  }, [reading]);
  useLayoutEffect(() => scroller.current?.update());

  const messages = storedOf(loaded);
  const linked = target?.kind === "linked" ? target.sequence : undefined;
  const unreadReplies = new Map(threads.items.map(({ key, unread }) => [key, unread]));
  const startsAbove = hasOlder && messages[0]?.sequence > (line ?? 0);
  const lineAt = line && !startsAbove ? messages.find(({ sequence }) => sequence >= line) : undefined;
  // A deleted message leaves no gap, unless its thread lives on.
  const shown = items.filter(
    (item) =>
      item.pending || !item.retracted || item.replies || item.changing || item === lineAt || item.sequence === linked,
  );
  const rows = shown.map((message, index) => {
    const previous = shown[index - 1];
    const isNewDay = previous ? !sameDay(previous.sentAt, message.sentAt) : timeline.thread === "none" && !hasOlder;
    const id = message.pending ? undefined : message.id;
    // With components as the list's children, Preact would move every row when the first ones leave, and so end a
    // selection of text.
    return (
      <li key={message.key}>
        {isNewDay && (
          <div class="day">
            <span>{day(message.sentAt)}</span>
          </div>
        )}
        {message === lineAt && (
          <div class="unread-line">
            <span>New</span>
          </div>
        )}
        <MessageRow
          message={message}
          place={place}
          first={isNewDay || message === lineAt || startsBlock(previous, message)}
          target={!message.pending && message.sequence === linked}
          editing={id !== undefined && id === editing}
          blocked={blocked.has(message.sender)}
          unreadReplies={unreadReplies.get(id ?? "")}
        />
      </li>
    );
  });

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== "End" || (event.target as Element).matches("textarea")) return moveAmongMessages(event);
    event.preventDefault();
    reading.jumpTo({ kind: "end" });
  };
  return (
    <div class="history">
      <div
        ref={element}
        class="messages"
        role="log"
        aria-live={atEnd ? "polite" : "off"}
        aria-label={label}
        tabindex={0}
        onKeyDown={onKeyDown}
      >
        <div class="messages-content">
          {hasOlder ? (
            <div class="more" key="older">
              <span class="spinner" />
            </div>
          ) : (
            <div key="start">{start}</div>
          )}
          {!timeline.loaded && !connected && (
            <p class="history-start" key="offline">
              The messages appear when the connection is back.
            </p>
          )}
          <ol key="rows">{rows}</ol>
          {hasNewer && (
            <div class="more" key="newer">
              <span class="spinner" />
            </div>
          )}
        </div>
      </div>
      {skipped && (
        <div class="floating above">
          <button class="button small" onClick={() => reading.jumpTo({ kind: "unread", sequence: skipped })}>
            Earlier unread messages
          </button>
          <button class="button small" onClick={() => reading.markSkippedRead()}>
            Mark as read
          </button>
        </div>
      )}
      <div class="floating">
        {timeline.error && connected && (
          <button class="button small" title={describe(timeline.error)} onClick={() => timeline.refresh()}>
            Messages may be missing. Try again
          </button>
        )}
        {!atEnd && (
          <button class="button small" onClick={() => reading.skipToNewest()}>
            <Icon name="down" />
            Newest messages
          </button>
        )}
      </div>
    </div>
  );
}

function startsBlock(previous: TimelineItem | undefined, message: TimelineItem) {
  if (!previous || previous.sender !== message.sender || message.inReplyTo) return true;
  return (
    message.sentAt.getTime() - previous.sentAt.getTime() > BLOCK_MS ||
    (!previous.pending && Boolean(previous.replies || previous.placeholder))
  );
}

function moveAmongMessages(event: KeyboardEvent) {
  const step = ({ ArrowDown: 1, ArrowUp: -1 } as Record<string, number>)[event.key];
  if (!step || event.altKey) return;
  const scroller = event.currentTarget as HTMLElement;
  const rows = [...(scroller.querySelectorAll(".message") as NodeListOf<HTMLElement>)];
  const current = rows.findIndex((row) => row.contains(event.target as Node));
  const { bottom } = scroller.getBoundingClientRect();
  const next =
    current < 0 ? rows.filter((row) => row.getBoundingClientRect().top < bottom).at(-1) : rows[current + step];
  if (!next) return;
  event.preventDefault();
  next.focus({ preventScroll: true });
  next.scrollIntoView({ block: "nearest" });
}
