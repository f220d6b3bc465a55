// The service worker that shows notifications. It is registered once for each person, with the scope push/FOLDER/, because
// a registration has one subscription and people's mailbox hosts have different keys. It controls no page.
interface AppWindow {
  url: string;
  focus(): Promise<unknown>;
  postMessage(message: unknown): void;
}
interface PushEvents {
  push: { data: { json(): unknown } | null };
  notificationclick: { notification: Notification };
}
declare const self: {
  registration: ServiceWorkerRegistration;
  clients: { matchAll(options: object): Promise<AppWindow[]>; openWindow(url: string): Promise<unknown> };
  addEventListener<Name extends keyof PushEvents>(
    name: Name,
    hear: (event: PushEvents[Name] & { waitUntil(work: Promise<unknown>): void }) => void,
  ): void;
};

const app = new URL("./", location.href).href;
const person = self.registration.scope.split("/").at(-2);

// Browsers end a subscription whose pushes show nothing, so an unreadable one is shown too.
function messageIn(data: PushEvents["push"]["data"]): { kind?: string; title?: string; body?: string } {
  try {
    return data?.json() ?? {};
  } catch {
    return {};
  }
}

async function openApp(): Promise<unknown> {
  const windows = await self.clients.matchAll({ type: "window", includeUncontrolled: true });
  const open = windows.find((one) => one.url.startsWith(app));
  if (!open) return self.clients.openWindow(`${app}?person=${person}`);
  open.postMessage({ person });
  return open.focus();
}

self.addEventListener("push", (event) => {
  const { kind, title = "Caduceus", body } = messageIn(event.data);
  // It replaces only an earlier notification of the same person and kind.
  const options = { body, tag: `${person}/${kind}`, renotify: true, requireInteraction: kind === "emergency", icon: `${app}icon.png` };
  event.waitUntil(self.registration.showNotification(title, options));
});

self.addEventListener("notificationclick", (event) => {
  event.notification.close();
  event.waitUntil(openApp());
});

export {};
