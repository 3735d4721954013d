import { useEffect, useMemo, useState } from "preact/hooks";
import { useChat } from "../context.ts";
import type { Message } from "../model/messages.ts";

/**
 * Returns the current state of a message. It is read only while the element is on the screen.
 * @param known the message as the caller has just read it
 */
export function useCopy(id: string, element: { current: Element | null }, known?: Message) {
  const { copies } = useChat().session;
  const [, setState] = useState({});
  const [isOnScreen, setOnScreen] = useState(false);
  const copy = useMemo(() => copies.get(id, known), [copies, id, isOnScreen]);
  useEffect(() => {
    const observer = new IntersectionObserver((changes) => setOnScreen(changes[changes.length - 1].isIntersecting));
    if (element.current) observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  useEffect(() => (isOnScreen ? copy.subscribe(() => setState({})) : undefined), [copy, isOnScreen]);
  return copy;
}
