// The service worker. It shows pushes and opens their messages, and handles no request.

declare const self: ServiceWorkerGlobalScope;

interface Destination {
  user: string;
  address: string;
}

self.addEventListener("push", (event) => {
  const { title, body, tag, data } = event.data?.json().notification ?? {};
  // Without `renotify`, a further message of the same conversation would replace its notification in silence.
  const options = { body, tag, data, icon: "icon-192.png", renotify: true };
  event.waitUntil(self.registration.showNotification(title, options).then(showBadge));
});

self.addEventListener("notificationclick", (event) => {
  event.notification.close();
  event.waitUntil(open(event.notification.data));
});

/** An open page shows the exact count. */
async function showBadge() {
  if (!(await findPage())) await navigator.setAppBadge?.((await self.registration.getNotifications()).length);
}

async function open(destination: Destination) {
  const page = await findPage();
  if (!page) return self.clients.openWindow(destination.address);
  page.postMessage(destination);
  return page.focus();
}

async function findPage() {
  const windows = await self.clients.matchAll({ type: "window", includeUncontrolled: true });
  return windows.find(({ url }) => url.startsWith(self.registration.scope));
}
