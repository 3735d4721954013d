import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";

/** Renders the component again whenever the store changes. */
export function useStore<S extends { subscribe: (listener: () => void) => () => void } | undefined>(store: S) {
  const [, setState] = useState({});
  useLayoutEffect(() => store?.subscribe(() => setState({})), [store]);
  return store;
}

/**
 * Loads data when `inputs` change, and with an interval also repeatedly while the tab is visible. A failure keeps the
 * last data.
 */
export function usePoll<T>(
  load: () => Promise<T>,
  inputs: unknown[],
  intervalMs?: number,
): { data?: T; error?: unknown; reload: () => void } {
  const [result, setResult] = useState<{ data?: T; error?: unknown }>({});
  const [reloads, setReloads] = useState(0);
  useEffect(() => {
    let current = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const poll = async () => {
      try {
        const data = await load();
        if (current) setResult({ data });
      } catch (error) {
        if (current) setResult((last) => ({ data: last.data, error }));
      }
      schedule();
    };
    const schedule = () => {
      if (current && intervalMs) timer = setTimeout(() => (document.hidden ? schedule() : poll()), intervalMs);
    };
    void poll();
    return () => {
      current = false;
      clearTimeout(timer);
    };
  }, [...inputs, reloads]);
  return { ...result, reload: () => setReloads((count) => count + 1) };
}

/** Wraps an asynchronous action of the user. A call is ignored while the previous one runs. */
export function useAction<A extends unknown[]>(action: (...args: A) => unknown) {
  const [state, setState] = useState<{ busy: boolean; error?: unknown }>({ busy: false });
  const running = useRef(false);
  const run = async (...args: A) => {
    if (running.current) return;
    running.current = true;
    setState({ busy: true });
    try {
      await action(...args);
      setState({ busy: false });
    } catch (error) {
      setState({ busy: false, error });
    }
    running.current = false;
  };
  return { ...state, run };
}

/** Returns the value once it has stopped changing. */
export function useSettled<T>(value: T, delayMs = 150) {
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), delayMs);
    return () => clearTimeout(timer);
  }, [value]);
  return settled;
}

/** The cursors of a paged list: `after` selects the current page. */
export function usePages() {
  const [cursors, setCursors] = useState<string[]>([]);
  return {
    after: cursors.at(-1),
    next: (cursor: string) => setCursors([...cursors, cursor]),
    previous: () => setCursors(cursors.slice(0, -1)),
    reset: () => setCursors([]),
  };
}

/** Returns true once the element has come near the screen. */
export function useSeen(element: { current: Element | null }) {
  const [seen, setSeen] = useState(false);
  useEffect(() => {
    if (seen || !element.current) return undefined;
    const observer = new IntersectionObserver(
      (changes) => changes.some((change) => change.isIntersecting) && setSeen(true),
    );
    observer.observe(element.current);
    return () => observer.disconnect();
  }, [seen]);
  return seen;
}

/** Creates an object for as long as the inputs stay the same, and then closes it. */
export function useOwned<T extends { close: () => void } | undefined>(create: () => T, inputs: unknown[]) {
  const owned = useMemo(create, inputs);
  useLayoutEffect(() => () => owned?.close(), [owned]);
  return owned;
}
