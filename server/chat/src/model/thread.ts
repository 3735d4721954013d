import { Query } from "@peerlink/ui/query.ts";
import { undoAll } from "@peerlink/ui/store.ts";
import { fromStored, type Message } from "./messages.ts";
import type { Room } from "./room.ts";
import type { ChatSession } from "./session.ts";

/** A thread's first message and counts, and whether the user follows it. Its replies are in a timeline. */
export class Thread extends Query<ThreadFacts> {
  readonly id: string;
  readonly #session: ChatSession;
  readonly #room: string;

  constructor(session: ChatSession, room: Room, root: number) {
    const id = `${room.conversation}/${root}`;
    super(readerOf(session, id));
    this.id = id;
    this.#session = session;
    this.#room = room.name;
  }

  /** The thread's entry in the list of followed threads. */
  get listed() {
    return this.#session.threads.items.find(({ key }) => key === this.id);
  }

  override subscribe(listener: () => void) {
    let wasListed = this.listed !== undefined;
    const onListChanged = () => {
      if (wasListed !== (this.listed !== undefined)) void this.reload();
      wasListed = this.listed !== undefined;
      listener();
    };
    return undoAll([
      super.subscribe(listener),
      this.#session.threads.subscribe(onListChanged),
      this.#session.onMessagesChanged((room = this.#room) => room === this.#room && this.reload()),
    ]);
  }

  async setFollowing(following: boolean) {
    const { http } = this.#session;
    await (following ? http.followThread(this.id) : http.leaveThread(this.id));
    await this.reload();
  }
}

interface ThreadFacts {
  root: Message | undefined;
  replies: number;
  following: boolean;
}

/** An unchanged first message stays the same object, so that its row is not rendered again. */
function readerOf({ http }: ChatSession, id: string) {
  let last: { json: string; message: Message | undefined } | undefined;
  return async (): Promise<ThreadFacts> => {
    const { root, replies, following } = await http.thread(id, { max_body: 0 });
    const json = JSON.stringify(root ?? null);
    if (last?.json !== json) last = { json, message: root ? fromStored(root) : undefined };
    return { root: last.message, replies, following };
  };
}
