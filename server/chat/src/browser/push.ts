// This browser's push subscription. It belongs to one user at a time.
import { Saved } from "@peerlink/ui/saved.ts";
import { Activity } from "../model/activity.ts";
import type { ChatSession } from "../model/session.ts";

export const notificationsWanted = new Saved("localStorage", "chat.notifications", true);
export const canNotify = () => "Notification" in globalThis && isSecureContext;
export const mayNotify = () => canNotify() && Notification.permission === "granted" && notificationsWanted.value;
/** Safari on an iPhone has pushes only on the home screen, where the app has a storage of its own. */
export const isOffHomeScreen = () => "standalone" in navigator && !navigator.standalone && navigator.maxTouchPoints > 0;

/** Whose subscription the routers have accepted, and for which of their keys. All tabs share it. */
const owner = new Saved<{ user: string; key: string } | undefined>("localStorage", "chat.push", undefined);

/** Whether pushes announce this user's messages on this device, so that no tab must. */
export const isPushed = (user: string) => owner.value?.user === user;

/** Subscribes, and reports the user's activity. Returns the function that stops the reports. */
export function startPush(session: ChatSession) {
  const { notifications } = session;
  const activity = new Activity((active) => notifications.reportActivity(active));
  const closing = new AbortController();
  const options = { signal: closing.signal, capture: true, passive: true };
  for (const type of ["pointerdown", "keydown", "wheel"]) addEventListener(type, activity.onInput, options);
  document.addEventListener("visibilitychange", () => document.hidden && activity.end(), options);

  let isSynced = false;
  const sync = () => {
    if (isSynced || !session.connected) return;
    isSynced = true;
    syncPush(session).catch(() => (isSynced = false));
  };
  // A failed attempt is repeated after the next reconnect.
  let wasConnected = session.connected;
  const unsubscribe = session.subscribe(() => {
    if (!wasConnected) sync();
    wasConnected = session.connected;
  });
  sync();
  return () => {
    closing.abort();
    activity.close();
    unsubscribe();
  };
}

/** Makes the subscription match what the user wants. Without one, the open tabs announce messages. */
export function syncPush(session: ChatSession) {
  return exclusively(async () => {
    const { notifications, name: user } = session;
    const { push_key: key, subscribed } = await notifications.load();
    // Phones show even a tab's notifications only through a service worker.
    const registration = mayNotify() ? await activeWorker() : undefined;
    const isOwn = isPushed(user) && owner.value?.key === key;
    // A subscription that the routers no longer have is one that its push service has ended.
    if (!registration || !isOwn || !subscribed) await unsubscribe();
    if (!registration?.pushManager || !key || session.isClosed) {
      if (subscribed) await notifications.unsubscribeDevice();
      return;
    }
    const subscription = await registration.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: key });
    await notifications.subscribeDevice(subscription.toJSON(), registration.scope);
    owner.value = { user, key };
  });
}

/** Ends the subscription of anyone but this user. It needs no router, so it also follows a sign-out while offline. */
export function endOthersPush(user: string | undefined) {
  exclusively(async () => void (owner.value && owner.value.user !== user && (await unsubscribe()))).catch(() => {});
}

async function unsubscribe() {
  const registration = await navigator.serviceWorker?.getRegistration();
  await (await registration?.pushManager?.getSubscription())?.unsubscribe();
  owner.value = undefined;
}

async function activeWorker() {
  await navigator.serviceWorker?.register(new URL("worker.js", import.meta.url));
  return navigator.serviceWorker?.ready;
}

/** Two tabs would otherwise end each other's new subscription. A page without HTTPS has neither locks nor pushes. */
const exclusively = (task: () => Promise<void>) => navigator.locks?.request("peerlink.chat.push", task) ?? task();
