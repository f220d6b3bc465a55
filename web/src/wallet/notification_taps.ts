// Shows the person whom a tapped notification was for. push.ts names their folder in a message to the open window.
import { go } from "../route.ts";
import { family } from "./family.ts";
import { switchTo } from "./switcher.tsx";

async function followTap(folder: unknown): Promise<void> {
  const person = family.people.find((one) => one.worker.folder === folder && one.standing.has_keys);
  if (!person) return;
  await switchTo(person);
  go();
}

export function watchNotificationTaps(): void {
  navigator.serviceWorker?.addEventListener("message", (event) => void followTap(event.data?.person));
}
