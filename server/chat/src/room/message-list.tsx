import { describe } from "@peerlink/ui/errors.ts";
import { day, sameDay } from "@peerlink/ui/format.ts";
import { useStore } from "@peerlink/ui/hooks.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import type { Timeline, TimelineItem } from "peerlink";
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { useChat } from "../context.ts";
import { MessageRow } from "./message.tsx";
import { ScrollAnchor } from "./scroll-anchor.ts";

/** The room or thread that a message is shown in, and what the user may do there. */
export interface Place {
  timeline: Timeline;
  canWrite: boolean;
  isAdmin: boolean;
  hasTicks: boolean;
  isQueue: boolean;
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
  /** Gets the line for new messages. */
  firstUnread?: number;
  /** The message to scroll to; a new object scrolls again. */
  target?: { sequence: number; marked: boolean };
  /** The id of the message that is being edited. */
  editing?: string;
}

export function MessageList({ place, label, start, firstUnread, target, editing }: ListProps) {
  const { session } = useChat();
  const timeline = useStore(place.timeline);
  const { blocked } = useStore(session);
  const threads = useStore(session.threads);
  const scroller = useRef<HTMLDivElement>(null);
  const anchor = useMemo(() => new ScrollAnchor(), []);
  const [atEnd, setAtEnd] = useState(!target);
  const reached = useRef<object | undefined>(undefined);
  const { items } = timeline;

  // The position is read just before the rows change, because a scroll event can be a frame late.
  if (scroller.current) anchor.record(scroller.current);

  const follow = () => {
    const element = scroller.current as HTMLElement;
    setAtEnd(anchor.atEnd);
    if (timeline.error || element.clientHeight === 0) return;
    if (element.scrollTop < element.clientHeight / 2) void timeline.loadOlder();
    if (element.scrollHeight - element.scrollTop < 1.5 * element.clientHeight) void timeline.loadNewer();
  };
  const markRead = () => {
    const element = scroller.current;
    const isShown =
      element &&
      !document.hidden &&
      document.hasFocus() &&
      getComputedStyle(element).visibility === "visible" &&
      element.clientHeight > 0;
    if (anchor.atEnd && isShown && !place.isQueue) timeline.markRead();
  };
  const toEnd = async () => {
    await timeline.loadNewest();
    anchor.atEnd = anchor.complete = true;
    if (scroller.current) scroller.current.scrollTop = scroller.current.scrollHeight;
    setAtEnd(true);
  };

  // The list marks messages as read before the paint, so that no badge flashes up for a message on the screen.
  useLayoutEffect(() => {
    const element = scroller.current as HTMLElement;
    anchor.complete = !timeline.hasNewer;
    const destination = target && reached.current !== target && destinationOf(element, timeline, target);
    if (destination) {
      reached.current = target;
      anchor.show(element, destination, target.marked ? 0.3 : 0.1);
    } else {
      anchor.restore(element);
    }
    follow();
    markRead();
  });
  useLayoutEffect(() => {
    const element = scroller.current as HTMLElement;
    const resizing = new ResizeObserver(() => anchor.restore(element));
    for (const observed of [element, ...element.children]) resizing.observe(observed);
    const listening = new AbortController();
    addEventListener("focus", markRead, { signal: listening.signal });
    document.addEventListener("visibilitychange", markRead, { signal: listening.signal });
    return () => {
      resizing.disconnect();
      listening.abort();
    };
  }, []);
  const lastUnsent = items.at(-1)?.pending ? items.at(-1)?.key : undefined;
  useLayoutEffect(() => void (lastUnsent && toEnd()), [lastUnsent]);

  const messages = items.filter((item) => !item.pending);
  const byId = new Map(messages.map((message) => [message.id, message]));
  const unreadReplies = new Map(threads.items.map(({ key, unread }) => [key, unread]));
  const startsAbove = timeline.hasOlder && messages[0]?.sequence > (firstUnread ?? 0);
  const lineAt = firstUnread && !startsAbove ? messages.find(({ sequence }) => sequence >= firstUnread) : undefined;
  // A deleted message leaves no gap, unless its thread lives on.
  const shown = items.filter(
    (item) =>
      item.pending ||
      !item.retracted ||
      item.replies ||
      item.changing ||
      item === lineAt ||
      item.sequence === target?.sequence,
  );
  const rows = shown.map((message, index) => {
    const previous = shown[index - 1];
    const isNewDay = previous
      ? !sameDay(previous.sentAt, message.sentAt)
      : timeline.thread === "none" && !timeline.hasOlder;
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
          quoted={byId.get(message.inReplyTo ?? "")}
          target={!message.pending && target?.marked && message.sequence === target.sequence}
          editing={id !== undefined && id === editing}
          blocked={blocked.has(message.sender)}
          unreadReplies={unreadReplies.get(id ?? "")}
        />
      </li>
    );
  });

  const onScroll = (event: Event) => {
    anchor.record(event.currentTarget as HTMLElement);
    follow();
  };
  return (
    <div class="history">
      <div
        ref={scroller}
        class="messages"
        role="log"
        aria-live={atEnd ? "polite" : "off"}
        aria-label={label}
        tabindex={0}
        onScroll={onScroll}
        onKeyDown={moveAmongMessages}
      >
        <div class="messages-content">
          {timeline.hasOlder ? (
            <div class="more" key="older">
              <span class="spinner" />
            </div>
          ) : (
            <div key="start">{start}</div>
          )}
          <ol key="rows">{rows}</ol>
          {timeline.hasNewer && (
            <div class="more" key="newer">
              <span class="spinner" />
            </div>
          )}
        </div>
      </div>
      <div class="floating">
        {timeline.error && session.connected && (
          <button class="button small" title={describe(timeline.error)} onClick={() => timeline.refresh()}>
            Messages may be missing. Try again
          </button>
        )}
        {!atEnd && (
          <button class="button small" onClick={toEnd}>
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

/** Returns the element to scroll to, or nothing while the timeline has yet to reach it. */
function destinationOf(
  scroller: HTMLElement,
  { items, hasOlder, hasNewer }: Timeline,
  { sequence, marked }: { sequence: number; marked: boolean },
) {
  const messages = items.filter((item) => !item.pending);
  const found = messages.find((message) => message.sequence >= sequence) ?? (hasNewer ? undefined : messages.at(-1));
  if (!found || (hasOlder && messages[0].sequence > sequence)) return undefined;
  return (!marked && scroller.querySelector(".unread-line")) || scroller.querySelector(`[data-id="${found.id}"]`);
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
