import { html } from "htm/preact";
import { IconButton } from "../ui/icon.js";
import { toastError } from "../ui/toasts.js";
import { isMuted } from "./conversations.js";

/** @param {{http: import("peerlink").HttpApi, conversation: import("./conversations.js").Conversation}} props */
export function MuteButton({ http, conversation }) {
  const muted = isMuted(conversation);
  const toggle = () => (muted ? http.unmute(conversation.name) : http.mute(conversation.name)).catch(toastError);
  return html`<${IconButton} icon=${muted ? "muted" : "bell"} label=${muted ? "Unmute" : "Mute"} onClick=${toggle} />`;
}
