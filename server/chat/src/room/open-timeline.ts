import { useOwned, useStore } from "@peerlink/ui/hooks.ts";
import { useRef } from "preact/hooks";
import { useChat } from "../context.ts";
import { type Readable, Reading, type Target } from "../model/reading.ts";
import type { TimelinePlace } from "../model/timelines.ts";

/** Opens a list where the user left it, at a linked message, at the first unread one, or at its end. */
export function useOpenTimeline(place: TimelinePlace, source: Readable, linked: Target | undefined) {
  const { session, navigation } = useChat();
  const reading = useOwned(() => new Reading(session, place, source, linked), []);
  const visit = useRef(navigation.visits);
  if (visit.current !== navigation.visits) {
    visit.current = navigation.visits;
    reading.navigated(linked);
  }
  return { reading, timeline: useStore(reading.timeline) };
}
