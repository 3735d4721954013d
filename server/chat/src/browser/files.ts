// Turns a file into the body of a message.
import { fileSize } from "@peerlink/ui/format.ts";
import { safeName } from "../model/messages.ts";
import { Refusal } from "../model/words.ts";

export interface Attachment {
  body: Uint8Array<ArrayBuffer>;
  contentType: string;
  headers: Record<string, string>;
}

const EDGE_MAX = 2_048;
const EDGE_MIN = 200;
const QUALITIES = [0.85, 0.7];

const bytesOf = async (blob: Blob) => new Uint8Array(await blob.arrayBuffer());

/**
 * Re-encodes a picture until it fits, which also removes its metadata. A GIF that fits keeps its animation, and any
 * other file its bytes.
 */
export async function attachmentOf(file: File, bytesMax: number): Promise<Attachment> {
  const filename = safeName(file.name);
  const isRaster = file.type.startsWith("image/") && file.type !== "image/svg+xml";
  const picture = isRaster ? await createImageBitmap(file).catch(() => undefined) : undefined;
  if (picture) {
    const keepsBytes = file.type === "image/gif" && file.size <= bytesMax;
    const { blob, width, height } = keepsBytes
      ? { blob: file, width: picture.width, height: picture.height }
      : await shrunk(picture, bytesMax);
    picture.close();
    const renamed = `${filename.replace(/\.\w+$/, "")}.${blob.type.slice("image/".length)}`;
    return {
      body: await bytesOf(blob),
      contentType: blob.type,
      headers: { filename: renamed, width: String(width), height: String(height) },
    };
  }
  if (file.size > bytesMax) {
    throw new Refusal(`${filename} is larger than ${fileSize(bytesMax)}. Share a link to it instead.`);
  }
  return { body: await bytesOf(file), contentType: "application/octet-stream", headers: { filename } };
}

async function shrunk(picture: ImageBitmap, bytesMax: number) {
  const longest = Math.max(picture.width, picture.height);
  for (let edge = Math.min(longest, EDGE_MAX); ; edge *= 0.75) {
    const [width, height] = [picture.width, picture.height].map((side) =>
      Math.max(1, Math.round((side * edge) / longest)),
    );
    for (const quality of QUALITIES) {
      const blob = await encoded(picture, width, height, quality);
      if (blob.size <= bytesMax) return { blob, width, height };
    }
    if (edge < EDGE_MIN) throw new Refusal("This picture cannot be made small enough. Share a link to it instead.");
  }
}

async function encoded(picture: ImageBitmap, width: number, height: number, quality: number) {
  const canvas = new OffscreenCanvas(width, height);
  const context = canvas.getContext("2d") as OffscreenCanvasRenderingContext2D;
  context.imageSmoothingQuality = "high";
  context.drawImage(picture, 0, 0, width, height);
  const webp = await canvas.convertToBlob({ type: "image/webp", quality });
  if (webp.type === "image/webp") return webp;
  // Safari encodes no WebP, and JPEG would turn transparent areas black.
  context.globalCompositeOperation = "destination-over";
  context.fillStyle = "white";
  context.fillRect(0, 0, width, height);
  return canvas.convertToBlob({ type: "image/jpeg", quality });
}

/** Downloads a file. Its type never reaches the browser, because HTML and SVG can hold scripts. */
export function download({ name, bytes }: { name: string; bytes: Uint8Array<ArrayBuffer> }) {
  const href = URL.createObjectURL(new Blob([bytes], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
