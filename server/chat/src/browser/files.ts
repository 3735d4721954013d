// Turns a file into the body of a message.
import { fileSize } from "@peerlink/ui/format.ts";
import type { Attachment } from "../model/drafts.ts";
import { safeName } from "../model/messages.ts";
import { Refusal } from "../model/words.ts";
import { fitted } from "./pictures.ts";

const bytesOf = async (blob: Blob) => new Uint8Array(await blob.arrayBuffer());

/** A picture is made to fit, and any other file keeps its bytes. */
export async function attachmentOf(file: File, bytesMax: number): Promise<Attachment> {
  const filename = safeName(file.name);
  // Windows gives these photos no type.
  const isHeic = /^image\/hei[cf]/.test(file.type) || /\.hei[cf]$/i.test(filename);
  const isRaster = isHeic || (file.type.startsWith("image/") && file.type !== "image/svg+xml");
  const picture = isRaster ? await createImageBitmap(file).catch(() => undefined) : undefined;
  if (picture) {
    const { blob, width, height, note } = await fitted(file, picture, bytesMax).finally(() => picture.close());
    const renamed = `${filename.replace(/\.\w+$/, "")}.${blob.type.slice("image/".length)}`;
    const headers = { filename: renamed, width: String(width), height: String(height) };
    return { body: await bytesOf(blob), contentType: blob.type, headers, note };
  }
  if (isHeic) {
    throw new Refusal(`${filename} is a HEIC photo, which this browser cannot open. Save it as JPEG, and attach that.`);
  }
  if (file.size > bytesMax) {
    throw new Refusal(`${filename} is larger than ${fileSize(bytesMax)}. Share a link to it instead.`);
  }
  const note = isRaster ? "This browser cannot open it, so it is sent as a file, with any location in it." : undefined;
  return { body: await bytesOf(file), contentType: "application/octet-stream", headers: { filename }, note };
}

/** Downloads a file. Its type never reaches the browser, because HTML and SVG can hold scripts. */
export function download({ name, bytes }: { name: string; bytes: Uint8Array<ArrayBuffer> }) {
  const href = URL.createObjectURL(new Blob([bytes], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
