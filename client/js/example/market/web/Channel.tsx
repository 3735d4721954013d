import type { Timeline } from "peerlink";
import { useTimeline } from "peerlink/react";
import { useState } from "react";
import type { Hit } from "../search";
import { Chat } from "./Chat";
import { Search } from "./Search";
import type { Session } from "./session";

/** Shows a channel without its replies, or one of its threads. Each has a timeline of its own. */
export function Channel({
  session,
  timeline,
  title,
  onBack,
}: {
  session: Session;
  timeline: Timeline;
  title?: string;
  onBack: () => void;
}) {
  const { items } = useTimeline(timeline);
  const [thread, setThread] = useState<Timeline>();
  const [jumps, setJumps] = useState(0);

  function openThread(root: number) {
    const replies = session.openChat(timeline.name, root);
    setThread(replies);
    // This fetches the root, and the channel shows it again after the thread.
    void timeline.loadAround(`${timeline.name}/${root}`);
    return replies;
  }

  function openHit(hit: Hit) {
    const target = hit.thread ? openThread(hit.thread) : timeline;
    void target.loadAround(hit.id).then(() => setJumps((count) => count + 1));
  }

  if (thread)
    return (
      <Chat
        key={thread.thread}
        session={session}
        timeline={thread}
        title={`Thread in ${title}`}
        root={{
          timeline,
          item: items.find(
            (item) => !item.pending && item.sequence === thread.thread,
          ),
        }}
        onBack={() => setThread(undefined)}
      />
    );

  return (
    <Chat
      session={session}
      timeline={timeline}
      title={title}
      jumps={jumps}
      onThread={openThread}
      onBack={onBack}
    >
      <Search session={session} room={timeline.name} onOpen={openHit} />
    </Chat>
  );
}
