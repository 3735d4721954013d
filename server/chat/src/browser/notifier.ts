import { Saved } from "@peerlink/ui/saved.ts";
import { type Alert, Alerts } from "../model/alerts.ts";
import type { ChatSession } from "../model/session.ts";

export const notificationsWanted = new Saved("localStorage", "chat.notifications", true);
export const canNotify = () => "Notification" in globalThis && isSecureContext;

/**
 * Shows a user's alerts as browser notifications, while this tab holds the user's lock. Returns the function that stops
 * it and closes them.
 * @param room the only room to announce
 */
export function startNotifier(session: ChatSession, room?: string) {
  if (!canNotify()) return () => {};
  const closing = new AbortController();
  const { signal } = closing;
  let leads = false;
  const lead = () => {
    leads = true;
    return new Promise((resolve) => signal.addEventListener("abort", resolve));
  };
  // An element for one room must not silence a tab that announces all.
  navigator.locks.request(`peerlink.${session.storage.prefix}notifier${room ?? ""}`, { signal }, lead).catch(() => {});
  const onClick = ({ data }: MessageEvent) => data?.user === session.name && session.navigation.go(data.route);
  navigator.serviceWorker?.addEventListener("message", onClick, { signal });

  const shown = new Set<Notification>();
  const closeShown = () => shown.forEach((notification) => notification.close());
  // The next page could not close them.
  addEventListener("pagehide", closeShown, { signal });
  const alerts = new Alerts(session, {
    room,
    isWanted: () => leads && Notification.permission === "granted" && notificationsWanted.value,
    show: (alert) => show(session, alert, shown),
  });
  return () => {
    alerts.close();
    closing.abort();
    closeShown();
    void closeWorkerNotifications((user) => user === session.name);
  };
}

/** Closes these users' notifications that a service worker has shown. They outlast the page. */
export async function closeWorkerNotifications(isAffected: (user: string | undefined) => boolean) {
  try {
    const registration = await navigator.serviceWorker.getRegistration();
    for (const notification of (await registration?.getNotifications()) ?? []) {
      if (notification.data?.route && isAffected(notification.data.user)) notification.close();
    }
  } catch {
    // This browser has no such notifications.
  }
}

async function show(session: ChatSession, { title, route, ...options }: Alert, shown: Set<Notification>) {
  try {
    const notification = new Notification(title, options);
    shown.add(notification);
    notification.onclose = () => shown.delete(notification);
    notification.onclick = () => {
      focus();
      session.navigation.go(route);
      notification.close();
    };
  } catch {
    // Phones show notifications only through a service worker, which the app's own page registers.
    const registration = await navigator.serviceWorker?.getRegistration();
    if (session.isClosed) return;
    await registration?.showNotification(title, { ...options, data: { route, user: session.name } });
  }
}
