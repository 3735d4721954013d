// What the views need to know about a message, whichever response it came from.
import type { StoredMessage, TimelineItem, TimelineMessage } from "peerlink";
import { CHARACTERS_MAX, parseMarkdown, textOf } from "./markup.ts";
import type { ChatSession } from "./session.ts";

export type Message = TimelineMessage;

export const MARKDOWN = "text/markdown; charset=utf-8";
const EXCERPT_MAX = 300;
const PICTURES = ["image/png", "image/jpeg", "image/gif", "image/webp", "image/avif"];

/** Returns a content type without its parameters. */
export const mediaType = (contentType: string) => contentType.split(";")[0].trim().toLowerCase();

/** Browsers run no script in these formats, unlike in SVG. */
export const isPicture = (contentType: string) => PICTURES.includes(mediaType(contentType));

export const isText = (contentType: string) => /^(text\/.*|application\/(.+\+)?json|)$/.test(mediaType(contentType));

export const isSealed = (contentType: string) => mediaType(contentType) === "application/peerlink-e2ee";

/**
 * Returns the name under which a person sees a conversation: the other person's, or the group's.
 * @param id of a conversation or of a message
 */
export function roomOf(id: string, self: string) {
  const [first, second = first] = id.split("/")[0].split("~");
  return first === self ? second : first;
}

/** Returns the route that shows a message in its place. */
export function routeTo({ id, thread, sequence }: Message, self: string) {
  return { room: roomOf(id, self), thread, at: sequence };
}

/** Converts a message of the HTTP API to the form that a timeline has. */
export function fromStored(json: StoredMessage): Message {
  const [conversation, sequence] = json.id.split("/");
  const body =
    json.body_base64 === undefined
      ? new TextEncoder().encode(json.text)
      : Uint8Array.from(atob(json.body_base64), (byte) => byte.charCodeAt(0));
  return {
    key: json.id,
    id: json.id,
    conversation,
    sequence: Number(sequence),
    sender: json.sender,
    group: json.group,
    sentAt: new Date(json.sent_at),
    editedAt: json.edited_at && !json.content_type.includes("stream=") ? new Date(json.edited_at) : undefined,
    contentType: json.content_type,
    headers: json.headers ?? {},
    inReplyTo: json.in_reply_to,
    thread: json.thread,
    mentions: json.mentions,
    replies: json.replies,
    omittedBytes: json.omitted_bytes,
    body,
    text: json.text ?? "",
    pending: false,
    retracted: json.retracted ?? false,
    withheld: json.withheld ?? false,
    imported: json.imported ?? false,
    reactions: json.reactions ?? [],
    states: undefined,
    changing: false,
    error: undefined,
  };
}

/** Returns one line for a list, a quotation or a notification. */
export function excerpt({
  contentType,
  text,
  retracted,
  withheld,
}: {
  contentType: string;
  text: string;
  retracted?: boolean;
  withheld?: boolean;
}) {
  if (retracted) return "Deleted message";
  if (withheld) return "Edited after you left";
  if (isPicture(contentType)) return "(picture)";
  if (!isText(contentType)) return isSealed(contentType) ? "Encrypted message" : "(file)";
  const shown =
    mediaType(contentType) === "text/markdown" ? textOf(parseMarkdown(text.slice(0, CHARACTERS_MAX))) : text;
  const characters = [...shown.slice(0, CHARACTERS_MAX).replace(/\s+/g, " ").trim()];
  return characters.slice(0, EXCERPT_MAX).join("") + (characters.length > EXCERPT_MAX ? "…" : "");
}

/** Returns a file's name without directories and invisible characters, which could disguise its type. */
export function safeName(name = "") {
  return (
    [
      ...name
        .replace(/[\p{Cc}\p{Cf}\p{Cs}]/gu, "")
        .replace(/[/\\]/g, "_")
        .trim(),
    ]
      .slice(-120)
      .join("") || "file"
  );
}

/** Reads a message, without the bytes of a picture or a file. */
export const readMessage = async ({ http }: ChatSession, id: string) =>
  fromStored(await http.message(id, { max_body: 0 }));

/** Returns a message's bytes. It reads those that a list has omitted. */
export async function readBody({ http }: ChatSession, message: TimelineItem): Promise<Uint8Array<ArrayBuffer>> {
  return !message.pending && message.omittedBytes ? http.body(message.id) : new Uint8Array(message.body);
}
