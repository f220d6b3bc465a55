// Draws a file that is embedded in a record: a text, a picture or a PDF in place, and anything else as a download.
import type { ComponentChildren } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { formatSize } from "../format.ts";
import { Button } from "../parts/index.ts";
import { save } from "../save.ts";
import { say, tell } from "../words/records.ts";
import type { Attachment } from "./chart.ts";
import { decodeBase64, textOf } from "./documents.ts";
import { DrawnFile, opensOutside } from "./drawn_file.tsx";
import { bareType, isDrawn } from "./file_types.ts";

export function AttachmentView({ of: file }: { of: Attachment }) {
  const bytes = useMemo(() => decodeBase64(file.data), [file.data]);
  const title = file.title || say("file");
  if (!bytes) return <p class="quiet">{tell(file.data ? "file_damaged" : "elsewhere", { title })}</p>;
  const type = bareType(file.type);
  const text = !isDrawn(type) && textOf(bytes, file.type);
  if (text)
    return (
      <p class="written" dir="auto">
        {text}
      </p>
    );
  const download = (
    <Button
      icon="download"
      onPress={() => save(new Blob([bytes], { type: isDrawn(type) ? type : "application/octet-stream" }), file.file_name)}
    >
      {tell(opensOutside(type) ? "open_file" : "download_file", { title, size: formatSize(bytes.length) })}
    </Button>
  );
  if (!isDrawn(type) || opensOutside(type)) return <div class="content">{download}</div>;
  return <Embedded bytes={bytes} type={type} title={title} download={download} />;
}

interface EmbeddedInput {
  bytes: Uint8Array<ArrayBuffer>;
  type: string;
  title: string;
  download: ComponentChildren;
}

// REQUIRES: isDrawn(type). The address belongs to the app's origin, so it must never be that of a web page.
function Embedded({ bytes, ...file }: EmbeddedInput) {
  const [address, setAddress] = useState<string>();
  const [error, setError] = useState("");
  useEffect(() => {
    const made = URL.createObjectURL(new Blob([bytes], { type: file.type }));
    setAddress(made);
    setError("");
    return () => URL.revokeObjectURL(made);
  }, [bytes, file.type]);
  return <DrawnFile {...file} address={address} error={error} onPictureFault={() => setError(say("picture_fault"))} />;
}
