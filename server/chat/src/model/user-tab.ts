// A page cannot delete the entries of its tab's history. Each entry therefore names its user, and shows its address to
// nobody else. An entry without a user is a link that someone has just opened.
import type { Tab } from "./tab.ts";

/** Removes the route from the address if it is that of another user. */
export function dropForeignRoute(tab: Tab, user: string | undefined) {
  if (tab.owner !== undefined && tab.owner !== user) tab.rewrite(tab.url.pathname, "replace");
}

/** Returns a view of the tab that marks each entry that it visits as this user's. */
export function tabOf(tab: Tab, user: string): Tab {
  const claim = () => {
    dropForeignRoute(tab, user);
    tab.rewrite(tab.url.href, "replace", user);
  };
  return {
    get url() {
      return tab.url;
    },
    owner: user,
    rewrite: (url, entry) => tab.rewrite(url, entry, user),
    visit: (url, entry) => tab.visit(url, entry),
    onFragmentChange(listener) {
      claim();
      return tab.onFragmentChange((hasReturned) => {
        claim();
        listener(hasReturned);
      });
    },
    onStorageChange: (listener) => tab.onStorageChange(listener),
  };
}
