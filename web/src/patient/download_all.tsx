// Saves all records as one ZIP file.
import { useState } from "preact/hooks";
import { content, inBrowser } from "../api.ts";
import type { ExportedRecords } from "../api_types.ts";
import { Button, Notice } from "../parts/index.ts";
import { save } from "../save.ts";
import { say } from "../words/take_out.ts";
import { call } from "./operations.ts";

async function exportOnComputer() {
  const out = `export-${Date.now()}.zip`;
  const { report } = await call("export", { out });
  const response = await content(out).catch(() => Promise.reject(new Error(say("download_on_disk"))));
  return { report, content: await response.blob() };
}

export function DownloadAll({ onSaved }: { onSaved?: (isComplete: boolean) => void }) {
  const [saved, setSaved] = useState<ExportedRecords>();
  const download = async () => {
    if (inBrowser && !(await inBrowser.unlockAgain())) return;
    setSaved(undefined);
    const made = await (inBrowser ? inBrowser.exportAll() : exportOnComputer());
    if (!(await save(made.content, `caduceus-${new Date().toLocaleDateString("sv")}.zip`))) return;
    setSaved(made.report);
    onSaved?.(made.report.lacking.length === 0);
  };
  return (
    <>
      <p>{say("download_why")}</p>
      <p>{say("download_unprotected")}</p>
      <Button kind={onSaved ? "usual" : "main"} icon="download" onPress={download}>
        {say("download_all")}
      </Button>
      {saved?.lacking.length === 0 && <Notice tone="good">{say("downloaded", { n: saved.records })}</Notice>}
      {!!saved?.lacking.length && (
        <Notice tone="warning" title={say("download_incomplete")}>
          <p>{say("download_lacks")}</p>
          {saved.lacking.slice(0, 10).map((line) => (
            <p key={line} dir="auto">
              {line}
            </p>
          ))}
        </Notice>
      )}
    </>
  );
}
