import { passes, session, urls } from "../support.js";
import { assertConversationsCurrent, assertThreadsCurrent, assertTimelineCurrent } from "./fresh-reads.js";
import { LossyLink } from "./lossy-link.js";

/** No timer may repair what a signal failed to report. */
const NEVER = { refreshMs: 3_600_000 };
const CHECKS = { conversations: assertConversationsCurrent, threads: assertThreadsCurrent, timeline: assertTimelineCurrent };

/** One device of a user, with the lists and timelines that it has open. */
export class App {
  /** The open views, each with its `kind`, its `options` and the client's `list`. */
  views = [];
  /** The client's HTTP requests. */
  requests = [];
  #journal;

  /** `router` is the index of the router that it tries first. `journal` gets a line for each signal and request. */
  static async start(t, user, { label = user.name, router = 0, onSignal = () => {}, journal = () => {} } = {}) {
    const app = new App(user, label, onSignal, journal);
    app.client = await session(t, user, {
      url: urls.map((_, index) => urls[(router + index) % urls.length]),
      reconnectMaxMs: 200,
      WebSocket: app.link.WebSocket,
      fetch: (url, request) => app.#fetch(url, request),
    });
    return app;
  }

  constructor(user, label, onSignal, journal) {
    this.user = user;
    this.label = label;
    this.#journal = (line) => journal(line, this);
    this.link = new LossyLink((signal, passed) => {
      this.#journal(`${passed ? "gets" : "loses"} ${JSON.stringify(signal)}`);
      onSignal(signal);
    });
  }

  openConversations(options) {
    return this.#add({ kind: "conversations", options, list: this.client.conversationList({ ...options, ...NEVER }) });
  }

  openThreads() {
    return this.#add({ kind: "threads", options: {}, list: this.client.threadList(NEVER) });
  }

  openTimeline(name, options) {
    return this.#add({ kind: "timeline", options, list: this.client.timeline(name, { ...options, ...NEVER }) });
  }

  viewsOf(kind) {
    return this.views.filter((view) => view.kind === kind);
  }

  close(view) {
    this.#journal(`closes ${describe(view)}`);
    view.list.close();
    this.views = this.views.filter((each) => each !== view);
  }

  /**
   * Waits until each view equals a fresh read. The reads do not pass through the client.
   * @param {string[]} unsignalled the rooms with changes that only a refresh finds. It follows the comparison of everything else.
   */
  async becomesCurrent(unsignalled = []) {
    const isUnsignalled = ({ kind, list }) => kind === "timeline" && unsignalled.includes(list.name);
    for (const view of this.views.filter((each) => !isUnsignalled(each))) await this.#converge(view, unsignalled);
    if (unsignalled.length === 0) return;
    for (const view of [...this.viewsOf("conversations"), ...this.views.filter(isUnsignalled)]) {
      await view.list.refresh();
      await this.#converge(view, []);
    }
  }

  async #converge(view, except) {
    try {
      await passes(() => CHECKS[view.kind](this.user.http, view.list, view.options, except));
    } catch (cause) {
      throw Object.assign(new Error(`${this.label}: ${describe(view)} differs from a read: ${cause.message}`), { device: this.label });
    }
  }

  #add(view) {
    this.#journal(`opens ${describe(view)}`);
    this.views.push(view);
    return view.list;
  }

  #fetch(url, request) {
    const { pathname, search } = new URL(url);
    this.requests.push(`${request.method} ${pathname}${search}`);
    this.#journal(`requests ${this.requests.at(-1)}`);
    return fetch(url, request);
  }
}

function describe({ kind, options, list }) {
  return `${kind === "timeline" ? `the timeline of ${list.name}` : `the list of ${kind}`} ${JSON.stringify(options)}`;
}
