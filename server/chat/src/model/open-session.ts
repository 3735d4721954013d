import { isTemporary } from "@peerlink/ui/errors.ts";
import { connect } from "peerlink";
import { ChatSession, type SessionOptions } from "./session.ts";
import { UserStorage } from "./storage.ts";

/**
 * Connects a user, and passes the connection's events to the session.
 * @param signal abandons the attempt, so that a late connection touches neither the address nor the storage
 */
export async function openSession(options: SessionOptions, signal?: AbortSignal) {
  const { urls, token, functions, onEnded, onObstacle } = options;
  let session: ChatSession | undefined = undefined;
  const client = await connect({
    url: urls,
    token,
    autoConfirm: true,
    requestTimeoutMs: 10_000,
    reconnectMaxMs: 2_000,
    onState: (state) => session?.setConnected(state === "connected"),
    onError: (error) => {
      if (!session) return onObstacle?.(error);
      if (session.isClosed) return;
      if (client.state === "closed") onEnded(error);
      else if (error.code === "DELIVERY_GAP") session.catchUp();
      else if (client.state === "reconnecting") session.setConnected(false, error);
      else if (!isTemporary(error)) session.onFailure(error);
    },
  });
  if (signal?.aborted) await client.close();
  signal?.throwIfAborted();
  session = new ChatSession(client, await UserStorage.open(client, functions), options);
  return session;
}
