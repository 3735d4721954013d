// Defines <peerlink-chat>. docs/chat-app.md describes its attributes, properties and style variables.
import { describeWith } from "@peerlink/ui/errors.ts";
import type { TimelineOptions } from "peerlink";
import { render } from "preact";
import { confineKeys } from "./browser/keys.ts";
import type { Host } from "./context.ts";
import { Site } from "./model/connection.ts";
import { Embedding, type EmbeddingSettings } from "./model/embedding.ts";
import { inPlainWords } from "./model/words.ts";
import { EmbeddedApp, SignInApp } from "./page/app.tsx";

interface Properties {
  token?: EmbeddingSettings["token"];
  send?: TimelineOptions["send"];
  edit?: TimelineOptions["edit"];
  upload?: Host["upload"];
  openFile?: Host["openFile"];
}

const PROPERTIES = ["token", "send", "edit", "upload", "openFile"] as const;

class PeerLinkChat extends HTMLElement {
  static observedAttributes = ["url", "room", "theme"];

  #properties: Properties = {};
  #root = Object.assign(document.createElement("div"), { className: "root", hidden: true });
  #site: Site | undefined;
  #embedding = new Embedding();
  #due = false;

  constructor() {
    super();
    const style = Object.assign(document.createElement("link"), {
      rel: "stylesheet",
      href: new URL("chat.css", import.meta.url).href,
    });
    style.onload = style.onerror = () => {
      this.#root.hidden = false;
      this.#update();
    };
    const shadow = this.attachShadow({ mode: "open" });
    shadow.append(style, this.#root);
    confineKeys(shadow);
    for (const name of PROPERTIES) {
      // A page can set a property before this script has loaded.
      Object.assign(this.#properties, { [name]: (this as Properties)[name] });
      const set = (value: unknown) => {
        Object.assign(this.#properties, { [name]: value });
        this.#update();
      };
      Object.defineProperty(this, name, { get: () => this.#properties[name], set, configurable: true });
    }
  }

  connectedCallback() {
    this.#update();
  }

  disconnectedCallback() {
    this.#update();
  }

  attributeChangedCallback() {
    this.#update();
  }

  /** Renders once for all the changes of one task. Moving the element within its page keeps the connection. */
  #update() {
    if (this.#due) return;
    this.#due = true;
    queueMicrotask(() => {
      this.#due = false;
      render(this.#app(), this.#root);
    });
  }

  #app() {
    const urls = this.getAttribute("url")?.trim().split(/\s+/) ?? [
      new URL("..", import.meta.url).href.replace(/\/$/, ""),
    ];
    const site = (this.#site = this.#site?.given.join() === urls.join() ? this.#site : new Site(urls));
    const onTheme = (theme: string) => void (this.#root.dataset.theme = theme);
    const isShown = this.isConnected && !this.#root.hidden;
    if (this.hasAttribute("sign-in")) return isShown && <SignInApp site={site} onTheme={onTheme} />;
    onTheme(this.getAttribute("theme") ?? "");
    const { token, send, edit, upload, openFile } = this.#properties;
    const host: Host = {
      room: this.getAttribute("room")?.toLowerCase() || undefined,
      bodyBytesMax: site.bodyBytesMax,
      upload: upload && (async (file) => upload(file)),
      openFile,
      onStatus: (count) => this.dispatchEvent(new CustomEvent("unread", { detail: { count } })),
    };
    this.#embedding.update({ site, send, edit, room: host.room, token: isShown || !token ? token : undefined });
    return isShown && <EmbeddedApp embedding={this.#embedding} host={host} />;
  }
}

describeWith(inPlainWords);
if (!customElements.get("peerlink-chat")) customElements.define("peerlink-chat", PeerLinkChat);
