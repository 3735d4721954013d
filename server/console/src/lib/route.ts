import { useEffect, useState } from "preact/hooks";

/** The segments of the address's fragment, such as `["chat", "bob"]` for `#/chat/bob`. */
export function useRoute() {
  const [, setState] = useState({});
  useEffect(() => {
    // The chat changes the address without an event, so an earlier fragment cannot tell whether the route has changed.
    const follow = () => setState({});
    addEventListener("hashchange", follow);
    follow();
    return () => removeEventListener("hashchange", follow);
  }, []);
  return location.hash.replace(/%7E/gi, "~").split("/").slice(1);
}

/** @param path such as `chat/bob` */
export function go(path: string) {
  location.hash = `#/${path}`;
}
