import { detailsOf } from "@peerlink/ui/errors.ts";
import { isName } from "@peerlink/ui/format.ts";
import { Query } from "@peerlink/ui/query.ts";
import { undoAll } from "@peerlink/ui/store.ts";
import type { GroupSettings, Role } from "peerlink";
import { isAdmin, isMuted, otherPerson } from "./attention.ts";
import { membersOf } from "./members.ts";
import type { Readable } from "./reading.ts";
import type { ChatSession, SessionOptions } from "./session.ts";
import { explaining } from "./words.ts";

/** In a channel, only "all" pushes the messages that neither mention the user nor are in a followed thread. */
export type MuteLevel = "all" | "unmuted" | "mentions" | "muted";

/** With these errors, a name is not that of a group that the user can see. */
const NO_GROUP = ["NOT_FOUND", "INVALID", "FORBIDDEN", "CONFLICT"];

/** A channel, a group, a direct conversation or a queue: its facts, its members, and what the user can do with it. */
export class Room implements Readable {
  readonly name: string;
  readonly members;
  readonly #session: ChatSession;
  readonly #findQueue: SessionOptions["isQueue"];
  /** What the list of conversations does not tell. */
  readonly #facts = new Query(() => this.#readFacts());
  /** What that list said about the room when the facts were last read. */
  #readAsGroup: boolean | undefined;
  #listedRevision: string | undefined;

  constructor(session: ChatSession, name: string, isQueue: SessionOptions["isQueue"]) {
    this.name = name;
    this.members = membersOf(session, name);
    this.#session = session;
    this.#findQueue = isQueue;
  }

  /** Calls the listener whenever a fact may have changed. The facts are read only while the room has a listener. */
  subscribe(listener: () => void) {
    const session = this.#session;
    return undoAll(
      [this.#facts, session, session.conversations, session.people, session.notifications].map((store) =>
        store.subscribe(listener),
      ),
    );
  }

  get isObserved() {
    return this.#facts.isObserved || this.members.isObserved;
  }

  /** The room's entry in the list of conversations, which has only the rooms that the user takes part in. */
  get listed() {
    return this.#session.listed(this.name);
  }

  /** False until it is known which kind of room this is. */
  get isKnown() {
    return this.listed !== undefined || this.#facts.data !== undefined;
  }

