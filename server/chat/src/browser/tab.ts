import { undoAll } from "@peerlink/ui/store.ts";
import type { Tab } from "../model/tab.ts";

function listen<K extends keyof WindowEventMap>(type: K, listener: (event: WindowEventMap[K]) => void) {
  addEventListener(type, listener);
  return () => removeEventListener(type, listener);
}

export const browserTab: Tab = {
  get url() {
    return new URL(location.href);
  },
  get owner() {
    return history.state?.owner;
  },
  rewrite: (url, entry, owner) => history[entry === "push" ? "pushState" : "replaceState"]({ owner }, "", url),
  visit: (url, entry) => (entry === "push" ? location.assign(url) : location.replace(url)),
  onFragmentChange: (listener) => listen("hashchange", () => listener(history.state !== null)),
  onStorageChange: (listener) =>
    undoAll([
      listen("storage", ({ key }) => listener(key)),
      // A page that Back has taken from the browser's cache has missed the changes.
      listen("pageshow", ({ persisted }) => persisted && listener(null)),
    ]),
};
