import { Store } from "@peerlink/ui/store.ts";
import { formatRoute, parseRoute, resolved, type Route } from "./routes.ts";
import type { Tab } from "./tab.ts";

/** What the addresses of a user's direct conversations depend on. */
interface Owner {
  readonly name: string;
  listed(room: string): { key: string } | undefined;
}

/**
 * A user's current route. While it is attached to a tab, it lives in the address, so that links and the Back button
 * work.
 */
export class Navigation extends Store {
  route: Route = {};
  /** Counts the navigations, so that a second click on the same link jumps again. */
  visits = 0;
  /** Whether Back or Forward made the last navigation. */
  hasReturned = false;
  readonly #owner: Owner;
  #attached: { tab: Tab; base: string; stop: () => void } | undefined;

  constructor(owner: Owner) {
    super();
    this.#owner = owner;
  }

  get hasAddresses() {
    return this.#attached !== undefined;
  }

  /** Takes the route from the tab's address, and follows it. `base` is the start of the fragment, such as `#`. */
  attach(tab: Tab, base: string) {
    this.detach();
    const follow = (hasReturned = false) => this.#show(this.#addressed(), hasReturned);
    this.#attached = { tab, base, stop: tab.onFragmentChange(follow) };
    follow();
  }

  detach() {
    this.#attached?.stop();
    this.#attached = undefined;
  }

  /** An address has the id of a direct conversation, so that it means the same for both people. */
  href(route: Route) {
    const room = route.room && (this.#owner.listed(route.room)?.key ?? route.room);
    return `${this.#attached?.base ?? "#"}${formatRoute({ ...route, room })}`;
  }

  /** Returns the route that an address names, if it is one of this page's. */
  routeAt(address: string) {
    if (!this.#attached) return undefined;
    const { tab, base } = this.#attached;
    const start = `${tab.url.origin}${tab.url.pathname}${base}`;
    return address.startsWith(`${start}/`) ? parseRoute(address.slice(start.length)) : undefined;
  }

  /** Shows a route. `replace` adds no step to the browser's history. */
  go(route: Route, { replace = false } = {}) {
    const href = this.href(route);
    const tab = this.#attached?.tab;
    tab?.rewrite(href, replace || href === tab.url.hash ? "replace" : "push");
    this.#show(route, false);
  }

  /** Shows a route in place of the empty one. A browser reports a new address later, so this reads the address itself. */
  start(route: Route) {
    const { room, view } = this.#addressed();
    if (!room && !view) this.go(route, { replace: true });
  }

  #addressed(): Route {
    if (!this.#attached) return {};
    const { tab, base } = this.#attached;
    return parseRoute(tab.url.hash.startsWith(`${base}/`) ? tab.url.hash.slice(base.length) : "");
  }

  #show(route: Route, hasReturned: boolean) {
    this.route = resolved(route, this.#owner.name);
    this.hasReturned = hasReturned;
    this.visits++;
    this.changed();
  }
}
