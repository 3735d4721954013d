// The browser's codecs are simulated: a lossless picture takes a byte for each pixel, and a lossy one far less.
import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";
import { attachmentOf } from "../../src/browser/files.ts";

const LIMIT = 262_144;
const GIF_FRAME = "\x00\x21\xf9\x04";

const sizes = new WeakMap<object, { width: number; height: number }>();
let scalings: ImageBitmapOptions[];

beforeEach(() => (scalings = []));

Object.assign(globalThis, {
  async createImageBitmap(source: object, options?: ImageBitmapOptions) {
    if (options?.resizeWidth) scalings.push(options);
    const size = options?.resizeWidth
      ? { width: options.resizeWidth, height: options.resizeHeight }
      : sizes.get(source);
    return size ? { ...size, close() {} } : Promise.reject(new DOMException("", "InvalidStateError"));
  },
  OffscreenCanvas: class {
    width: number;
    height: number;

    constructor(width: number, height: number) {
      this.width = width;
      this.height = height;
    }

    getContext = () => ({ drawImage() {}, fillRect() {} });

    convertToBlob = async ({ type = "image/png", quality }: ImageEncodeOptions = {}) =>
      new Blob([new Uint8Array(Math.ceil(this.width * this.height * (quality ? quality / 8 : 1)))], { type });
  },
});

function picture(name: string, width: number, height: number, content: string) {
  const file = new File([Buffer.from(content, "latin1")], name, { type: `image/${name.split(".")[1]}` });
  sizes.set(file, { width, height });
  return file;
}

const sent = async (file: File) => {
  const { body, headers, note } = await attachmentOf(file, LIMIT);
  const isUnchanged = Buffer.from(await file.bytes()).equals(body);
  return { size: `${headers.width} × ${headers.height}`, isUnchanged, note };
};

test("a long screenshot and an animation that fit keep their bytes", async () => {
  for (const [name, content] of [
    ["long.png", "pixels"],
    ["wave.gif", GIF_FRAME.repeat(2)],
    ["wave.webp", "RIFF....WEBPVP8X..........ANIM"],
  ]) {
    const expected = { size: "720 × 6000", isUnchanged: true, note: undefined };
    assert.deepEqual(await sent(picture(name, 720, 6_000, content)), expected, name);
  }
});

test("a picture that fits loses its metadata, and keeps its size", async () => {
  for (const [name, content] of [
    ["photo.jpeg", "Exif GPS"],
    ["shot.png", "eXIf GPS"],
  ]) {
    const expected = { size: "60 × 4000", isUnchanged: false, note: undefined };
    assert.deepEqual(await sent(picture(name, 60, 4_000, content)), expected, name);
  }
});

test("the sender learns that a screenshot lost quality with its metadata", async () => {
  assert.equal((await sent(picture("shot.png", 300, 4_000, "eXIf GPS"))).note, "Compressed to fit.");
});

test("a large photo is scaled smoothly and no more than it must be, and its sender is told", async () => {
  const { body, headers, note } = await attachmentOf(picture("photo.jpeg", 4_000, 3_000, "x".repeat(3_000_000)), LIMIT);

  assert.ok(body.length <= LIMIT && body.length > 0.8 * LIMIT, `${body.length} bytes`);
  assert.equal(note, `Reduced to ${headers.width} × ${headers.height} pixels to fit.`);
  assert.deepEqual([...new Set(scalings.map(({ resizeQuality }) => resizeQuality))], ["high"]);
});

test("the sender learns that a large GIF becomes a still", async () => {
  const { note } = await sent(picture("wave.gif", 400, 300, GIF_FRAME.repeat(100_000)));

  assert.equal(note, "Sent as a still picture, because the animation is larger than 262 kB.");
});

test("a HEIC photo that the browser cannot open is refused by that name, whatever its size and type", async () => {
  for (const [bytes, type] of [
    [10, "image/heic"],
    [2_000_000, ""],
  ] as const) {
    await assert.rejects(
      attachmentOf(new File([new Uint8Array(bytes)], "IMG_1.HEIC", { type }), LIMIT),
      /a HEIC photo.*JPEG/,
    );
  }
});

test("the sender learns that another unreadable picture goes as a file", async () => {
  const { contentType, note } = await attachmentOf(new File(["?"], "scan.tiff", { type: "image/tiff" }), LIMIT);

  assert.equal(contentType, "application/octet-stream");
  assert.match(note ?? "", /as a file/);
});
