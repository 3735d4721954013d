import { useStore } from "@peerlink/ui/hooks.ts";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { useChat } from "../context.ts";
import type { TimelinePlace } from "../model/timelines.ts";

/**
 * Opens a timeline at a linked message, at the first unread one, or at its end.
 * @param conversation its id; undefined if the user has not taken part yet
 * @param firstUnread the line for new messages stays where it was when the view opened
 */
export function useOpenTimeline(
  place: TimelinePlace,
  conversation: string | undefined,
  firstUnread: number | undefined,
  linked: { sequence: number; marked: boolean } | undefined,
) {
  const { session, navigation } = useChat();
  const [line] = useState(firstUnread);
  const [open] = useState(() => {
    const start = linked?.sequence ?? line;
    return session.timelines.open(place, conversation && start ? `${conversation}/${start}` : undefined);
  });
  useLayoutEffect(() => open.close, []);
  const { timeline } = open;

  const target = useRef(linked ?? (line ? { sequence: line, marked: false } : undefined));
  const visit = useRef(navigation.visits);
  if (visit.current !== navigation.visits) {
    visit.current = navigation.visits;
    const isLoaded = timeline.items.some((item) => !item.pending && item.sequence === linked?.sequence);
    if (linked && (linked.marked || !isLoaded)) target.current = linked;
    if (linked && conversation && !isLoaded) void timeline.loadAround(`${conversation}/${linked.sequence}`);
  }
  return { timeline: useStore(timeline), firstUnread: line, target: target.current };
}
