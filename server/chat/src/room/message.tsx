import { describe } from "@peerlink/ui/errors.ts";
import { clock, counted, dateTime } from "@peerlink/ui/format.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import { Memo } from "@peerlink/ui/memo.ts";
import type { Reaction, TimelineItem } from "peerlink";
import { useState } from "preact/hooks";
import { useChat } from "../context.ts";
import { ProfileDialog } from "../dialogs/profile.tsx";
import type { Message } from "../model/messages.ts";
import { Link } from "../ui/link.tsx";
import { Avatar, Name } from "../ui/person.tsx";
import { Body } from "./body.tsx";
import { MessageActions, useReactionPicker } from "./message-actions.tsx";
import { MessageEditor } from "./message-editor.tsx";
import type { Place } from "./message-list.tsx";
import { Quotation } from "./quotation.tsx";
import { tick, ticks } from "./ticks.tsx";

interface RowProps {
  message: TimelineItem;
  place: Place;
  /** Starts an author's block. */
  first: boolean;
  /** A link or a search has led here. */
  target?: boolean;
  editing?: boolean;
  /** The user has blocked its author. */
  blocked?: boolean;
  unreadReplies?: number;
}

const STREAMS = { open: "writing…", aborted: "stopped", interrupted: "interrupted", done: "" };

/** A list renders all its rows for each new message, so an unchanged row reuses its nodes. */
export function MessageRow(props: RowProps) {
  const inputs = [
    props.message,
    props.place,
    props.first,
    props.target,
    props.editing,
    props.blocked,
    props.unreadReplies,
  ];
  return <Memo inputs={inputs} render={() => <Row {...props} />} />;
}

function Row({ message, place, first, target, editing, blocked, unreadReplies = 0 }: RowProps) {
  const { session, overlays, host } = useChat();
  const Footer = host.extras?.MessageFooter;
  // Only the row under the pointer or with the focus has buttons, which keeps the page small and the tab order short.
  const [pointed, setPointed] = useState(false);
  const [focused, setFocused] = useState(false);
  const [revealed, setRevealed] = useState(false);
  const stored = message.pending ? undefined : message;
  const { sender, sentAt, inReplyTo, error } = message;
  const hidden = blocked && !revealed;
  const hasAuthor = first && !stored?.placeholder;
  const classes = Object.entries({
    message: true,
    first,
    target,
    unsent: !stored,
    mentioned: sender !== session.name && !hidden && message.mentions?.includes(session.name),
  });
  const onFocusOut = (event: FocusEvent) => {
    // A menu returns the focus to its button, which must then still exist.
    const next = event.relatedTarget as Element | null;
    if (!(event.currentTarget as Element).contains(next) && !next?.closest("dialog")) setFocused(false);
  };
  const time = (
    <time datetime={sentAt.toISOString()} title={dateTime(sentAt)}>
      {clock(sentAt)}
    </time>
  );

  return (
    <div
      class={classes.flatMap(([name, applies]) => (applies ? [name] : [])).join(" ")}
      data-id={stored?.id}
      tabindex={-1}
      onPointerEnter={(event: PointerEvent) => setPointed(event.pointerType === "mouse")}
      onPointerLeave={() => setPointed(false)}
      onFocusIn={() => setFocused(true)}
      onFocusOut={onFocusOut}
    >
      <div class="gutter">{hasAuthor ? <Avatar peer={sender} /> : (pointed || focused) && time}</div>
      <div class="content">
        {hasAuthor ? (
          <div class="byline">
            <button
              type="button"
              class="author"
              tabindex={focused ? 0 : -1}
              onClick={() => overlays.open(ProfileDialog, { peer: sender })}
            >
              <Name peer={sender} />
            </button>
            {time}
          </div>
        ) : (
          !stored?.placeholder && (
            <span class="visually-hidden">
              <Name peer={sender} />:
            </span>
          )
        )}
        {inReplyTo && !hidden && !stored?.retracted && <Quotation id={inReplyTo} />}
        {hidden ? (
          <p class="omitted">
            You blocked this person.{" "}
            <button class="text-button" onClick={() => setRevealed(true)}>
              Show the message
            </button>
          </p>
        ) : editing && stored ? (
          <MessageEditor message={stored} place={place} />
        ) : (
          <div class="body">
            <div class="said">
              <Body message={message} />
            </div>
            <Status message={message} place={place} />
          </div>
        )}
        {stored && Footer && <Footer message={stored} />}
        {stored && stored.reactions.length > 0 && <Reactions message={stored} place={place} />}
        {stored?.replies && place.timeline.thread === "none" && !place.isRoot ? (
          <Link class="replies" to={{ room: place.timeline.name, thread: stored.sequence }}>
            <Icon name="chat" />
            {counted(stored.replies, "reply", "replies")}
            {unreadReplies > 0 && (
              <>
                {" "}
                <span class="new">{unreadReplies} new</span>
              </>
            )}
          </Link>
        ) : null}
        {error && !editing && !(message.pending && message.repeats) && <Refused message={message} place={place} />}
      </div>
      {stored && !stored.retracted && !editing && (pointed || focused) && (
        <MessageActions message={stored} place={place} />
      )}
    </div>
  );
}

function Status({
  message,
  place: { hasTicks, isQueue },
}: {
  message: TimelineItem;
  place: { hasTicks: boolean; isQueue: boolean };
}) {
  const { session } = useChat();
  const waiting = message.waitingUntil && (
    <span title={`You are writing quickly. It is sent at ${clock(message.waitingUntil)}.`}>waiting</span>
  );
  if (message.pending) {
    return (
      <span class="status">
        {waiting}
        {message.error && !message.repeats ? tick("failed", "alert", "Not sent") : tick("sending", "clock", "Sending")}
      </span>
    );
  }
  const { stream, editedAt, changing, sender, states, retracted } = message;
  const mark = changing
    ? tick("sending", "clock", "Sending the change")
    : hasTicks &&
      sender === session.name &&
      !retracted &&
      !message.imported &&
      ticks(states, { isJob: isQueue, isReply: Boolean(message.thread) });
  if (!(stream || editedAt || mark)) return null;
  return (
    <span class="status">
      {stream && <span class={`stream ${stream}`}>{STREAMS[stream]}</span>}
      {editedAt && !retracted && (
        <span class="edited" title={dateTime(editedAt)}>
          edited
        </span>
      )}
      {waiting}
      {mark}
    </span>
  );
}

function Reactions({ message, place }: { message: Message; place: Place }) {
  const { overlays } = useChat();
  const pick = useReactionPicker(message, place);
  const toggle = ({ key, mine }: Reaction) =>
    place.timeline[mine ? "unreact" : "react"](message.id, key).catch(overlays.fail);
  return (
    <div class="reactions">
      {message.reactions.map((each) => (
        <button key={each.key} class="reaction" aria-pressed={each.mine} onClick={() => toggle(each)}>
          <bdi>{each.key}</bdi> {each.count}
        </button>
      ))}
      <button class="reaction add" tabindex={-1} title="Add a reaction" aria-label="Add a reaction" onClick={pick}>
        <Icon name="react" />
      </button>
    </div>
  );
}

function Refused({ message: { key, error, pending }, place: { timeline } }: { message: TimelineItem; place: Place }) {
  return (
    <p class="refused" role="alert">
      <span>
        {pending ? "Not sent." : "Not changed."} {describe(error)}
      </span>
      <button class="text-button" onClick={() => timeline.retry(key)}>
        Try again
      </button>
      <button class="text-button" onClick={() => timeline.discard(key)}>
        Discard
      </button>
    </p>
  );
}
