/**
 * Keeps what is typed or pasted in a shadow root from the page around it. The page sees only the root's host as the
 * target, so its shortcuts cannot tell that someone is writing.
 */
export function confineKeys(root: ShadowRoot) {
  for (const type of ["keydown", "keypress", "keyup"]) {
    root.addEventListener(type, (event) => isForPage(event as KeyboardEvent) || event.stopPropagation());
  }
  root.addEventListener("paste", (event) => event.stopPropagation());
}

/** A dialog of the page needs Tab to keep the focus, and Escape to close, unless the chat has a use for them. */
function isForPage({ key, defaultPrevented, target }: KeyboardEvent) {
  const ownScope = key === "Escape" ? "dialog, .thread, .editor" : "dialog";
  return (key === "Tab" || key === "Escape") && !defaultPrevented && !(target as Element).closest(ownScope);
}
