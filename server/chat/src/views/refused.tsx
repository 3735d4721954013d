import { copyText } from "@peerlink/ui/clipboard.ts";
import { useStore } from "@peerlink/ui/hooks.ts";
import { useChat } from "../context.ts";
import { excerpt } from "../model/messages.ts";
import { Link } from "../ui/link.tsx";

/**
 * The messages that were not sent. The user may have left their room, or may no longer be able to open it.
 * @param isShown selects the rooms
 */
export function RefusedMessages({ isShown }: { isShown: (room: string) => boolean }) {
  const { session, overlays } = useChat();
  return useStore(session.timelines)
    .refused.filter(({ timeline }) => isShown(timeline.name))
    .map(({ timeline, item }) => (
      <div class="offer" role="alert" key={item.key}>
        <p>
          <b>Not sent:</b> <bdi>{excerpt(item)}</bdi>
        </p>
        <div class="row">
          {session.listed(timeline.name) ? (
            <Link class="button small" to={{ room: timeline.name, thread: timeline.root }}>
              Open
            </Link>
          ) : (
            item.text && (
              <button class="button small" onClick={() => copyText(item.text, "Text copied").then(overlays.toast)}>
                Copy text
              </button>
            )
          )}
          <button class="button small" onClick={() => timeline.discard(item.key)}>
            Discard
          </button>
        </div>
      </div>
    ));
}