  /** Whether this is a private group of which the user is not a member, or a conversation of two others. */
  get isClosed() {
    return !this.listed && Boolean(this.#facts.data?.isClosed);
  }

  get firstUnread() {
    return this.isQueue ? undefined : this.listed?.firstUnread;
  }

  get readUpTo() {
    const { listed } = this;
    if (!listed || this.isQueue) return undefined;
    return listed.firstUnread ? listed.firstUnread - 1 : (listed.lastMessage?.sequence ?? 0);
  }

  /** Why the facts could not be read. */
  get error() {
    return this.#facts.error;
  }

  /** The settings of a group, and the user's role in it. */
  get info() {
    return this.#facts.data?.info;
  }

  /** A queue's messages are jobs, without threads, reactions or read marks. */
  get isQueue() {
    return this.#facts.data?.isQueue ?? false;
  }

  get isGroup() {
    return this.listed?.group ?? (this.isQueue || this.info !== undefined);
  }

  get isChannel() {
    return this.listed?.channel ?? this.info?.channel ?? false;
  }

  get isPrivate() {
    return this.info?.private ?? this.listed?.private ?? false;
  }

  get isAdmin() {
    return isAdmin(this.info);
  }

  /** Whether this is a group that the user can see, but must join to read. */
  get isOutside() {
    return !this.listed && this.info?.role === null;
  }

  /** The other person, in a direct conversation. */
  get person() {
    const { listed } = this;
    if (listed) return otherPerson(listed);
    return this.isGroup ? undefined : this.name;
  }

  /** The name for people, with a hash sign for a channel. */
  get title() {
    const { person } = this;
    if (person) return this.#session.people.nameOf(person);
    return `${this.isChannel ? "#" : ""}${this.info?.title || this.listed?.displayName || this.name}`;
  }

  /** The id of the conversation. */
  get conversation() {
    return this.isGroup ? this.name : [this.#session.name, this.name].sort().join("~");
  }

  /** Why the user cannot write here. */
  get obstacle() {
    if (this.info?.role === "reader") return "read-only";
    if (this.info?.role === null) return "not-a-member";
    return this.#session.blocked.has(this.person ?? "") ? "blocked" : undefined;
  }

  get muteLevel(): MuteLevel {
    const { listed } = this;
    if (!listed || !isMuted(listed)) return this.#session.notifications.coversAll(this.name) ? "all" : "unmuted";
    return listed.mutedExcept ? "mentions" : "muted";
  }

  /** Reads the facts and the members again, as far as they are on the screen. */
  reload = () => {
    void this.#facts.reload();
    void this.members.reload();
  };

  /** Reads again what a missed signal may have changed. For a listed room, the list reports whether the facts did. */
  catchUp() {
    if (!this.listed || this.error || this.#differsFromList) void this.#facts.reload();
    void this.members.reload();
  }

  /** Reads the facts again if the room has entered or left the list of conversations, or if the list has newer ones. */
  listChanged() {
    const { listed } = this;
    const isRevised = listed?.groupRevision !== this.#listedRevision && this.#differsFromList;
    this.#listedRevision = listed?.groupRevision;
    if (listed?.group !== this.#readAsGroup || isRevised) void this.#facts.reload();
  }

  async join() {
    const explain = explaining({ NOT_PERMITTED: "You need an invitation to join. Ask an admin of the channel." });
    const joining = this.#http.joinGroup(this.name);
    await this.#change(joining.catch((error) => detailsOf(error).code === "ALREADY_A_MEMBER" || explain(error)));
  }

  /** Leaves the group, or declines the invitation to it. */
  async leave() {
    const wasMember = this.listed !== undefined || Boolean(this.info?.role);
    await this.#http.leaveGroup(this.name);
    const { navigation } = this.#session;
    if (wasMember && navigation.route.room === this.name) navigation.go({ view: "browse" });
    await this.#session.groupChanged(this.name);
  }

  /**
   * Changes the settings that differ from `before`, so that an unchanged one does not undo another admin's recent
   * change.
   */
  async update(wanted: GroupSettings, before: GroupSettings) {
    const changes = Object.entries(wanted).filter(([name, value]) => value !== before[name as keyof GroupSettings]);
    if (changes.length > 0) await this.#http.updateGroup(this.name, Object.fromEntries(changes));
    await this.#session.groupChanged(this.name);
  }

  delete() {
    return this.#change(this.#manage.delete());
  }

  async setMuteLevel(level: MuteLevel) {
    await this.#session.notifications.setCoversAll(this.name, level === "all");
    if (level === "all" || level === "unmuted") await this.#http.unmute(this.name);
    else await this.#http.mute(this.name, level === "mentions" ? { except: "mentions" } : {});
    await this.#session.conversations.refresh();
  }

  async markRead() {
    const last = this.listed?.lastMessage;
    if (last) await this.#session.client.markRead(last.id);
  }

  async invite(peer: string) {
    await this.#manage.invite(peer);
  }

  async liftBan(peer: string) {
    await this.#manage.unban(peer);
  }

  setRole(peer: string, role: Role) {
    return this.#change(this.#manage.setRole(peer, role));
  }

  remove(peer: string) {
    return this.#change(this.#manage.remove(peer));
  }

  ban(peer: string) {
    return this.#change(this.#manage.ban(peer));
  }

  get #differsFromList() {
    return this.listed?.groupRevision !== this.info?.revision;
  }

  get #http() {
    return this.#session.http;
  }

  get #manage() {
    return this.#http.manage(this.name);
  }

  async #change(request: Promise<unknown>) {
    await request;
    await this.#session.groupChanged(this.name);
  }

  async #readFacts() {
    const { listed } = this;
    this.#readAsGroup = listed?.group;
    this.#listedRevision = listed?.groupRevision;
    const [info, isQueue = false] = await Promise.all([
      listed?.group === false || !isName(this.name) ? undefined : this.#readGroup(),
      listed ? false : this.#findQueue?.(this.#http, this.name).catch(() => false),
    ]);
    const isClosed = info === "closed" || !isName(this.name);
    return { info: info === "closed" ? undefined : info, isQueue, isClosed: isClosed && !isQueue };
  }

  async #readGroup() {
    try {
      return await this.#http.group(this.name);
    } catch (error) {
      if (detailsOf(error).code === "NOT_A_MEMBER") return "closed";
      if (NO_GROUP.includes(detailsOf(error).category ?? "")) return undefined;
      throw error;
    }
  }
}
