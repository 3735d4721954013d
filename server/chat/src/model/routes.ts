import { isName } from "@peerlink/ui/format.ts";
import { roomOf } from "./messages.ts";

/** What the app shows. A route has a `room` or a `view`; with neither, it shows the list of conversations. */
export interface Route {
  /** A group, or the other person of a direct conversation. For a conversation of two others, it is the id. */
  room?: string;
  /** The root of the thread that is open beside the room. */
  thread?: number;
  /** The message to show. */
  at?: number;
  view?: "threads" | "mentions" | "search" | "browse";
  /** The text of a search. */
  query?: string;
  /** The only room of a search. */
  within?: string;
}

const VIEWS = ["threads", "mentions", "search", "browse"] as const;

const sequenceOf = (text: string | null | undefined) => (/^[1-9]\d{0,14}$/.test(text ?? "") ? Number(text) : undefined);

/** Replaces the id of the user's own direct conversation by the other person. */
export function resolved(route: Route, self: string): Route {
  return route.room?.split("~").includes(self) ? { ...route, room: roomOf(route.room, self) } : route;
}

const isRoom = (segment: string) => segment.split("~").length <= 2 && segment.split("~").every(isName);

/** @param path such as `/general/12?at=15`, `/ann~ben` or `/~search?q=lunch`. No name has a tilde. */
export function parseRoute(path: string): Route {
  const [segments, query = ""] = path.split(/\?(.*)/s);
  const [, first = "", second] = segments.replace(/%7E/gi, "~").toLowerCase().split("/");
  const parameters = new URLSearchParams(query);
  const view = VIEWS.find((name) => first === `~${name}`);
  const within = parameters.get("in") ?? "";
  if (view) return { view, query: parameters.get("q") ?? undefined, within: isName(within) ? within : undefined };
  return isRoom(first) ? { room: first, thread: sequenceOf(second), at: sequenceOf(parameters.get("at")) } : {};
}

export function formatRoute({ room, thread, at, view, query, within }: Route) {
  const parameters = new URLSearchParams(
    Object.entries({ at, q: query, in: within }).flatMap(([name, value]) => (value ? [[name, String(value)]] : [])),
  );
  const path = view ? `/~${view}` : `/${room ?? ""}${thread ? `/${thread}` : ""}`;
  return String(parameters) ? `${path}?${parameters}` : path;
}

/** An element for one room shows only that room, its threads and its search. */
export const confined = (route: Route, room: string | undefined): Route =>
  !room || route.room === room || route.view === "search" ? route : { room };
