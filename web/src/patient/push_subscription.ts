// One person's push subscription in this browser. Their registration of wallet/push.ts exists while they want one.
import type { NotificationsOutput, PatientInputs } from "../api_types.ts";

// Its calls go to this person, even if the app shows another one meanwhile.
export interface Subscriber {
  folder: string;
  settings(): Promise<NotificationsOutput>;
  change(input: PatientInputs["notify"]): Promise<unknown>;
}

// The browser could not subscribe, usually because it cannot reach its push service.
export class PushUnavailable extends Error {}

export const hasPush = () => "serviceWorker" in navigator && "PushManager" in window && "Notification" in window;

const scopeOf = (folder: string) => `${location.origin}/wallet/push/${folder}/`;
const toHex = (bytes: ArrayBuffer | null) =>
  Array.from(new Uint8Array(bytes ?? new ArrayBuffer(0)), (one) => one.toString(16).padStart(2, "0")).join("");

async function registrationOf(folder: string): Promise<ServiceWorkerRegistration | undefined> {
  const found = hasPush() ? await navigator.serviceWorker.getRegistration(scopeOf(folder)).catch(() => undefined) : undefined;
  return found?.scope === scopeOf(folder) ? found : undefined;
}

async function subscriptionOf(folder: string): Promise<PushSubscription | null | undefined> {
  return (await registrationOf(folder))?.pushManager.getSubscription().catch(() => null);
}

// Returns the id under which the hospital lists this browser, or "" without a subscription.
export async function subscriptionId(folder: string): Promise<string> {
  const subscription = await subscriptionOf(folder);
  return subscription ? toHex(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(subscription.endpoint))) : "";
}

async function newSubscription(folder: string, key: string): Promise<PushSubscription> {
  const registration = await navigator.serviceWorker.register("/wallet/push.js", { scope: scopeOf(folder) });
  const worker = registration.installing ?? registration.waiting;
  while (worker && !registration.active && worker.state !== "redundant") {
    await new Promise((done) => worker.addEventListener("statechange", done, { once: true }));
  }
  await (await subscriptionOf(folder))?.unsubscribe();
  const applicationServerKey = Uint8Array.from(key.match(/../g) ?? [], (one) => Number.parseInt(one, 16));
  return registration.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey });
}

// Where its push service is blocked, a browser may never answer.
export async function subscribe({ folder, change }: Subscriber, key: string): Promise<void> {
  const timeout = new Promise<undefined>((done) => setTimeout(done, 20_000));
  const subscription = await Promise.race([newSubscription(folder, key).catch(() => undefined), timeout]);
  if (!subscription) throw new PushUnavailable();
  try {
    await change({ push: subscription.endpoint, "push-keys": toHex(subscription.getKey("p256dh")) + toHex(subscription.getKey("auth")) });
  } catch (error) {
    await subscription.unsubscribe();
    throw error;
  }
}

// Unregistering also ends the subscription; the hospital learns that from the push service.
export async function forgetPush(folder: string): Promise<void> {
  await (await registrationOf(folder))?.unregister();
}

// Subscribes again if the browser has dropped the subscription, or the mailbox has moved to another hospital. A
// subscription that was ended at the hospital stays ended.
export async function keepPushCurrent(subscriber: Subscriber): Promise<void> {
  if (!(await registrationOf(subscriber.folder)) || Notification.permission !== "granted") return;
  const { push_key: key } = await subscriber.settings();
  const subscription = await subscriptionOf(subscriber.folder);
  if (key && key !== toHex(subscription?.options.applicationServerKey ?? null)) await subscribe(subscriber, key);
}
