// Reads a QR code by the camera. It is not among the parts of index.ts, so that only pages that use it come with a
// decoder.
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { say } from "../words/common.ts";
import { useWork, WorkNews } from "./button.tsx";
import { Notice } from "./content.tsx";
import { Icon } from "./icon.tsx";
import { Dialog } from "./page.tsx";

interface Input {
  children: ComponentChildren;
  onCode: (text: string) => unknown; // what fails is shown beside the button
}

export function ScanButton({ children, onCode }: Input) {
  const [isOpen, setOpen] = useState(false);
  const work = useWork();
  const take = (text: string) => {
    setOpen(false);
    void work.run(async () => onCode(text));
  };
  return (
    <>
      <button type="button" onClick={() => setOpen(true)}>
        <Icon name="camera" />
        <span>{children}</span>
      </button>
      <WorkNews of={work} />
      {isOpen && <Camera onCode={take} onClose={() => setOpen(false)} />}
    </>
  );
}

const reasons = {
  NotAllowedError: "camera_forbidden",
  NotFoundError: "camera_missing",
  NotReadableError: "camera_busy",
} as const;

// Says why there is no picture, and what to do.
export function whyNoCamera(reason: { name?: string }): string {
  return say(reasons[reason.name as keyof typeof reasons] ?? "camera_fails");
}

function Camera({ onCode, onClose }: { onCode: (text: string) => void; onClose: () => void }) {
  const video = useRef<HTMLVideoElement>(null);
  const [error, setError] = useState("");
  useEffect(() => {
    let isClosed = false;
    let stop = () => {};
    const once = (text: string) => {
      if (!isClosed) onCode(text);
      isClosed = true;
    };
    const open = async () => {
      const { watch } = await import("../scan.ts");
      if (!isClosed) stop = await watch(video.current!, once);
      if (isClosed) stop(); // meanwhile
    };
    open().catch((reason: Error) => setError(whyNoCamera(reason)));
    return () => {
      isClosed = true;
      stop();
    };
  }, []);
  return (
    <Dialog title={say("scan_code")} onClose={onClose}>
      {error ? <Notice tone="warning">{error}</Notice> : <p>{say("scan_how")}</p>}
      <video ref={video} class="camera" hidden={!!error} muted playsInline aria-label={say("camera_picture")} />
    </Dialog>
  );
}
