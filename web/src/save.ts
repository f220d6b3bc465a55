import { inBrowser } from "./api.ts";

// Hands bytes that a page has to the person, as a file. Resolves to false if they cancel, so say that it is saved only after true.
export async function save(bytes: Blob, name: string): Promise<boolean> {
  if (inBrowser?.shareFile) return inBrowser.shareFile(new File([bytes], name, { type: bytes.type }));
  const link = document.createElement("a");
  link.href = URL.createObjectURL(bytes);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
  return true;
}
