// Searches one room by reading its history. For more than that, keep an index: see "Following the rooms" in docs/moving-in.md.
import type { HttpApi } from "peerlink";

const PAGES_MAX = 50;
const HITS_MAX = 20;

export interface Hit {
  id: string;
  thread?: number;
  text: string;
}

/** Returns the newest hits. `reader` has the user's JWT, so it finds only what the user can read. */
export async function search(reader: HttpApi, room: string, phrase: string) {
  const hits: Hit[] = [];
  let before: number | undefined;
  for (let page = 0; page < PAGES_MAX && hits.length < HITS_MAX; page++) {
    const query = { before, limit: 1_000 };
    const { messages, more } = await reader.history(room, query);
    for (const { id, thread, text = "" } of messages.reverse()) {
      if (text.toLowerCase().includes(phrase.toLowerCase()))
        hits.push({ id, thread, text: text.slice(0, 200) });
      before = Number(id.split("/")[1]);
    }
    if (!more) break;
  }
  return hits.slice(0, HITS_MAX);
}
