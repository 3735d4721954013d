import { html, useLayoutEffect, useRef, useState } from "htm/preact";
import { useAction } from "../lib/hooks.js";
import { IconButton } from "./icon.js";
import { ErrorNote } from "./states.js";

/**
 * A modal dialog that is open while it is rendered.
 * @param {{title: string, onClose: () => void, children: unknown}} props
 */
export function Dialog({ title, onClose, children }) {
  const element = useRef(/** @type {HTMLDialogElement | null} */ (null));
  useLayoutEffect(() => {
    const dialog = element.current;
    dialog?.showModal();
    // Closing returns the focus to the element that opened the dialog.
    return () => dialog?.close();
  }, []);
  return html`
    <dialog ref=${element} aria-label=${title} onclose=${onClose}>
      <header><h2>${title}</h2><${IconButton} icon="close" label="Close" onClick=${onClose} /></header>
      <div class="stack">${children}</div>
    </dialog>
  `;
}

/**
 * A button for an action that cannot be undone. It asks first.
 * @param {{title: string, warning: string, action: () => unknown, label?: string, children: unknown}} props
 */
export function ConfirmButton({ title, warning, action, label, children }) {
  const [asking, setAsking] = useState(false);
  const close = () => setAsking(false);
  const confirm = useAction(async () => {
    await action();
    close();
  });
  return html`
    <button type="button" class="button small danger" aria-label=${label} onClick=${() => setAsking(true)}>${children}</button>
    ${asking &&
    html`
      <${Dialog} title=${title} onClose=${close}>
        <p>${warning}</p>
        <${ErrorNote} error=${confirm.error} />
        <div class="row end">
          <button type="button" class="button" onClick=${close}>Cancel</button>
          <button type="button" class="button primary danger" disabled=${confirm.busy} onClick=${confirm.run}>${children}</button>
        </div>
      <//>
    `}
  `;
}
