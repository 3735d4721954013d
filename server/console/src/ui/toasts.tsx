import { describe } from "@peerlink/ui/errors.ts";
import { useAction, useStore } from "@peerlink/ui/hooks.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import { Store } from "@peerlink/ui/store.ts";
import type { ComponentChildren } from "preact";

const SHOWN_MAX = 3;
const SHOWN_MS = 6_000;

const store = new Store();
let shown: { text: string; failed: boolean }[] = [];

export function toast(text: string, failed = false) {
  const added = { text, failed };
  shown = [...shown.filter((each) => each.text !== text), added].slice(-SHOWN_MAX);
  store.changed();
  setTimeout(() => {
    shown = shown.filter((each) => each !== added);
    store.changed();
  }, SHOWN_MS);
}

export function toastError(error: unknown) {
  toast(describe(error), true);
}

export function Toasts() {
  useStore(store);
  return (
    <div class="toasts" role="status">
      {shown.map(({ text, failed }) => (
        <p class="toast">
          <Icon name={failed ? "alert" : "check"} />
          <span>{text}</span>
        </p>
      ))}
    </div>
  );
}

/** A button that reports its action's result, which is a sentence, or its error in a toast. */
export function ActionButton({
  action,
  label,
  children,
}: {
  action: () => Promise<string>;
  label?: string;
  children: ComponentChildren;
}) {
  const { run, busy } = useAction(() => action().then(toast, toastError));
  return (
    <button class="button small changes" aria-label={label} aria-disabled={busy} onClick={run}>
      {children}
    </button>
  );
}
