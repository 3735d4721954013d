// Turns errors into sentences that say what to do. They name no component of the system, and no error code.

import { detailsOf } from "@peerlink/ui/errors.ts";
import { clock } from "@peerlink/ui/format.ts";

const MINUTE_MS = 60_000;
const ASK = "Ask the person who runs this chat.";
const OFFLINE = "The chat cannot be reached right now. Check your connection, and try again.";

const BY_CODE: Record<string, string> = {
  BAD_SIGN_IN: "This link has already been used or has expired. Ask for a new one.",
  SIGN_IN_DENIED: "The sign-in was cancelled. You can try again.",
  EMAIL_UNVERIFIED:
    "Your sign-in service cannot confirm that this email address is yours. Confirm it there if you can, or ask the person who runs this chat for a sign-in link.",
  INVITE_NEEDED:
    "That account is not a member of this chat. If you joined with another email address, switch to it at your sign-in service. Otherwise ask the person who runs this chat for an invitation.",
  INVITE_INVALID: "This invitation has been used up or has expired. Ask for a new one.",
  PROVIDER_UNAVAILABLE: "The sign-in service is not answering. Try again in a few minutes.",
  REGISTRATION_CLOSED: `This chat does not accept new members. ${ASK}`,
  SUSPENDED: `Your account is suspended. ${ASK}`,
  BAD_TOKEN: "You have been signed out. Sign in again to continue.",
  WRONG_KEY: "You have been signed out. Sign in again to continue.",
  BAD_ADDRESS: "That is not an email address that works here. Check its spelling.",
  BAD_CODE: "That code is wrong or has expired.",
  ADDRESS_TAKEN:
    "Another account in this chat has that address. To use that account, sign out, and sign in with the address.",
  MAIL_FAILED: "The mail could not be sent. Try again later.",
  TOO_MANY_SUBSCRIBERS: "The limit for this setting has been reached. Mentions still reach you.",
  BAD_PROFILE: "That text is too long or has a line break. Shorten it.",
  BAD_QUERY: "Type at least one word, and at most 16.",
  SEARCH_DISABLED: `Search is turned off here. ${ASK}`,
  BODY_TOO_LARGE: "This is too large to send. Split it, or share a link to it.",
  BAD_MENTIONS: "A message can mention at most 50 people. Remove some.",
  BANNED: "An admin has banned you from this channel. Only an admin can lift the ban.",
  NOT_INVITED: "This channel is private. Ask one of its admins for an invitation.",
  NOT_A_MEMBER: "You are not a member here. Join first.",
  ALREADY_A_MEMBER: "That person is already a member.",
  READ_ONLY: "Only admins can write here. Ask one of them to post it.",
  ROLE_TOO_LOW: "Your role here does not allow this. Ask the channel's owner.",
  LAST_OWNER: `You are the only owner, so you cannot leave. ${ASK}`,
  GROUP_FULL: `This channel is full. ${ASK}`,
  TOO_MANY_GROUPS: "You are in too many channels. Leave one first.",
  TOO_MANY_REACTIONS: "This message has too many different reactions. Choose one that it already has.",
  TOO_MANY_BLOCKED: "You have blocked too many people. Unblock someone first.",
  TOO_MANY_INVITED: "Too many invitations are waiting for an answer. Try again later.",
  NAME_TAKEN: "That name is already in use. Choose another one.",
  GROUP_EXISTS: "That name is already in use. Choose another one.",
  NOT_EDITABLE: "This message can no longer be changed. Send a new one instead.",
  UNKNOWN_NAME: "This person or channel cannot be reached. Check with them in another way.",
  UNKNOWN_CONVERSATION: "This conversation does not exist, or you do not have access to it.",
  UNKNOWN_MESSAGE: "That message no longer exists.",
  INBOX_FULL: "This person has too many waiting messages. Try again once they have been online.",
  INBOX_BYTES_FULL: "This person has too many waiting messages. Try again once they have been online.",
  STORAGE_LOW: `The chat has run out of space. ${ASK}`,
  RATE_LIMITED: "That was too much at once. Wait a moment, and try again.",
  TOO_MANY_SESSIONS: "The chat is open in too many tabs or devices. Close one of them.",
  OUTCOME_UNKNOWN: "The connection broke, so this may or may not have worked. Check before you try again.",
  CLUSTER_CHANGED: "The chat was restored from a backup. One moment, please.",
};

const BY_CATEGORY: Record<string, string> = {
  FORBIDDEN: `You are not allowed to do this here. ${ASK}`,
  UNAVAILABLE: OFFLINE,
  TIMEOUT: OFFLINE,
  CLOSED: OFFLINE,
  LIMITED: "A limit has been reached. Try again later.",
  NOT_FOUND: "That no longer exists.",
  INVALID: "That was not accepted. Check what you entered.",
};

/** An error whose message is already written for the user. */
export class Refusal extends Error {}

/** Returns the sentence that a member sees for an error. */
export function inPlainWords(error: unknown) {
  const { code = "", category = "", message, retryAfterMs = 0, erased } = detailsOf(error);
  if (erased) return "Your account has been deleted. To join again, ask the person who runs this chat.";
  // The page's own `send` and `edit` functions refuse with FAILED, and in their own words.
  if (error instanceof Refusal || code === "FAILED") return String(message);
  if (code === "RATE_LIMITED" && retryAfterMs > MINUTE_MS) {
    // The clock shows whole minutes, and must not name one that is too early.
    return `You have reached your limit for now. Try again at ${clock(Date.now() + retryAfterMs + MINUTE_MS)}.`;
  }
  return BY_CODE[code] ?? BY_CATEGORY[category] ?? "Something went wrong. Try again.";
}

/** Replaces the errors with these codes by refusals that fit the action. */
export function explaining(sentences: Record<string, string>) {
  return (error: unknown) => {
    const { code = "" } = detailsOf(error);
    return Promise.reject(Object.hasOwn(sentences, code) ? new Refusal(sentences[code]) : error);
  };
}
