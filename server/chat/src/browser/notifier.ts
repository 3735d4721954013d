import { undoAll } from "@peerlink/ui/store.ts";
import { type Alert, Alerts, isSettled } from "../model/alerts.ts";
import type { ChatSession } from "../model/session.ts";
import { canNotify, isPushed, mayNotify } from "./push.ts";

/** What a service worker's notification carries. The routers' pushes have the same. */
interface Destination {
  user: string;
  /** The address of the message. */
  address: string;
}

/** The changes of the lists within this time share one look at the notifications. */
const TIDY_MS = 500;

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
  const routeOf = ({ user, address }: Destination) =>
    user === session.name ? session.navigation.routeAt(address) : undefined;
  const onClick = ({ data }: MessageEvent<Destination>) => {
    const route = routeOf(data);
    if (route) session.navigation.go(route);
  };
  navigator.serviceWorker?.addEventListener("message", onClick, { signal });

  const shown = new Set<Notification>();
  const closeShown = () => shown.forEach((notification) => notification.close());
  // The next page could not close them.
  addEventListener("pagehide", closeShown, { signal });
  const alerts = new Alerts(session, {
    room,
    isWanted: () => leads && mayNotify() && !isPushed(session.name),
    show: (alert) => show(session, alert, shown),
  });
  let tidying: ReturnType<typeof setTimeout> | undefined;
  const tidy = () => {
    tidying = undefined;
    void closeWorkerNotifications((destination) => {
      const route = routeOf(destination);
      return route !== undefined && isSettled(session, route);
    });
  };
  const stopTidying = undoAll(
    [session.conversations, session.threads].map((list) =>
      list.subscribe(() => (tidying ??= setTimeout(tidy, TIDY_MS))),
    ),
  );
  return () => {
    alerts.close();
    stopTidying();
    clearTimeout(tidying);
    closing.abort();
    closeShown();
    void closeWorkerNotifications(({ user }) => user === session.name);
  };
}

/** Closes these notifications that a service worker has shown. They outlast the page. */
export async function closeWorkerNotifications(isAffected: (destination: Destination) => boolean) {
  try {
    const registration = await navigator.serviceWorker.getRegistration();
    for (const notification of (await registration?.getNotifications()) ?? []) {
      if (notification.data?.user && isAffected(notification.data)) notification.close();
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
    const data: Destination = {
      user: session.name,
      address: new URL(session.navigation.href(route), location.href).href,
    };
    await registration?.showNotification(title, { ...options, data });
  }
}
