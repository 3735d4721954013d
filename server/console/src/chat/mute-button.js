import { html } from "htm/preact";
import { IconButton } from "../ui/icon.js";
import { toastError } from "../ui/toasts.js";

/** @import { ConversationItem, HttpApi } from "peerlink" */

/**
 * No signal reports that a mute has run out.
 * @param {ConversationItem} conversation
 */
export const isMuted = ({ muted, mutedUntil }) => muted && (!mutedUntil || mutedUntil.getTime() > Date.now());

/** @param {{http: HttpApi, conversation: ConversationItem}} props */
export function MuteButton({ http, conversation }) {
  const muted = isMuted(conversation);
  const toggle = () => (muted ? http.unmute(conversation.name) : http.mute(conversation.name)).catch(toastError);
  return html`<${IconButton} icon=${muted ? "muted" : "bell"} label=${muted ? "Unmute" : "Mute"} onClick=${toggle} />`;
}
