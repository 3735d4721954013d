// The community that most tests start from. Each call creates its own members and channel.
import { channel, enter, go, PHONE, profile, program, urls, user } from "./support.js";

/** Members of all tests share one directory, so each surname gets a random ending. */
export function unique(name) {
  return name + Array.from({ length: 5 }, () => "abcdefghijklmnopqrstuvwxyz"[Math.floor(Math.random() * 26)]).join("");
}

async function member(t, fullName, device, url) {
  const name = unique(fullName);
  const id = await user(name);
  return {
    id,
    name,
    /** Signs the member in on a new device, and opens this path of the app. */
    async open(path, prepare) {
      const context = await profile(t, device);
      await prepare?.(context);
      const page = await enter(context, id, url);
      await go(page, path);
      return page;
    },
    connect: () => program(t, id),
  };
}

/** Ann uses a laptop. Ben uses a phone, on another router if there is one. Cat has no browser. */
export async function garden(t) {
  const [ann, ben, cat] = await Promise.all([
    member(t, "Ann Lee", { permissions: ["clipboard-read", "clipboard-write"] }, urls[0]),
    member(t, "Ben Okri", PHONE, urls[1] ?? urls[0]),
    member(t, "Cat Ñandú"),
  ]);
  const general = await channel("general", [ann.id, ben.id, cat.id], { topic: "Everything about our garden" });
  return { general, ann, ben, cat };
}
