// Finds out whom a text means by the names that were typed or pasted, and not chosen from the list.
import { folded } from "@peerlink/ui/format.ts";
import type { Draft } from "./drafts.ts";
import { parseMarkdown, proseOf } from "./markup.ts";
import { comparable, findMentions, mentionsIn, type Named, signsIn } from "./mentions.ts";
import type { People } from "./people.ts";

export const MENTIONS_MAX = 50;
const FOUND_MAX = 100;
/** Other chats notify a whole room of these. */
const EVERYONE = /^(all|channel|everyone|here)$/i;

/** The people that a search for the start of a name has found. */
interface Found {
  members: Named[];
  others: Named[];
}

/** The addressees of one text in a group. */
export class Addressees {
  readonly #people: People;
  readonly #group: string;
  readonly #draft: Draft;
  /** By the first word after an at sign. */
  readonly #found = new Map<string, Found>();

  constructor(people: People, group: string, draft: Draft) {
    this.#people = people;
    this.#group = group;
    this.#draft = draft;
  }

  /** Starts a search for each name that was not chosen from the list. */
  lookUp() {
    const words = new Map(this.#unmatched(this.#draft.picked).map((each) => [each.join(" "), each]));
    return [...words.values()].slice(0, MENTIONS_MAX + 1).map(async ([first, second]) => {
      const [members, others] = await Promise.all([
        this.#search(first, second, this.#group),
        this.#search(first, second),
      ]);
      const before = this.#found.get(first);
      this.#found.set(first, {
        members: [...members, ...(before?.members ?? [])],
        others: [...others, ...(before?.others ?? [])],
      });
    });
  }

  /** The people whom the text mentions, as far as they are known by now. */
  get mentioned() {
    return mentionsIn(this.#draft.text, this.#draft.picked, this.#known()).filter(Boolean);
  }

  /** The words that look like a mention but are none: part of a name, a name of several people, or one not looked up. */
  get unclear() {
    const words = this.#unmatched([...this.#draft.picked, ...this.#known()]).map(([first]) => first);
    const mayBeSomeone = (word: string) => {
      const found = this.#found.get(word);
      return (
        EVERYONE.test(word) ||
        !found ||
        [...found.members, ...found.others].some(([name]) => wordsOf(name).includes(folded(word)))
      );
    };
    return [...new Set(words)].filter(mayBeSomeone);
  }

  /** A member takes precedence over a namesake elsewhere. A name that several have belongs to nobody. */
  #known() {
    const found = [...this.#found.values()];
    const lists = [found.flatMap(({ members }) => members), found.flatMap(({ others }) => others)];
    const unique = lists.flatMap((list) =>
      [...Map.groupBy(list, ([name]) => comparable(name))].map(([name, bearers]): Named => [
        name,
        bearers.every(([, peer]) => peer === bearers[0][1]) ? bearers[0][1] : "",
      ]),
    );
    return [...unique, ...this.#people.unique()];
  }

  /** Returns the first two words after each at sign that starts none of these names. */
  #unmatched(candidates: Named[]) {
    return proseOf(parseMarkdown(this.#draft.text)).flatMap((prose) => {
      const matched = findMentions(prose, candidates).filter(({ peer }) => peer);
      const signs = signsIn(prose).filter((sign) => !matched.some(({ start, end }) => sign >= start && sign < end));
      return signs.flatMap((sign) => {
        const found = /^@([\p{L}\p{M}\p{N}]+|\p{Extended_Pictographic})(?:[ \u00a0](\p{L}+))?/u.exec(
          prose.slice(sign, sign + 80),
        );
        return found ? [[found[1], found[2] ?? ""]] : [];
      });
    });
  }

  async #search(first: string, second: string, group?: string) {
    const search = (prefix: string) => this.#people.search(prefix, { group, limit: FOUND_MAX });
    const found = await search(first);
    if (found.length >= FOUND_MAX && second) found.push(...(await search(`${first} ${second}`)));
    return found
      .filter(({ display_name }) => display_name)
      .map(({ display_name, peer }): Named => [display_name, peer]);
  }
}

const wordsOf = (name: string) => folded(name).split(/[^\p{L}\p{M}\p{N}]+/u);
