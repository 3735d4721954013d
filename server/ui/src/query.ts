import { Store } from "./store.ts";

/**
 * The result of a request that several views share. It is read when the first one subscribes, and forgotten when the
 * last one leaves.
 */
export class Query<T> extends Store {
  /** A failure keeps the last data. */
  data: T | undefined;
  error: unknown;
  readonly #load: () => Promise<T>;
  /** Counts the reads. Only the latest may change the result. */
  #reads = 0;

  constructor(load: () => Promise<T>) {
    super();
    this.#load = load;
  }

  override subscribe(listener: () => void) {
    const isFirst = !this.isObserved;
    const unsubscribe = super.subscribe(listener);
    if (isFirst) void this.reload();
    return () => {
      unsubscribe();
      if (!this.isObserved) this.#forget();
    };
  }

  /** Reads the data again, if a view shows it. It never rejects. */
  reload = async () => {
    if (!this.isObserved) return;
    const read = ++this.#reads;
    const result = await this.#load().then(
      (data) => ({ data, error: undefined }),
      (error: unknown) => ({ data: this.data, error }),
    );
    if (read !== this.#reads) return;
    this.data = result.data;
    this.error = result.error;
    this.changed();
  };

  #forget() {
    this.#reads++;
    this.data = undefined;
    this.error = undefined;
  }
}
