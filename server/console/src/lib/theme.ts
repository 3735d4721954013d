import { Saved } from "@peerlink/ui/saved.ts";

const chosen = new Saved("localStorage", "theme", "");
const systemIsDark = matchMedia("(prefers-color-scheme: dark)");

export function applyTheme() {
  document.documentElement.dataset.theme = chosen.value;
}

/** Switches between light and dark. Choosing the system's theme follows the system again. */
export function toggleTheme() {
  const system = systemIsDark.matches ? "dark" : "light";
  const next = (chosen.value || system) === "dark" ? "light" : "dark";
  chosen.value = next === system ? "" : next;
  applyTheme();
}
