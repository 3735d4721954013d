import { Icon } from "@peerlink/ui/icon.tsx";
import type { StateCounts } from "peerlink";

export function tick(state: string, icon: string, label: string) {
  return (
    <span class={`ticks ${state}`} role="img" title={label} aria-label={label}>
      <Icon name={icon} />
    </span>
  );
}

/**
 * Shows the state that all recipients have reached, apart from those who left. A channel has no recipients, and shows
 * nothing. An expired job is lost, but an expired message stays unread in the history. A recipient's mark in a room
 * also passes the replies in threads that it has not opened, so a reply never shows as read.
 */
export function ticks(
  { SENT, DELIVERED, READ, FAILED, EXPIRED, CANCELLED }: StateCounts = {},
  { isJob = false, isReply = false } = {},
) {
  if ((FAILED || (EXPIRED && isJob)) && !(SENT || DELIVERED || READ)) return tick("failed", "alert", "Not delivered");
  if (CANCELLED) return tick("cancelled", "cancel", "Cancelled");
  if (SENT || !(DELIVERED || READ)) return tick("sent", "check", "Sent");
  return DELIVERED || isReply ? tick("delivered", "checks", "Delivered") : tick("read", "checks", "Read");
}
