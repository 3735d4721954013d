import { isAtMost } from "../live/update.js";

/** @import { StoredMessage } from "../results.js" */

/**
 * Applies a full update of a channel to a loaded window. Returns true if a read is needed.
 * @param {import("../live/update.js").Update} update
 * @param {import("./window.js").MessageWindow} window
 * @param {{revision: string | null | undefined, placeholdersOutdated: number}} reader the window has every change up to its revision
 */
export function applyUpdate(update, window, reader) {
  const { last, messages, revised, trimmedUpTo } = update;
  const revision = reader.revision ?? "";
  const extendsWindow = messages.length > 0 && last > window.verified;
  if ([...messages, ...revised].some((json) => window.affectsPlaceholder(json))) reader.placeholdersOutdated++;
  const lacksMessages = messages.map((json) => window.addLive(json)).includes(true) || window.lacks(last);
  if (update.reload || !isAtMost(update.previousRevision, revision)) return true;
  const trims = trimmedUpTo > window.trimmedUpTo;
  // A read may have overtaken the pushes. Their messages lack the later changes, so the revision returns to theirs.
  const isNews = extendsWindow || !isAtMost(update.revision, revision);
  if (isNews) reader.revision = update.revision;
  if (trims || (isNews && revised.length > 0)) {
    const current = update.ownReactions ? revised : revised.map((json) => withOwnReactions(json, window));
    window.change({ messages: isNews ? current : [], more: false, trimmed_up_to: Math.max(trimmedUpTo, window.trimmedUpTo) });
  }
  // Only a read describes a placeholder.
  if (trims && window.entries.some(({ json }) => json.placeholder)) reader.placeholdersOutdated++;
  return lacksMessages || reader.placeholdersOutdated > 0;
}

/**
 * @param {StoredMessage} json as all members get it
 * @param {import("./window.js").MessageWindow} window
 */
function withOwnReactions(json, window) {
  const known = window.entries.find((entry) => entry.json.id === json.id)?.json.reactions ?? [];
  const isMine = (/** @type {string} */ key) => known.some((reaction) => reaction.mine && reaction.key === key);
  return json.reactions ? { ...json, reactions: json.reactions.map((reaction) => ({ ...reaction, mine: isMine(reaction.key) })) } : json;
}
