import { Store } from "@peerlink/ui/store.ts";
import { formatRoute, parseRoute, type Route } from "./routes.ts";
import type { Tab } from "./tab.ts";

/**
 * A user's current route. While it is attached to a tab, it lives in the address, so that links and the Back button
 * work.
 */
export class Navigation extends Store {
  route: Route = {};
  /** Counts the navigations, so that a second click on the same link jumps again. */
  visits = 0;
  #attached: { tab: Tab; base: string; stop: () => void } | undefined;

  get hasAddresses() {
    return this.#attached !== undefined;
  }

  /** Takes the route from the tab's address, and follows it. `base` is the start of the fragment, such as `#`. */
  attach(tab: Tab, base: string) {
    this.detach();
    const follow = () => {
      const { hash } = tab.url;
      this.#show(parseRoute(hash.startsWith(`${base}/`) ? hash.slice(base.length) : ""));
    };
    this.#attached = { tab, base, stop: tab.onFragmentChange(follow) };
    follow();
  }

  detach() {
    this.#attached?.stop();
    this.#attached = undefined;
  }

  href(route: Route) {
    return `${this.#attached?.base ?? "#"}${formatRoute(route)}`;
  }

  /** Shows a route. `replace` adds no step to the browser's history. */
  go(route: Route, { replace = false } = {}) {
    const href = this.href(route);
    const tab = this.#attached?.tab;
    tab?.rewrite(href, replace || href === tab.url.hash ? "replace" : "push");
    this.#show(route);
  }

  #show(route: Route) {
    this.route = route;
    this.visits++;
    this.changed();
  }
}
