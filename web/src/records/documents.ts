// Decodes files and attachments: base64, text in any usual encoding, and the text of a web page.
export const isPicture = (type: string) => /^image\/(png|jpeg|gif|webp)$/.test(type);

// Returns nothing if the data is empty or is not base64.
export function decodeBase64(data: string): Uint8Array<ArrayBuffer> | undefined {
  try {
    return data ? Uint8Array.from(atob(data), (letter) => letter.charCodeAt(0)) : undefined;
  } catch {
    return undefined;
  }
}

function withoutMarkup(html: string): string {
  const entities: Record<string, string> = { lt: "<", gt: ">", amp: "&", quot: '"', apos: "'", nbsp: " " };
  return html
    .replace(/\s+/g, " ")
    .replace(/<(style|script|title)\b.*?<\/\1>/gi, "")
    .replace(/<br[^>]*>|<\/(p|div|li|tr|h\d|table|caption)>/gi, "\n")
    .replace(/<\/t[dh]>/gi, "  ")
    .replace(/<[^>]*>/g, "")
    .replace(/&#x([0-9a-f]{1,6});/gi, (_, code: string) => String.fromCodePoint(Math.min(parseInt(code, 16), 0x10ffff)))
    .replace(/&#(\d{1,7});/g, (_, code: string) => String.fromCodePoint(Math.min(Number(code), 0x10ffff)))
    .replace(/&(\w+);/g, (whole, name: string) => entities[name] ?? whole)
    .replace(/ *\n\s*/g, "\n")
    .trim();
}

// Returns the text of a text file or a web page, and "" for any other media type.
export function textOf(bytes: Uint8Array<ArrayBuffer>, type: string): string {
  if (!/^(text\/|application\/xhtml)/.test(type)) return "";
  const text = decodeText(bytes);
  return /html/.test(type) ? withoutMarkup(text) : text;
}

export interface FileText {
  text: string;
  isWhole: boolean;
}

// Reads at most so many bytes of an answer.
async function beginningOf(response: Response, most: number): Promise<{ bytes: Uint8Array<ArrayBuffer>; isWhole: boolean }> {
  const reader = response.body!.getReader();
  const parts: Uint8Array<ArrayBuffer>[] = [];
  let size = 0;
  let isWhole = false;
  while (size <= most && !isWhole) {
    const { done, value } = await reader.read();
    isWhole = done;
    if (!value) continue;
    parts.push(value);
    size += value.length;
  }
  if (!isWhole) void reader.cancel();
  return { bytes: new Uint8Array(await new Blob(parts).arrayBuffer()).subarray(0, most), isWhole: size <= most };
}

// Decodes bytes as what they are: UTF-8, UTF-16 with its mark, or else the Chinese encoding GB18030 or Windows-1252.
function decodeText(bytes: Uint8Array<ArrayBuffer>): string {
  const mark = (bytes[0] ?? 0) * 256 + (bytes[1] ?? 0);
  if (mark === 0xfffe) return new TextDecoder("utf-16le").decode(bytes);
  if (mark === 0xfeff) return new TextDecoder("utf-16be").decode(bytes);
  for (const encoding of ["utf-8", "gb18030"]) {
    try {
      return new TextDecoder(encoding, { fatal: true }).decode(bytes, { stream: true }); // it may end within a character
    } catch {
      // It is in another one.
    }
  }
  return new TextDecoder("windows-1252").decode(bytes);
}

// Reads the beginning of a text, whichever encoding it is in.
export async function readText(response: Response, most: number): Promise<FileText> {
  const { bytes, isWhole } = await beginningOf(response, most);
  return { text: decodeText(bytes), isWhole };
}
