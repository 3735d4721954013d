import { useEffect, useState } from "htm/preact";

/** The segments of the address's fragment, such as `["chat", "bob"]` for `#/chat/bob`. */
export function useRoute() {
  const [, setHash] = useState(location.hash);
  useEffect(() => {
    const follow = () => setHash(location.hash);
    addEventListener("hashchange", follow);
    follow();
    return () => removeEventListener("hashchange", follow);
  }, []);
  return location.hash.replace(/%7E/gi, "~").split("/").slice(1);
}

/** @param {string} path such as `chat/bob` */
export function go(path) {
  location.hash = `#/${path}`;
}

/** Whether the text is a valid name of a peer, a group or a queue, in lower case. */
export const isName = (/** @type {string} */ text) => /^[a-z0-9][a-z0-9._-]{0,63}$/.test(text);
