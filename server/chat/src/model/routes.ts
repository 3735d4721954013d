import { Store } from "@peerlink/ui/store.ts";

/** What the app shows. A route has a `room` or a `view`; with neither, it shows the list of conversations. */
export interface Route {
  /** A group, or the other person of a direct conversation. */
  room?: string;
  /** The root of the thread that is open beside the room. */
  thread?: number;
  /** The message to show. */
  at?: number;
  view?: "threads" | "mentions" | "search" | "browse";
  /** Of a search. */
  query?: string;
  /** The only room of a search. */
  within?: string;
}

const VIEWS = ["threads", "mentions", "search", "browse"] as const;

export const isName = (text: string) => /^[a-z0-9][a-z0-9._-]{0,63}$/.test(text);
const sequenceOf = (text: string | null | undefined) => (/^[1-9]\d{0,14}$/.test(text ?? "") ? Number(text) : undefined);

/** @param path such as `/general/12?at=15` or `/~search?q=lunch`. No name has a tilde. */
export function parseRoute(path: string): Route {
  const [segments, query = ""] = path.split(/\?(.*)/s);
  const [, first = "", second] = segments.replace(/%7E/gi, "~").toLowerCase().split("/");
  const parameters = new URLSearchParams(query);
  const view = VIEWS.find((name) => first === `~${name}`);
  const within = parameters.get("in") ?? "";
  if (view) return { view, query: parameters.get("q") ?? undefined, within: isName(within) ? within : undefined };
  return isName(first) ? { room: first, thread: sequenceOf(second), at: sequenceOf(parameters.get("at")) } : {};
}

export function formatRoute({ room, thread, at, view, query, within }: Route) {
  const parameters = new URLSearchParams(
    Object.entries({ at, q: query, in: within }).flatMap(([name, value]) => (value ? [[name, String(value)]] : [])),
  );
  const path = view ? `/~${view}` : `/${room ?? ""}${thread ? `/${thread}` : ""}`;
  return String(parameters) ? `${path}?${parameters}` : path;
}

/** The current route. With a `base`, it lives in the page's address, so that links and the Back button work. */
export class Navigation extends Store {
  route: Route = {};
  /** Counts the navigations, so that a second click on the same link jumps again. */
  visits = 0;
  #base;
  #follow = () =>
    this.#show(parseRoute(location.hash.startsWith(`${this.#base}/`) ? location.hash.slice(this.#base?.length) : ""));

  /** @param base the start of the fragment, such as `#`. Without it, the page's address never changes. */
  constructor(base?: string) {
    super();
    this.#base = base;
    if (base === undefined) return;
    addEventListener("hashchange", this.#follow);
    this.#follow();
  }

  get hasAddresses() {
    return this.#base !== undefined;
  }

  href(route: Route) {
    return `${this.#base ?? "#"}${formatRoute(route)}`;
  }

  /** `replace` adds no step to the browser's history. */
  go(route: Route, { replace = false }: { replace?: boolean } = {}) {
    if (this.hasAddresses)
      history[replace || this.href(route) === location.hash ? "replaceState" : "pushState"](null, "", this.href(route));
    this.#show(route);
  }

  close() {
    removeEventListener("hashchange", this.#follow);
  }

  #show(route: Route) {
    this.route = route;
    this.visits++;
    this.changed();
  }
}
