// Returns what somebody hands over as a file: a short text, or the QR code in a picture. Empty: it is neither.
export async function textIn(file: File): Promise<string> {
  const mostText = 10_000;
  if (file.size > mostText || file.type.startsWith("image/")) {
    const { codeIn } = await import("./scan.ts");
    return (await codeIn(file)) ?? "";
  }
  const bytes = new Uint8Array(await file.arrayBuffer());
  // Windows' programs save UTF-16, with a mark before it.
  return new TextDecoder(bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8").decode(bytes);
}
