import type { ConversationItem, Timeline } from "peerlink";
import { useConversationList } from "peerlink/react";
import { useState } from "react";
import { Channel } from "./Channel";
import { Chat } from "./Chat";
import { LoadError } from "./LoadError";
import type { Session } from "./session";

function previewOf({ lastMessage }: ConversationItem) {
  if (lastMessage?.retracted) return "Message deleted";
  if (lastMessage?.withheld) return "Edited after you left";
  return lastMessage && (lastMessage.text || "Photo");
}

export function Orders({
  session,
  offline,
}: {
  session: Session;
  offline: boolean;
}) {
  const { client, goods, channel } = session;
  const {
    list,
    items: rooms,
    loaded,
    hasMore,
    error: loadError,
  } = useConversationList(client);
  const [chat, setChat] = useState<Timeline>();
  const [error, setError] = useState<Error>();
  const title = rooms.find((room) => room.name === chat?.name)?.displayName;
  const View = chat?.thread ? Channel : Chat;

  function open(room: string, isChannel = false) {
    setError(undefined);
    setChat(session.openChat(room, isChannel ? "none" : undefined));
  }

  async function join() {
    await client.http.joinGroup(channel);
    await list?.refresh();
    open(channel, true);
  }

  return (
    <main className={chat ? "market chatting" : "market"}>
      {offline && (
        <p className="offline" role="status">
          Reconnecting. You can keep writing.
        </p>
      )}
      <nav aria-label="Orders">
        <header>
          <h1>Orders</h1>
          <span className="person">{client.name}</span>
          <button onClick={() => void client.close()}>Log out</button>
        </header>
        <LoadError
          what="The orders"
          error={loadError}
          onRetry={() => void list?.refresh()}
        />
        <ul>
          {rooms.map((room) => (
            <li key={room.key}>
              <button
                aria-current={room.name === chat?.name}
                onClick={() => open(room.name, room.channel)}
              >
                <span>
                  <b>{room.displayName ?? room.name}</b>{" "}
                  <small className="person">{room.pairedWith}</small>
                </span>
                <small>{previewOf(room)}</small>
                {room.unread > 0 && (
                  <span className="badge" title="Unread">
                    {room.unreadMentions > 0 && "@ "}
                    {room.unread}
                  </span>
                )}
              </button>
            </li>
          ))}
        </ul>
        {hasMore && (
          <button onClick={() => void list?.loadMore()}>Older orders</button>
        )}
        <footer>
          {error && <p role="alert">{error.message}</p>}
          {loaded && !rooms.some((room) => room.name === channel) && (
            <button onClick={() => void join().catch(setError)}>
              Join the town square
            </button>
          )}
          {goods.map((item) => (
            <button
              key={item}
              onClick={() => void session.buy(item).then(open, setError)}
            >
              Buy: {item}
            </button>
          ))}
        </footer>
      </nav>
      {chat ? (
        <View
          key={chat.name}
          timeline={chat}
          title={title}
          session={session}
          onBack={() => setChat(undefined)}
        />
      ) : (
        <p className="empty">
          {loaded && rooms.length === 0 ? "No orders yet." : "Select an order."}
        </p>
      )}
    </main>
  );
}
