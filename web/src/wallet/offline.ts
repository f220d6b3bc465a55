// The service worker: keeps the files of one version, so that the wallet opens without a network. A newer version is
// loaded beside it, and takes over when no page is open any more, or when she says so. A browser lets the older worker go
// on for minutes while that has work. So every worker serves the oldest files that are kept, whosever they are.
interface Lasting {
  request: Request;
  ports: MessagePort[];
  waitUntil(work: Promise<unknown>): void;
  respondWith(response: Promise<Response>): void;
}
declare const self: { addEventListener(name: string, hear: (event: Lasting) => void): void; skipWaiting(): void };
declare const FILES: string[], VERSION: string; // build.mjs gives them

// Both languages: the patient may have chosen another than the browser's, or choose it while offline.
const words = [...WALLET_TEXTS.en, ...WALLET_TEXTS.zh];

// What is loaded when it is needed, such as the QR decoder, is kept from then on. Its name has a hash.
async function load(request: Request): Promise<Response> {
  // A gateway that hangs must not keep the app from opening. Only the headers have this limit.
  const waiting = new AbortController();
  const timer = setTimeout(() => waiting.abort(), 15_000);
  const response = await fetch(request, { signal: waiting.signal }).finally(() => clearTimeout(timer));
  const copy = response.ok && /-\w+\.\w+$/.test(request.url) && response.clone();
  if (copy) caches.keys().then(async ([oldest = VERSION]) => (await caches.open(oldest)).put(request, copy)).catch(() => {});
  return response;
}

async function forgetOthers(): Promise<void> {
  const all = await caches.keys(); // the oldest first
  for (const name of all.slice(0, all.indexOf(VERSION))) await caches.delete(name);
}

self.addEventListener("install", (event) => event.waitUntil(caches.open(VERSION).then((cache) => cache.addAll([...FILES, ...words]))));
self.addEventListener("activate", (event) => event.waitUntil(forgetOthers()));
self.addEventListener("message", (event) => event.waitUntil(forgetOthers().then(() => (self.skipWaiting(), event.ports[0]?.postMessage("done")))));
self.addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET") return;
  const kept = caches.match(request, { ignoreSearch: true, ignoreVary: true });
  event.respondWith(kept.then((response) => response ?? load(request)));
});

export {};
