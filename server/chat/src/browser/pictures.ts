// Makes a picture fit into a message. It loses its metadata, and otherwise only what it must.
import { fileSize } from "@peerlink/ui/format.ts";
import { Refusal } from "../model/words.ts";

interface Fitted {
  blob: Blob;
  width: number;
  height: number;
  note?: string;
}

/** The largest canvas on an iPhone, and the longest side of a WebP picture. */
const PIXELS_MAX = 4_096 * 4_096;
const EDGE_MAX = 16_383;
const PIXELS_MIN = 100 * 100;
const HIGH_QUALITY = 0.9;
const LOW_QUALITY = 0.7;
const COMPRESSED = "Compressed to fit.";
/** A file shows within this many bytes whether it is animated. */
const INSPECTED_BYTES = 4 << 20;

/** The names of the parts that can hold a place, a time or an author, for the formats that may be sent as they are. */
const METADATA: Record<string, RegExp | undefined> = {
  "image/png": /eXIf|tEXt|iTXt|zTXt/,
  "image/webp": /EXIF|XMP /,
  "image/avif": /Exif|rdf\+xml/,
};
const ANIMATION: Record<string, (content: string) => boolean> = {
  "image/gif": (content) => content.split("\x00!ù\x04", 3).length > 2,
  "image/png": (content) => content.split("IDAT", 1)[0].includes("acTL"),
  "image/webp": (content) => content.startsWith("ANIM", 30) || content.includes("ANMF"),
  "image/avif": (content) => content.startsWith("avis", 8),
};

export async function fitted(file: File, picture: ImageBitmap, bytesMax: number): Promise<Fitted> {
  const { width, height } = picture;
  const content = new TextDecoder("latin1").decode(await file.slice(0, INSPECTED_BYTES).arrayBuffer());
  const isAnimated = ANIMATION[file.type]?.(content) ?? false;
  const fits = file.size <= bytesMax;
  const isBare = file.size <= INSPECTED_BYTES && METADATA[file.type]?.test(content) === false;
  if (fits && (isBare || isAnimated || file.type === "image/gif")) return { blob: file, width, height };

  const result = await encodedToFit(picture, bytesMax, file.type === "image/png" && fits);
  if (isAnimated) {
    return { ...result, note: `Sent as a still picture, because the animation is larger than ${fileSize(bytesMax)}.` };
  }
  if (result.width < width || result.height < height) {
    return { ...result, note: `Reduced to ${result.width} × ${result.height} pixels to fit.` };
  }
  return fits ? result : { ...result, note: COMPRESSED };
}

/** Gives up quality first, and then pixels. */
async function encodedToFit(picture: ImageBitmap, bytesMax: number, triesLossless: boolean): Promise<Fitted> {
  const pixels = picture.width * picture.height;
  let scale = Math.min(1, Math.sqrt(PIXELS_MAX / pixels), EDGE_MAX / Math.max(picture.width, picture.height));
  let qualities = triesLossless ? [undefined, HIGH_QUALITY, LOW_QUALITY] : [HIGH_QUALITY, LOW_QUALITY];
  do {
    const canvas = await drawn(picture, scale);
    let bytes = 0;
    for (const quality of qualities) {
      const blob = await encoded(canvas, quality);
      const note = quality === qualities[0] ? undefined : COMPRESSED;
      if (blob.size <= bytesMax) return { blob, width: canvas.width, height: canvas.height, note };
      bytes = blob.size;
    }
    // The size of a file is roughly proportional to its pixels.
    scale *= 0.95 * Math.sqrt(bytesMax / bytes);
    qualities = [LOW_QUALITY];
  } while (pixels * scale * scale >= PIXELS_MIN);
  throw new Refusal("This picture cannot be made small enough. Share a link to it instead.");
}

async function drawn(picture: ImageBitmap, scale: number) {
  const [resizeWidth, resizeHeight] = [picture.width, picture.height].map((side) =>
    Math.max(1, Math.floor(side * scale)),
  );
  // Firefox ignores the smoothing quality of a canvas, and would turn fine patterns into moiré.
  const scaled = scale < 1 && (await createImageBitmap(picture, { resizeWidth, resizeHeight, resizeQuality: "high" }));
  const canvas = new OffscreenCanvas(resizeWidth, resizeHeight);
  canvas.getContext("2d")?.drawImage(scaled || picture, 0, 0, resizeWidth, resizeHeight);
  if (scaled) scaled.close();
  return canvas;
}

/** @param quality undefined for no loss */
async function encoded(canvas: OffscreenCanvas, quality: number | undefined) {
  if (!quality) return canvas.convertToBlob({ type: "image/png" });
  const webp = await canvas.convertToBlob({ type: "image/webp", quality });
  if (webp.type === "image/webp") return webp;
  // Safari encodes no WebP, and JPEG would turn transparent areas black.
  const context = canvas.getContext("2d") as OffscreenCanvasRenderingContext2D;
  context.globalCompositeOperation = "destination-over";
  context.fillStyle = "white";
  context.fillRect(0, 0, canvas.width, canvas.height);
  return canvas.convertToBlob({ type: "image/jpeg", quality });
}
