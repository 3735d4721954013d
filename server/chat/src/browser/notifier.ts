import { Saved } from "@peerlink/ui/saved.ts";
import { type Alert, Alerts } from "../model/alerts.ts";
import type { ChatSession } from "../model/session.ts";

export const notificationsWanted = new Saved("localStorage", "chat.notifications", true);
export const canNotify = () => "Notification" in globalThis && isSecureContext;

/**
 * Shows a user's alerts as browser notifications, while this tab holds the user's lock. Returns the function that stops
 * it.
 */
export function startNotifier(session: ChatSession) {
  if (!canNotify()) return () => {};
  const closing = new AbortController();
  const { signal } = closing;
  let leads = false;
  const lead = () => {
    leads = true;
    return new Promise((resolve) => signal.addEventListener("abort", resolve));
  };
  navigator.locks.request(`peerlink.${session.storage.prefix}notifier`, { signal }, lead).catch(() => {});
  navigator.serviceWorker?.addEventListener("message", ({ data }) => data?.route && session.navigation.go(data.route), {
    signal,
  });
  const alerts = new Alerts(session, {
    isWanted: () => leads && Notification.permission === "granted" && notificationsWanted.value,
    show: (alert) => show(session, alert),
  });
  return () => {
    alerts.close();
    closing.abort();
  };
}

async function show({ navigation }: ChatSession, { title, route, ...options }: Alert) {
  try {
    const notification = new Notification(title, options);
    notification.onclick = () => {
      focus();
      navigation.go(route);
      notification.close();
    };
  } catch {
    // Phones show notifications only through a service worker, which the app's own page registers.
    const registration = await navigator.serviceWorker?.getRegistration();
    await registration?.showNotification(title, { ...options, data: { route } });
  }
}
