import { folded } from "@peerlink/ui/format.ts";
import type { GroupInfo } from "peerlink";
import type { ChatSession } from "./session.ts";
import { explaining } from "./words.ts";

export const CHANNELS_MAX = 2_000;
const PAGES_MAX = 50;

/** Reads the channels that anyone can join, the largest first. */
export async function publicChannels({ http }: ChatSession) {
  const channels: GroupInfo[] = [];
  let after: string | undefined;
  for (let pages = 0; pages < PAGES_MAX && channels.length < CHANNELS_MAX; pages++) {
    const page = await http.publicGroups({ after, limit: 500, order: "members" });
    channels.push(...page.groups);
    if (!page.cursor) break;
    after = page.cursor;
  }
  return channels.sort((one, other) => other.members - one.members);
}

/** Creates a channel, and returns its name. */
export async function createChannel(
  session: ChatSession,
  settings: { title: string; topic: string; private: boolean },
) {
  const title = settings.title.replace(/^#\s*/, "");
  const name = nameFor(title);
  await session.http
    .createGroup(name, { ...settings, channel: true, title })
    .catch(explaining({ NOT_PERMITTED: "You cannot create channels here. Ask the person who runs this chat." }));
  await session.groupChanged(name);
  return name;
}

/** Returns the name in a channel's address. A title without Latin letters gets a random one. */
function nameFor(title: string) {
  const slug = folded(title)
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-|-$/g, "")
    .slice(0, 50);
  const losesLetters = /[^\p{ASCII}]/u.test(folded(title).replace(/[^\p{L}\p{N}]/gu, ""));
  return slug && !losesLetters
    ? slug
    : `${slug || "channel"}-${crypto.getRandomValues(new Uint32Array(1))[0].toString(36)}`;
}
