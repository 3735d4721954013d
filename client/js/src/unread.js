// The routers' rules for unread messages, as far as a client must apply them itself.

/**
 * Returns the sequence of the first unread message, or undefined if there is none.
 * @param {import("./results.js").Conversation} conversation
 */
export function firstUnreadOf({ unread, first_unread: first }) {
  return unread > 0 ? (first ?? undefined) : undefined;
}

/**
 * A peer's own message is unread only in its conversation with itself.
 * @param {{conversation: string, sender: string}} message
 * @param {string} self
 */
export function canBeUnread({ conversation, sender }, self) {
  return sender !== self || conversation === `${self}~${self}`;
}
