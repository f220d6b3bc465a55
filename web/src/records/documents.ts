// Decodes files and attachments: base64, text, and the text of a web page.
export const isPicture = (type: string) => /^image\/(png|jpeg|gif|webp)$/.test(type);

// Returns nothing if the data is empty or is not base64.
export function decodeBase64(data: string): Uint8Array<ArrayBuffer> | undefined {
  try {
    return data ? Uint8Array.from(atob(data), (letter) => letter.charCodeAt(0)) : undefined;
  } catch {
    return undefined;
  }
}

// The parser's document runs no script and loads nothing.
export function withoutMarkup(html: string): string {
  // HTML would take the rest of a page for the content of XHTML's empty <title/>.
  const page = new DOMParser().parseFromString(html.replace(/\s+/g, " ").replace(/<(style|script|title)\b[^<>]*\/>/gi, ""), "text/html");
  for (const one of page.querySelectorAll("style, script, title")) one.remove();
  for (const one of page.querySelectorAll("br, p, div, li, tr, h1, h2, h3, h4, h5, h6, table, caption")) one.after("\n");
  for (const one of page.querySelectorAll("td, th")) one.after("  ");
  // As in the chart: 10⁹ must not read as 109, and text that was struck out must not read as if it held.
  for (const one of page.querySelectorAll("sup")) one.before("^");
  for (const one of page.querySelectorAll("del, s, strike")) one.replaceWith("[✗ ", ...one.childNodes, "]");
  return (page.body.textContent ?? "").replaceAll("\u00a0", " ").replace(/ *\n\s*/g, "\n").trim();
}

// The program names the character set in the media type. Returns nothing if the browser does not know that one.
function decodeText(bytes: Uint8Array<ArrayBuffer>, type: string, isCut = false): string | undefined {
  try {
    return new TextDecoder(/charset="?([\w.:-]+)/i.exec(type)?.[1]).decode(bytes, { stream: isCut });
  } catch {
    return undefined;
  }
}

// Returns the text of a text file or a web page, and "" for any other media type.
export function textOf(bytes: Uint8Array<ArrayBuffer>, type: string): string {
  if (!/^(text\/|application\/xhtml)/.test(type)) return "";
  const text = decodeText(bytes, type) ?? "";
  return /html/.test(type) ? withoutMarkup(text) : text;
}

export interface FileText {
  text: string | undefined;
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

// Reads the beginning of a text.
export async function readText(response: Response, most: number): Promise<FileText> {
  const { bytes, isWhole } = await beginningOf(response, most);
  return { text: decodeText(bytes, response.headers.get("Content-Type") ?? "", !isWhole), isWhole };
}
