export type Time = string | number | Date;

const DAY_MS = 86_400_000;
const CLOCK = new Intl.DateTimeFormat(undefined, { hour: "numeric", minute: "2-digit" });
const THIS_YEAR = new Intl.DateTimeFormat(undefined, { weekday: "long", month: "long", day: "numeric" });
const LONG_DATE = new Intl.DateTimeFormat(undefined, { dateStyle: "long" });
const DATE = new Intl.DateTimeFormat(undefined, { dateStyle: "medium" });
const DATE_TIME = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "short" });

export const clock = (time: Time) => CLOCK.format(new Date(time));
export const date = (time: Time) => DATE.format(new Date(time));
export const dateTime = (time: Time) => DATE_TIME.format(new Date(time));
export const clockOrDate = (time: Time) => (sameDay(time, Date.now()) ? clock(time) : date(time));

export function day(time: Time) {
  if (sameDay(time, Date.now())) return "Today";
  if (sameDay(time, Date.now() - DAY_MS)) return "Yesterday";
  return (new Date(time).getFullYear() === new Date().getFullYear() ? THIS_YEAR : LONG_DATE).format(new Date(time));
}

export function sameDay(one: Time, other: Time) {
  return new Date(one).toDateString() === new Date(other).toDateString();
}

export function counted(count: number, noun: string, plural = `${noun}s`) {
  return `${count.toLocaleString()} ${count === 1 ? noun : plural}`;
}

export function fileSize(bytes: number) {
  if (bytes < 1_000) return counted(bytes, "byte");
  return bytes < 1_000_000 ? `${Math.round(bytes / 1_000)} kB` : `${(bytes / 1_000_000).toFixed(1)} MB`;
}

export const capitalized = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

/** Returns the form in which two texts are compared: without case, accents and invisible characters. */
export const folded = (text: string) =>
  text
    .normalize("NFKD")
    .replace(/[\p{M}\p{Default_Ignorable_Code_Point}]/gu, "")
    .toLowerCase();

/** Returns a pattern that matches exactly this text. */
export const literal = (text: string) => text.replace(/[\\^$.*+?()[\]{}|/]/g, "\\$&");

/** Whether a text is a valid name of a peer, a group or a queue. */
export const isName = (text: string) => /^[a-z0-9][a-z0-9._-]{0,63}$/.test(text);
