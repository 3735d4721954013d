import type { Tab } from "../model/tab.ts";

function listen<K extends keyof WindowEventMap>(type: K, listener: (event: WindowEventMap[K]) => void) {
  addEventListener(type, listener);
  return () => removeEventListener(type, listener);
}

export const browserTab: Tab = {
  get url() {
    return new URL(location.href);
  },
  rewrite: (url, entry) => (entry === "push" ? history.pushState(null, "", url) : history.replaceState(null, "", url)),
  visit: (url, entry) => (entry === "push" ? location.assign(url) : location.replace(url)),
  onFragmentChange: (listener) => listen("hashchange", listener),
  onStorageChange: (listener) => listen("storage", ({ key }) => listener(key)),
};
