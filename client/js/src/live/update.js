import { number, toJson } from "../messages.js";

/** @import { StoredMessage } from "../results.js" */

/**
 * What has changed in a channel. session.proto describes the fields, at `Updated`.
 * @typedef {{conversation: string, last: number, messages: StoredMessage[], revised: StoredMessage[], previousRevision: string,
 *     revision: string, trimmedUpTo: number, reload: boolean, ownReactions: boolean, brief: boolean}} Update
 */

/**
 * @param {import("../wire.js").Updated} updated
 * @returns {Update}
 */
export function toUpdate(updated) {
  const messagesOf = (/** @type {import("../wire.js").Messages[]} */ runs = []) => runs.flatMap((run) => run.bodies.map((_, index) => toJson(run, index)));
  return {
    conversation: updated.conversation,
    last: number(updated.last_sequence),
    messages: messagesOf(updated.messages),
    revised: messagesOf(updated.revised),
    previousRevision: updated.previous_revision ?? "",
    revision: updated.revision ?? "",
    trimmedUpTo: number(updated.trimmed_up_to),
    reload: updated.reload ?? false,
    ownReactions: updated.own_reactions ?? false,
    brief: updated.brief ?? false,
  };
}

/**
 * Returns true if the first revision is the second, or precedes it. Revisions of different histories or memberships have no order.
 * @param {string} first
 * @param {string} second
 */
export function isAtMost(first, second) {
  const [one, other] = [first, second].map((revision) => /^(.*-)([^-]+)$/.exec(revision));
  if (!one || !other || one[1] !== other[1]) return false;
  // The numbers exceed the safe integers.
  return one[2].length === other[2].length ? one[2] <= other[2] : one[2].length < other[2].length;
}
