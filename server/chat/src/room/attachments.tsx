// Pictures and files. A list omits their bytes, so each is read when it is needed.
import { Dialog } from "@peerlink/ui/dialog.tsx";
import { fileSize } from "@peerlink/ui/format.ts";
import { useAction, useSeen } from "@peerlink/ui/hooks.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import type { TimelineItem } from "peerlink";
import { useEffect, useRef, useState } from "preact/hooks";
import { download } from "../browser/files.ts";
import { useChat } from "../context.ts";
import { mediaType, readBody, safeName } from "../model/messages.ts";

const WIDTH_MAX = 420;
const HEIGHT_MAX = 320;
const SIDE_MIN = 48;

/**
 * Returns an address for a picture's bytes while the component lives. `failed` is set if they cannot be read.
 * @param read undefined until they are needed
 * @param contentType one that `isPicture` accepts
 */
export function usePictureUrl(
  read: (() => Promise<Uint8Array<ArrayBuffer>>) | undefined,
  contentType: string,
  inputs: unknown[],
) {
  const [state, setState] = useState<{ url?: string; failed?: boolean }>({});
  useEffect(() => {
    let current = true;
    let url = "";
    read?.().then(
      (bytes) =>
        current && setState({ url: (url = URL.createObjectURL(new Blob([bytes], { type: mediaType(contentType) }))) }),
      () => current && setState({ failed: true }),
    );
    return () => {
      current = false;
      if (url) URL.revokeObjectURL(url);
    };
  }, [read !== undefined, ...inputs]);
  return state;
}

/** The frame has its final size before the bytes arrive, so that they move no text. */
function frameOf(headers: Record<string, string>) {
  const [width, height] = [headers.width, headers.height].map(Number);
  if (!(width > 0 && height > 0 && width * height < Infinity)) return { width: "320px", aspectRatio: "4 / 3" };
  const scale = Math.min(1, WIDTH_MAX / width, HEIGHT_MAX / height);
  const [shownWidth, shownHeight] = [width, height].map((side) => Math.max(SIDE_MIN, Math.round(side * scale)));
  return { width: `${shownWidth}px`, aspectRatio: `${shownWidth} / ${shownHeight}` };
}

export function Picture({ message }: { message: TimelineItem }) {
  const { session, overlays, host } = useChat();
  const frame = useRef<HTMLButtonElement>(null);
  const [attempts, setAttempts] = useState(0);
  const read = () => readBody(session, message);
  const { url, failed } = usePictureUrl(useSeen(frame) ? read : undefined, message.contentType, [
    attempts,
    !message.pending && message.editedAt?.getTime(),
  ]);
  const name = safeName(message.headers.filename ?? "picture");
  const onClick = () => {
    if (failed) setAttempts(attempts + 1);
    else if (host.openFile && !message.pending) {
      read().then(
        (bytes) => host.openFile?.({ id: message.id, name, contentType: message.contentType, bytes }),
        overlays.fail,
      );
    } else overlays.open(PictureDialog, { name, contentType: message.contentType, read });
  };
  return (
    <button
      ref={frame}
      type="button"
      class="picture"
      style={frameOf(message.headers)}
      aria-label={failed ? undefined : `Picture: ${name}`}
      onClick={onClick}
    >
      {url && <img src={url} alt="" />}
      {failed && "Load the picture again"}
    </button>
  );
}

function PictureDialog({
  name,
  contentType,
  read,
  onClose,
}: {
  name: string;
  contentType: string;
  read: () => Promise<Uint8Array<ArrayBuffer>>;
  onClose: () => void;
}) {
  const { overlays } = useChat();
  const { url, failed } = usePictureUrl(read, contentType, []);
  const [isFull, setFull] = useState(false);
  return (
    <Dialog title={name} kind="wide" onClose={onClose}>
      {failed && <p>The picture could not be loaded. Check your connection, and open it again.</p>}
      <div class={isFull ? "viewer full" : "viewer"} tabindex={isFull ? 0 : undefined}>
        {url && <img src={url} alt={name} onClick={() => setFull(!isFull)} />}
      </div>
      <div class="row end">
        <button class="button" onClick={() => setFull(!isFull)}>
          {isFull ? "Fit to screen" : "Full size"}
        </button>
        <button class="button" onClick={() => read().then((bytes) => download({ name, bytes }), overlays.fail)}>
          Download
        </button>
      </div>
    </Dialog>
  );
}

export function FileCard({ message }: { message: TimelineItem }) {
  const { session, overlays, host } = useChat();
  const name = safeName(message.headers.filename);
  const open = useAction(async () => {
    const file = { id: message.pending ? "" : message.id, name, contentType: message.contentType };
    await readBody(session, message).then((bytes) => (host.openFile ?? download)({ ...file, bytes }), overlays.fail);
  });
  return (
    <button type="button" class="file" aria-busy={open.busy} onClick={open.run}>
      <Icon name="file" />
      <span class="two-lines">
        <b>
          <bdi>{name}</bdi>
        </b>
        <span>{fileSize((!message.pending && message.omittedBytes) || message.body.length)}</span>
      </span>
    </button>
  );
}
