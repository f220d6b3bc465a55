// Shows what the browser draws by itself, a picture or a PDF, whether it is a record or is embedded in one.
import type { ComponentChildren } from "preact";
import { inBrowser } from "../api.ts";
import { isFramed } from "../framing.ts";
import { Loading, Messages, Notice } from "../parts/index.ts";
import { say } from "../words/records.ts";
import { isPicture } from "./documents.ts";

// The browser wallet hands a PDF to the device's own viewer, because a phone's frame cannot be trusted to show all of it.
export const opensOutside = (type: string): boolean => !!inBrowser && type === "application/pdf";

// WebKit claims to have a viewer, but on iOS it draws only the first page in a frame, and it blocks the frame of an embedded PDF.
const framesPdf = () => navigator.pdfViewerEnabled && !/AppleWebKit\/6/.test(navigator.userAgent) && !isFramed;

interface Input {
  address: string | undefined; // none while the file is loading
  title: string;
  type: string;
  error: string;
  onPictureFault: () => void;
  download: ComponentChildren;
}

export function DrawnFile({ address, title, type, error, onPictureFault, download }: Input) {
  return (
    <div class="content">
      {error ? (
        <Notice tone="warning">
          <Messages of={[error]} />
        </Notice>
      ) : !address ? (
        <Loading />
      ) : isPicture(type) ? (
        <img src={address} alt={title} onError={onPictureFault} />
      ) : (
        framesPdf() && <iframe src={`${address}#navpanes=0&view=FitH`} title={title} />
      )}
      <div class="actions">
        {address && !isFramed && !inBrowser && (
          <a class="button" href={address} target="_blank" rel="noreferrer">
            {say("open_alone")}
          </a>
        )}
        {download}
      </div>
    </div>
  );
}
