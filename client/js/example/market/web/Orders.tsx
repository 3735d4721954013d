import type { Timeline } from "peerlink";
import { useConversationList } from "peerlink/react";
import { useState } from "react";
import { Chat } from "./Chat";
import { LoadError } from "./LoadError";
import type { Session } from "./session";

export function Orders({
  session,
  offline,
}: {
  session: Session;
  offline: boolean;
}) {
  const { client, goods } = session;
  const {
    list,
    items: orders,
    loaded,
    hasMore,
    error: loadError,
  } = useConversationList(client);
  const [chat, setChat] = useState<Timeline>();
  const [error, setError] = useState<Error>();
  const title = orders.find((order) => order.name === chat?.name)?.displayName;

  function open(order: string) {
    setError(undefined);
    setChat(session.openChat(order));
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
          {orders.map(({ key, name, displayName, lastMessage, unread }) => (
            <li key={key}>
              <button
                aria-current={name === chat?.name}
                onClick={() => open(name)}
              >
                <b>{displayName}</b>
                <small>
                  {lastMessage?.retracted
                    ? "Message deleted"
                    : lastMessage?.withheld
                      ? "Edited after you left"
                      : lastMessage?.text}
                </small>
                {unread > 0 && (
                  <span className="badge" title="Unread">
                    {unread}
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
        <Chat
          key={chat.name}
          timeline={chat}
          title={title}
          self={client.name}
          onBack={() => setChat(undefined)}
        />
      ) : (
        <p className="empty">
          {loaded && orders.length === 0
            ? "No orders yet."
            : "Select an order."}
        </p>
      )}
    </main>
  );
}
