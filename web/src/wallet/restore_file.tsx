// The way in with a backup file, made on a phone or on a computer.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { formatSize } from "../format.ts";
import { FileField, Page, TextField } from "../parts/index.ts";
import { say } from "../words/keys.ts";
import type { Standing } from "./family.ts";
import { NewUnlock } from "./new_unlock.tsx";
import { ask } from "./program.ts";

const mostBytes = 100_000_000; // restoring takes several times the file's size in memory

function explained(error: Error): Error {
  if (error.message.includes("keystore_passphrase")) return new Error(say("file_password_wrong"));
  return /wallet_backup|keystore_|stream_|sealed_|truncated/.test(error.message) ? new Error(say("file_unusable")) : error;
}

export function RestorePage({ children }: { children: ComponentChildren }) {
  const [file, setFile] = useState<File>();
  const [password, setPassword] = useState("");
  const restore = async (passphrase: string) => {
    if (!file) throw new Error(say("file_unusable"));
    if (file.size > mostBytes) throw new Error(say("file_too_large", { size: formatSize(mostBytes) }));
    const input = new Uint8Array(await new Blob([password, "\0", file]).arrayBuffer());
    return ask<Standing>("restore", input, passphrase).catch((error: Error) => Promise.reject(explained(error)));
  };
  return (
    <Page title={say("restore_title")} lead={say("restore_why")}>
      <NewUnlock send={say("restore_send")} steps={[]} enter={restore}>
        <FileField label={say("restore_file")} required onFiles={([chosen]) => setFile(chosen)} />
        <TextField
          label={say("file_password")}
          hint={say("file_password_hint")}
          type="password"
          autocomplete="off"
          required
          value={password}
          onValue={setPassword}
        />
      </NewUnlock>
      {children}
    </Page>
  );
}
