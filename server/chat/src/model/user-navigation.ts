import { Navigation } from "./navigation.ts";
import { resolved, type Route } from "./routes.ts";
import type { ChatSession } from "./session.ts";

/** Gives a direct conversation an address that means the same for both people. */
export class UserNavigation extends Navigation {
  readonly #session: ChatSession;
  #lastGo = 0;

  constructor(session: ChatSession) {
    super();
    this.#session = session;
  }

  /** Whether the browser, and not the app, made the last navigation, as Back does. */
  get hasReturned() {
    return this.visits !== this.#lastGo;
  }

  override href(route: Route) {
    const listed = this.#session.listed(route.room ?? "");
    return super.href(listed && !listed.group ? { ...route, room: listed.key } : route);
  }

  override go(route: Route, options?: { replace?: boolean }) {
    super.go(route, options);
    this.#lastGo = this.visits;
  }

  override changed() {
    this.route = resolved(this.route, this.#session.name);
    super.changed();
  }
}
