/** Mutable state that views observe with `useStore`. */
export class Store {
  /** Increases with every change. */
  version = 0;
  #listeners: Set<() => void> = new Set();
  #due = false;

  get isObserved() {
    return this.#listeners.size > 0;
  }

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Notifies the listeners in a later task, so that a burst of changes causes one render. */
  changed() {
    this.version++;
    if (this.#due) return;
    this.#due = true;
    setTimeout(() => {
      this.#due = false;
      this.#listeners.forEach((listener) => listener());
    });
  }
}

/** Returns one function that calls all of these. */
export const undoAll = (undo: (() => void)[]) => () => undo.forEach((each) => each());
