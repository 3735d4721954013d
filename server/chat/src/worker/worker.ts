// The service worker. It only opens the message behind a notification, and handles no request.

declare const self: ServiceWorkerGlobalScope;

self.addEventListener("notificationclick", (event) => {
  event.notification.close();
  event.waitUntil(open(event.notification.data));
});

async function open(destination: unknown) {
  const windows = await self.clients.matchAll({ type: "window", includeUncontrolled: true });
  const page = windows.find(({ url }) => url.startsWith(self.registration.scope));
  if (!page) return self.clients.openWindow(self.registration.scope);
  page.postMessage(destination);
  return page.focus();
}
