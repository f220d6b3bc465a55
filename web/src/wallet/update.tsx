// The service worker, and the offer of a newer version.
import { useEffect, useState } from "preact/hooks";
import { Button, Notice } from "../parts/index.ts";
import { say } from "../words/wallet.ts";

// Keeps the pages for times without a network. Returns a newer version once that is here: an open wallet goes on with its own.
export function useUpdate(isLoaded: boolean): ServiceWorker | null {
  const [newer, setNewer] = useState<ServiceWorker | null>(null);
  useEffect(() => {
    if (!isLoaded) return; // until then the same files are on their way
    void navigator.serviceWorker?.register("offline.js").then(
      (kept) => {
        const look = () => void caches.keys().then((versions) => setNewer(versions.length > 1 ? kept.active && kept.waiting : null));
        const watch = () => {
          look();
          kept.installing?.addEventListener("statechange", look);
        };
        kept.addEventListener("updatefound", watch);
        addEventListener("visibilitychange", () => document.hidden || void kept.update().catch(() => {}));
        watch();
      },
      () => {},
    );
  }, [isLoaded]);
  return newer;
}

export function UpdateNotice({ newer }: { newer: ServiceWorker }) {
  const update = () => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => location.reload();
    newer.postMessage("now", [port2]);
  };
  return (
    <Notice title={say("newer_here")}>
      <Button onPress={update}>{say("update")}</Button>
    </Notice>
  );
}
