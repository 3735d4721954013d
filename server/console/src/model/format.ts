import type { Time } from "@peerlink/ui/format.ts";

const NUMBER = new Intl.NumberFormat(undefined, { maximumFractionDigits: 1 });
const COMPACT = new Intl.NumberFormat(undefined, { notation: "compact", maximumFractionDigits: 1 });
const SECONDS = new Intl.DateTimeFormat(undefined, {
  hour: "2-digit",
  minute: "2-digit",
  second: "2-digit",
  hourCycle: "h23",
});

const UNITS: [string, number][] = [
  ["d", 86_400_000],
  ["h", 3_600_000],
  ["min", 60_000],
  ["s", 1_000],
];

export const number = (value: number) => NUMBER.format(value);
export const compact = (value: number) => COMPACT.format(value);
export const clockWithSeconds = (time: Time) => SECONDS.format(new Date(time));

export function duration(ms: number) {
  const [unit, size] = UNITS.find(([, size]) => ms >= size) ?? ["ms", 1];
  const value = Math.max(0, ms) / size;
  return `${number(value < 10 && unit === "s" ? value : Math.floor(value))} ${unit}`;
}

export function ago(time: Time) {
  const ms = Date.now() - new Date(time).getTime();
  return ms < 10_000 ? "just now" : `${duration(ms)} ago`;
}

export function bytes(count: number) {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, count)) / 10));
  return `${number(count / 1024 ** power)} ${["B", "KiB", "MiB", "GiB", "TiB"][power]}`;
}

export const workerOf = ({ worker, instance }: { worker: string; instance?: string }) =>
  instance ? `${worker} (${instance})` : worker;
