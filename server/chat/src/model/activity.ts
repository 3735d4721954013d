const REPORT_MS = 30_000;
/** Someone who has touched nothing for this long may have left the device. */
const IDLE_MS = 60_000;

/** Tells the routers while the user is at this device, so that the other devices stay quiet. */
export class Activity {
  readonly #report: (active: boolean) => void;
  #inputAt = 0;
  #timer: ReturnType<typeof setInterval> | undefined;

  constructor(report: (active: boolean) => void) {
    this.#report = report;
  }

  onInput = () => {
    this.#inputAt = Date.now();
    if (this.#timer) return;
    this.#timer = setInterval(
      () => (Date.now() - this.#inputAt < IDLE_MS ? this.#report(true) : this.end()),
      REPORT_MS,
    );
    this.#report(true);
  };

  end() {
    if (this.#timer) this.#report(false);
    this.close();
  }

  close() {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }
}
