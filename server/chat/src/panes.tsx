import { Empty } from "@peerlink/ui/states.tsx";
import { useRef } from "preact/hooks";
import { SearchView } from "./dialogs/on-demand.tsx";
import type { Route } from "./model/routes.ts";
import { RoomView } from "./room/room-view.tsx";
import { BrowseView } from "./views/browse.tsx";
import { MentionsView } from "./views/mentions.tsx";
import { CameFrom } from "./views/page.tsx";
import { ThreadsView } from "./views/threads.tsx";

/** Shows a route. A list stays behind the room that it has led to, so that Back finds it as the user left it. */
export function Panes({ route }: { route: Route }) {
  const { room, thread, at } = route;
  const behind = useRef<{ list: Route; opened?: Route } | undefined>(undefined);
  if (!room) behind.current = { list: route };
  else if (behind.current && (behind.current.opened ?? route).room === room) behind.current.opened ??= route;
  else behind.current = undefined;
  const list = behind.current?.list;
  return (
    <>
      {list && (!room || list.view) && (
        <div class="list-pane" inert={Boolean(room)}>
          {listOf(list)}
        </div>
      )}
      {room && (
        <CameFrom.Provider value={list?.view && { list, thread: behind.current?.opened?.thread }}>
          <RoomView key={room} name={room} thread={thread} at={at} />
        </CameFrom.Provider>
      )}
    </>
  );
}

function listOf({ view, query, within }: Route) {
  if (view === "search") return <SearchView query={query} within={within} />;
  if (view) return { threads: <ThreadsView />, mentions: <MentionsView />, browse: <BrowseView /> }[view];
  return (
    <section class="page">
      <Empty icon="chat" title="Choose a conversation" />
    </section>
  );
}
