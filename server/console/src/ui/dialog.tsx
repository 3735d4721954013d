import { useAction } from "@peerlink/ui/hooks.ts";
import { IconButton } from "@peerlink/ui/icon.tsx";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";

/** A modal dialog that is open while it is rendered. */
export function Dialog({
  title,
  onClose,
  children,
}: {
  title: string;
  onClose: () => void;
  children: ComponentChildren;
}) {
  const element = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const dialog = element.current;
    dialog?.showModal();
    // Closing returns the focus to the element that opened the dialog.
    return () => dialog?.close();
  }, []);
  return (
    <dialog ref={element} aria-label={title} onClose={onClose}>
      <header>
        <h2>{title}</h2>
        <IconButton icon="close" label="Close" onClick={onClose} />
      </header>
      <div class="stack">{children}</div>
    </dialog>
  );
}

interface Confirmation {
  title: string;
  warning: string;
  action: () => unknown;
  dismiss?: string;
  children: ComponentChildren;
}

/** Asks before an action that cannot be undone. The children label the button that runs it. */
export function ConfirmDialog({
  title,
  warning,
  action,
  dismiss = "Cancel",
  onClose,
  children,
}: Confirmation & { onClose: () => void }) {
  const confirm = useAction(async () => {
    await action();
    onClose();
  });
  return (
    <Dialog title={title} onClose={onClose}>
      <p>{warning}</p>
      <ErrorNote error={confirm.error} />
      <div class="row end">
        <button type="button" class="button" onClick={onClose}>
          {dismiss}
        </button>
        <button type="button" class="button primary danger" disabled={confirm.busy} onClick={confirm.run}>
          {children}
        </button>
      </div>
    </Dialog>
  );
}

/** A button that opens a `ConfirmDialog`. */
export function ConfirmButton({ label, ...confirmation }: Confirmation & { label?: string }) {
  const [asking, setAsking] = useState(false);
  return (
    <>
      <button type="button" class="button small danger changes" aria-label={label} onClick={() => setAsking(true)}>
        {confirmation.children}
      </button>
      {asking && <ConfirmDialog {...confirmation} onClose={() => setAsking(false)} />}
    </>
  );
}
