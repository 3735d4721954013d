import { findMentions, type Named } from "../model/mentions.ts";
import { Link } from "../ui/link.tsx";
import type { Decorate } from "./plain.tsx";

/** Returns a function that links "#Title" to its channel, and leaves the rest of the prose to `decorate`. */
export function linkingChannels(channels: Named[], decorate: Decorate): Decorate {
  return (prose) => {
    const found = findMentions(prose, channels, "#");
    const links = found.map(({ start, end, peer: room }, index) => [
      decorate(prose.slice(found[index - 1]?.end ?? 0, start)),
      <Link to={{ room }}>
        <bdi>{decorate(prose.slice(start, end))}</bdi>
      </Link>,
    ]);
    return [links, decorate(prose.slice(found.at(-1)?.end ?? 0))];
  };
}
