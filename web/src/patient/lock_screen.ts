// Paints the emergency card as a picture for a phone's lock screen.
import { qrPath } from "../parts/qr.tsx";
import { say } from "../words/patient.ts";

// Breaks a text into lines that fit.
function lines(context: CanvasRenderingContext2D, text: string, width: number): string[] {
  const all = [""];
  for (const part of text.match(/\p{Script=Han}|[^\s\p{Script=Han}]+\s*|\s+/gu) ?? []) {
    if (context.measureText(all.at(-1) + part).width > width) all.push("");
    all[all.length - 1] += part;
  }
  return all;
}

// Paints the card for a phone held upright. Its upper third is left to the clock.
export function paintLockScreen(cardCode: string, name: string, details: string[] = []): Promise<Blob> {
  const [width, height, margin] = [1080, 1920, 120];
  const canvas = document.createElement("canvas");
  canvas.width = width;
  canvas.height = height;
  const context = canvas.getContext("2d");
  if (!context) throw new Error("no canvas");
  const rectangle = (colour: string, ...place: [number, number, number, number]) => {
    context.fillStyle = colour;
    context.fillRect(...place);
  };
  rectangle("#0d6354", 0, 0, width, height);
  context.fillStyle = "#fff";
  context.textAlign = "center";
  const fontOf = (size: number) => `600 ${size}px system-ui, sans-serif`;
  const rowsOf = (text: string, size: number) => {
    context.font = fontOf(size);
    return text ? lines(context, text, width - 2 * margin).map((line) => ({ line, size })) : [];
  };
  const rows = [
    ...rowsOf(say("purse_head"), 72),
    ...rowsOf(name, 52),
    ...details.flatMap((line) => rowsOf(line, 40)),
    ...rowsOf(say("purse_text"), 40),
    ...rowsOf(cardCode.replace(/:(?=[^:]*-)/, ": "), 34),
  ];
  // A long text begins higher, so that the code stays whole.
  let y = Math.min(660, 1240 - rows.reduce((sum, row) => sum + row.size * 1.35, 0));
  for (const row of rows) {
    context.font = fontOf(row.size);
    context.fillText(row.line, width / 2, y);
    y += row.size * 1.35;
  }

  const code = qrPath(cardCode);
  const size = 560;
  context.translate((width - size) / 2, y);
  rectangle("#fff", 0, 0, size, size);
  context.scale(size / code.size, size / code.size);
  context.fillStyle = "#000";
  context.fill(new Path2D(code.path));
  return new Promise((resolve, reject) => canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error("no picture"))), "image/png"));
}
