import { describe } from "@peerlink/ui/errors.ts";
import { useStore } from "@peerlink/ui/hooks.ts";
import { Store } from "@peerlink/ui/store.ts";
import { type ComponentChildren, type FunctionComponent, h } from "preact";
import { useChat } from "../context.ts";

export interface OpenDialog {
  component: unknown;
  render: (onClose: () => void) => ComponentChildren;
  key: number;
}

const TOASTS_MAX = 3;
const TOAST_MS = 6_000;

/** The dialogs and the toasts. They belong to the app and not to a message, which can scroll out of the list while its dialog is open. */
export class Overlays extends Store {
  dialogs: OpenDialog[] = [];
  toasts: { text: string }[] = [];

  /** Opens a dialog, which gets `onClose` besides these properties. */
  open<P extends object>(component: FunctionComponent<P>, props: Omit<P, "onClose">) {
    if (this.dialogs.some((dialog) => dialog.component === component)) return;
    const key = this.version;
    const render = (onClose: () => void) => h(component, { ...props, key, onClose } as unknown as P);
    this.dialogs = [...this.dialogs, { component, render, key }];
    this.changed();
  }

  /** @param dialog by default all */
  close(dialog?: OpenDialog) {
    this.dialogs = this.dialogs.filter((each) => dialog && each !== dialog);
    this.changed();
  }

  toast = (text: string) => {
    const added = { text };
    this.toasts = [...this.toasts.filter((each) => each.text !== text), added].slice(-TOASTS_MAX);
    this.changed();
    setTimeout(() => {
      this.toasts = this.toasts.filter((each) => each !== added);
      this.changed();
    }, TOAST_MS);
  };

  fail = (error: unknown) => this.toast(describe(error));

  /** @param done says what was copied */
  async copy(text: string, done: string) {
    try {
      await navigator.clipboard.writeText(text);
      this.toast(done);
    } catch {
      this.toast("Your browser does not allow copying here. Select the text, and copy it yourself.");
    }
  }
}

export function OverlayLayer() {
  const overlays = useStore(useChat().overlays);
  return (
    <>
      {overlays.dialogs.map((dialog) => dialog.render(() => overlays.close(dialog)))}
      <div class="toasts" role="status">
        {overlays.toasts.map(({ text }) => (
          <p class="toast" key={text}>
            {text}
          </p>
        ))}
      </div>
    </>
  );
}
