import { CatchUp } from "./catch-up.js";

/** The first character of a piece of a long frame. */
const [MORE, LAST] = ["+", "."];

/**
 * Whether a later number shows the loss of this signal to every view. The lists have no number for an edit, a retraction or a reload. They
 * rely on the `watching` that follows each signal that a router drops.
 */
function isNumbered({ posted, updated }) {
  if (!updated) return Boolean(posted);
  return !updated.reload && !updated.revised?.some((message) => message.edited_at_ms ?? message.retracted);
}

/** Stands between a client and its WebSockets. It reports every signal that a router sends, and drops some on request. */
export class LossyLink {
  /** How many signals it has dropped in each way. */
  dropped = { stalled: 0, silently: 0 };
  /** Decides for each numbered signal whether to drop it without notice. */
  losesNumbered = () => false;
  #onSignal;
  #socket;
  #catchUp;
  /** Whether the current socket gets no signals. */
  #isStalled = false;

  constructor(onSignal) {
    this.#onSignal = onSignal;
    const open = (url) => this.#open(url);
    /** The option `WebSocket` of `connect`. */
    this.WebSocket = function (url) {
      return open(url);
    };
  }

  /** Drops all signals, as a router does while a client reads too slowly. */
  stall() {
    this.#isStalled = true;
  }

  /** Ends a stall as a router does. */
  resume() {
    if (!this.#isStalled) return;
    this.#isStalled = false;
    for (const signal of this.#catchUp.take()) {
      this.#onSignal(signal, true);
      this.#socket.onmessage({ data: JSON.stringify({ signal }) });
    }
  }

  #open(url) {
    const real = new WebSocket(url);
    const socket = {
      send: (data) => {
        const { watch } = JSON.parse(data);
        if (watch) this.#catchUp.select(watch);
        real.send(data);
      },
      close: () => real.close(),
      get bufferedAmount() {
        return real.bufferedAmount;
      },
    };
    for (const handler of ["onopen", "onerror", "onclose"]) real[handler] = (event) => socket[handler]?.(event);
    let pieces = "";
    real.onmessage = ({ data }) => {
      if (data[0] === MORE) {
        pieces += data.slice(1);
        return;
      }
      const whole = data[0] === LAST ? pieces + data.slice(1) : data;
      pieces = "";
      if (this.#socket === socket && this.#passes(whole)) socket.onmessage({ data: whole });
    };
    this.#socket = socket;
    this.#catchUp = new CatchUp();
    this.#isStalled = false;
    return socket;
  }

  #passes(data) {
    const { signal } = JSON.parse(data);
    if (!signal) return true;
    const isLost = !this.#isStalled && isNumbered(signal) && this.losesNumbered();
    const passes = !this.#isStalled && !isLost;
    if (isLost) this.dropped.silently++;
    if (this.#isStalled) this.dropped.stalled++;
    this.#catchUp.observe(signal, passes);
    this.#onSignal(signal, passes);
    return passes;
  }
}
