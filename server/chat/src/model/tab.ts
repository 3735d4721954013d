/** What the model needs from the browser's tab. Each `on` method returns the function that removes its listener. */
export interface Tab {
  readonly url: URL;
  /** The user whose address this is, if `rewrite` has named one for the current entry of the history. */
  readonly owner: string | undefined;
  /** Changes the address without loading a page, and without telling the listeners. */
  rewrite(url: string, entry: "push" | "replace", owner?: string): void;
  /** Opens an address, as a link does. */
  visit(url: string, entry: "push" | "replace"): void;
  /** The listener learns whether the entry of the history was visited before, as with Back. */
  onFragmentChange(listener: (hasReturned: boolean) => void): () => void;
  /** Reports the changes that other tabs make to the local storage. The key is null if any may have changed. */
  onStorageChange(listener: (key: string | null) => void): () => void;
}
