import { Query } from "@peerlink/ui/query.ts";
import { undoAll } from "@peerlink/ui/store.ts";
import type { HttpApi } from "peerlink";
import type { Readable } from "./reading.ts";
import type { Room } from "./room.ts";
import type { ChatSession } from "./session.ts";

/** A thread's counts, and whether the user follows it. Its root is a copy, and its replies are in a timeline. */
export class Thread extends Query<Awaited<ReturnType<HttpApi["thread"]>>> implements Readable {
  readonly id: string;
  readonly conversation: string;
  readonly #session: ChatSession;
  readonly #room: string;

  constructor(session: ChatSession, room: Room, root: number) {
    const id = `${room.conversation}/${root}`;
    super(() => session.http.thread(id, { max_body: 0 }));
    this.id = id;
    this.conversation = room.conversation;
    this.#session = session;
    this.#room = room.name;
  }

  /** The thread's entry in the list of followed threads. */
  get listed() {
    return this.#session.threads.items.find(({ key }) => key === this.id);
  }

  get firstUnread() {
    const { listed } = this;
    return listed ? listed.firstUnread : (this.data?.first_unread ?? undefined);
  }

  get readUpTo() {
    const { listed, data, firstUnread } = this;
    if (firstUnread) return firstUnread - 1;
    if (listed) return listed.lastReply?.sequence ?? 0;
    return data && Number(data.last_reply?.id.split("/")[1] ?? 0);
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
      this.#session.onMessagesChanged((room = this.#room, ids = [this.id]) => {
        if (room === this.#room && ids.includes(this.id)) void this.reload();
      }),
    ]);
  }

  async setFollowing(following: boolean) {
    const { http } = this.#session;
    await (following ? http.followThread(this.id) : http.leaveThread(this.id));
    await this.reload();
  }
}
