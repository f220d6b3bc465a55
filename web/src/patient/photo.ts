// Decodes photos with the browser's own decoders, for a preview or to convert them.

// Draws a picture upright and on white, no larger than `side`. Returns false if the browser cannot decode the file.
export async function drawPhoto(file: Blob, canvas: HTMLCanvasElement, side: number): Promise<boolean> {
  const bitmap = await createImageBitmap(file).catch(() => undefined);
  const context = canvas.getContext("2d");
  if (!bitmap || !context) return false;
  const scale = Math.min(1, side / Math.max(bitmap.width, bitmap.height));
  canvas.width = Math.ceil(bitmap.width * scale);
  canvas.height = Math.ceil(bitmap.height * scale);
  context.fillStyle = "white";
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.imageSmoothingQuality = "high";
  context.drawImage(bitmap, 0, 0, canvas.width, canvas.height);
  bitmap.close();
  return true;
}

const beginningOf = async (file: Blob) => String.fromCharCode(...new Uint8Array(await file.slice(0, 12).arrayBuffer()));

export const isHeic = async (file: Blob) => /ftyp(hei[cx]|mif1)$/.test(await beginningOf(file));

// Returns nothing if the browser cannot decode the file, or would keep only the first of its pages (PDF, GIF, TIFF).
export async function asJpeg(file: Blob): Promise<File | undefined> {
  const largestCanvas = 4096; // on iOS
  const canvas = document.createElement("canvas");
  if (/^(%PDF|GIF|II|MM)/.test(await beginningOf(file)) || !(await drawPhoto(file, canvas, largestCanvas))) return undefined;
  const jpeg = await new Promise<Blob | null>((done) => canvas.toBlob(done, "image/jpeg", 0.92));
  return jpeg ? new File([jpeg], "photo.jpg") : undefined;
}
