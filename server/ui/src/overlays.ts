import type { FunctionComponent } from "preact";
import { describe } from "./errors.ts";
import { Store } from "./store.ts";

export interface OpenDialog {
  component: unknown;
  props: object;
  key: number;
}

const TOASTS_MAX = 3;
const TOAST_MS = 6_000;

/**
 * The dialogs and the toasts. They belong to the app and not to a message, which can scroll out of the list while its
 * dialog is open.
 */
export class Overlays extends Store {
  dialogs: OpenDialog[] = [];
  toasts: { text: string }[] = [];

  /** Opens a dialog, which gets `onClose` besides these properties. */
  open<P extends object>(component: FunctionComponent<P>, props: Omit<P, "onClose">) {
    if (this.dialogs.some((dialog) => dialog.component === component)) return;
    this.dialogs = [...this.dialogs, { component, props, key: this.version }];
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
}
