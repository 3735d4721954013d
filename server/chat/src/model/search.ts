import { Store } from "@peerlink/ui/store.ts";
import { fromStored, type Message } from "./messages.ts";
import type { ChatSession } from "./session.ts";

const HITS_PER_STEP = 20;

/** One search for messages. It starts at once, and continues in steps towards older messages. */
export class MessageSearch extends Store {
  hits: Message[] = [];
  searching = false;
  /** Whether the routers have left out some of the user's conversations. */
  omitted = false;
  error: unknown;
  #cursor: string | null | undefined;
  readonly #session: ChatSession;
  readonly #query: string;
  readonly #conversations: string[] | undefined;
  readonly #closing = new AbortController();

  /** @param within the only room to search */
  constructor(session: ChatSession, query: string, within?: string) {
    super();
    this.#session = session;
    this.#query = query;
    this.#conversations = within ? [within] : undefined;
    void this.more();
  }

  get hasMore() {
    return Boolean(this.#cursor);
  }

  /** Searches for the next hits, or repeats the step that failed. */
  more = async () => {
    if (this.searching) return;
    const wanted = this.hits.length + HITS_PER_STEP;
    this.searching = true;
    this.error = undefined;
    try {
      // A page can be empty although the history has more to search.
      do {
        this.changed();
        await this.#readPage();
      } while (this.hasMore && this.hits.length < wanted);
    } catch (error) {
      this.error = error;
    }
    this.searching = false;
    this.changed();
  };

  close() {
    this.#closing.abort();
  }

  async #readPage() {
    const { http, blocked } = this.#session;
    const page = await http.searchMessages(this.#query, {
      conversations: this.#conversations,
      cursor: this.#cursor,
      limit: HITS_PER_STEP,
      signal: this.#closing.signal,
    });
    this.hits = [...this.hits, ...page.messages.map(fromStored).filter(({ sender }) => !blocked.has(sender))];
    this.#cursor = page.cursor;
    this.omitted = page.conversations_omitted ?? false;
  }
}
