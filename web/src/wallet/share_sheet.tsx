// Hands files over through the share sheet of iOS. In an app on the Home Screen, a download either saves nothing, or covers the app
// with a preview that cannot be closed.
import { Button, Dialog } from "../parts/index.ts";
import { onPersonChange } from "../person_change.ts";
import { say } from "../words/wallet.ts";
import { redraw } from "./family.ts";

let waiting: { file: File; resolve: (isShared: boolean) => void } | undefined;

function endWaiting(isShared: boolean): void {
  waiting?.resolve(isShared);
  waiting = undefined;
  redraw();
}

onPersonChange(() => waiting && endWaiting(false));

async function openSheet(file: File): Promise<boolean> {
  try {
    await navigator.share({ files: [file] });
    return true;
  } catch (error) {
    if ((error as Error).name === "AbortError") return false;
    throw new Error(say("file_not_shared"));
  }
}

// Resolves to false if the user closes the sheet. The sheet opens only within a few seconds of a tap, so a file that took longer to
// make waits in a dialog for another tap.
export function shareFile(file: File): Promise<boolean> {
  return openSheet(file).catch(
    () =>
      new Promise((resolve) => {
        waiting?.resolve(false);
        waiting = { file, resolve };
        redraw();
      }),
  );
}

export function WaitingFileDialog() {
  if (!waiting) return null;
  const { file } = waiting;
  return (
    <Dialog title={say("file_ready")} onClose={() => endWaiting(false)}>
      <Button kind="main" icon="share" onPress={async () => (await openSheet(file)) && endWaiting(true)}>
        {say("file_share")}
      </Button>
    </Dialog>
  );
}
