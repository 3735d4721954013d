import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { useAction } from "./hooks.ts";
import { Icon, IconButton } from "./icon.tsx";
import { ErrorNote } from "./states.tsx";

export interface MenuItem {
  icon: string;
  label: string;
  run: () => unknown;
  danger?: boolean;
  checked?: boolean;
}

const MARGIN_PX = 8;

/**
 * A modal element that is open while it is rendered. Escape and a click beside it close it.
 * `anchor` places it beside a button.
 */
export function Modal({
  label,
  kind,
  anchor,
  onClose,
  children,
}: {
  label: string;
  kind: string;
  anchor?: DOMRect;
  onClose: () => void;
  children: ComponentChildren;
}) {
  const element = useRef<HTMLDialogElement>(null);
  const pressedOutside = useRef(false);
  useLayoutEffect(() => {
    const dialog = element.current as HTMLDialogElement;
    dialog.showModal();
    if (anchor) place(dialog, anchor);
    // Closing returns the focus to the element that opened the dialog.
    return () => dialog.close();
  }, []);
  return (
    <dialog
      ref={element}
      class={kind}
      aria-label={label}
      onClose={onClose}
      onPointerDown={(event: Event) => (pressedOutside.current = event.target === element.current)}
      onClick={(event: Event) => pressedOutside.current && event.target === element.current && onClose()}
    >
      <div class="sheet">{children}</div>
    </dialog>
  );
}

function place(dialog: HTMLElement, anchor: DOMRect) {
  const { width, height } = dialog.getBoundingClientRect();
  const below = anchor.bottom + 4;
  const top = below + height + MARGIN_PX <= innerHeight ? below : Math.max(MARGIN_PX, anchor.top - height - 4);
  dialog.style.setProperty("--top", `${top}px`);
  dialog.style.setProperty(
    "--left",
    `${Math.max(MARGIN_PX, Math.min(anchor.right, innerWidth - MARGIN_PX) - width)}px`,
  );
}

export const anchorOf = (event: Event) => (event.currentTarget as Element).getBoundingClientRect();

export function Dialog({
  title,
  kind = "",
  onClose,
  children,
}: {
  title: string;
  kind?: string;
  onClose: () => void;
  children: ComponentChildren;
}) {
  return (
    <Modal label={title} kind={`panel ${kind}`} onClose={onClose}>
      <div class="dialog-title">
        <h2>
          <bdi>{title}</bdi>
        </h2>
        <IconButton icon="close" label="Close" onClick={onClose} />
      </div>
      <div class="stack">{children}</div>
    </Modal>
  );
}

/** Asks before an action that cannot be undone. */
export function ConfirmDialog({
  title,
  warning,
  verb,
  action,
  onClose,
}: {
  title: string;
  warning: string;
  verb: string;
  action: () => unknown;
  onClose: () => void;
}) {
  const confirm = useAction(async () => {
    await action();
    onClose();
  });
  return (
    <Dialog title={title} onClose={onClose}>
      <p>{warning}</p>
      <ErrorNote error={confirm.error} />
      <div class="row end">
        <button type="button" class="button" autofocus onClick={onClose}>
          Cancel
        </button>
        <button type="button" class="button danger" disabled={confirm.busy} onClick={confirm.run}>
          {verb}
        </button>
      </div>
    </Dialog>
  );
}

export function Menu({
  label,
  anchor,
  items,
  onClose,
}: {
  label: string;
  anchor: DOMRect;
  items: (MenuItem | false | undefined)[];
  onClose: () => void;
}) {
  const choose = (item: MenuItem) => {
    onClose();
    // The menu must have returned the focus before the action takes it.
    setTimeout(() => setTimeout(item.run));
  };
  return (
    <Modal label={label} kind="popover" anchor={anchor} onClose={onClose}>
      <div class="menu" onKeyDown={moveFocus(1)}>
        {items.map(
          (item) =>
            item && (
              <button
                type="button"
                class={item.danger ? "bad" : undefined}
                aria-pressed={item.checked}
                onClick={() => choose(item)}
              >
                <Icon name={item.icon} />
                <span>{item.label}</span>
                {item.checked && <Icon name="check" />}
              </button>
            ),
        )}
      </div>
    </Modal>
  );
}

/** Returns a key handler that moves the focus among the buttons of a list or a grid. */
export function moveFocus(columns: number) {
  return (event: KeyboardEvent) => {
    const step = ({ ArrowDown: columns, ArrowUp: -columns, ArrowRight: 1, ArrowLeft: -1 } as Record<string, number>)[
      event.key
    ];
    if (!step) return;
    event.preventDefault();
    const buttons = [...(event.currentTarget as Element).querySelectorAll("button")];
    buttons.at((buttons.indexOf(event.target as HTMLButtonElement) + step) % buttons.length)?.focus();
  };
}
