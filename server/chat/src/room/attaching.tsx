import { Icon, IconButton } from "@peerlink/ui/icon.tsx";
import { useState } from "preact/hooks";
import { type Attachment, attachmentOf } from "../browser/files.ts";
import { useChat } from "../context.ts";
import { isPicture, safeName } from "../model/messages.ts";
import { Refusal } from "../model/words.ts";
import { usePictureUrl } from "./attachments.tsx";

const ATTACHMENTS_MAX = 10;

/**
 * The files that wait in a composer until the message is sent.
 * @param onUploaded gets Markdown for a file that the page has stored elsewhere
 */
export function useAttaching(onUploaded: (link: string) => void) {
  const { host, overlays } = useChat();
  const [ready, setReady] = useState<Attachment[]>([]);
  const [preparing, setPreparing] = useState(0);

  const add = async (files: File[]) => {
    if (ready.length + files.length > ATTACHMENTS_MAX) {
      return overlays.fail(new Refusal(`Attach at most ${ATTACHMENTS_MAX} files at a time.`));
    }
    setPreparing((count) => count + 1);
    for (const file of files) {
      try {
        const address = await host
          .upload?.(file)
          .catch((error) =>
            Promise.reject(new Refusal(`${safeName(file.name)} could not be uploaded. ${error?.message ?? ""}`)),
          );
        if (address) {
          onUploaded(
            `[${safeName(file.name).replace(/[[\]\\*_`<]/g, "\\$&")}](<${new URL(address, location.href).href}>)`,
          );
        } else {
          const attachment = await attachmentOf(file, await host.bodyBytesMax());
          setReady((others) => [...others, attachment]);
        }
      } catch (error) {
        overlays.fail(error);
      }
    }
    setPreparing((count) => count - 1);
  };
  const list = (ready.length > 0 || preparing > 0) && (
    <div class="attached">
      {ready.map((each) => (
        <Chip key={each} attachment={each} onRemove={() => setReady(ready.filter((other) => other !== each))} />
      ))}
      {preparing > 0 && <span class="spinner" role="status" aria-label="Preparing the file" />}
    </div>
  );
  return { ready, isBusy: preparing > 0, add, clear: () => setReady([]), list };
}

function Chip({
  attachment: { body, contentType, headers },
  onRemove,
}: {
  attachment: Attachment;
  onRemove: () => void;
}) {
  const { url } = usePictureUrl(isPicture(contentType) ? async () => body : undefined, contentType, []);
  return (
    <span class="chip">
      {url ? <img src={url} alt="" /> : <Icon name="file" />}
      <span class="label">
        <bdi>{headers.filename}</bdi>
      </span>
      <IconButton icon="close" label={`Remove ${headers.filename}`} onClick={onRemove} />
    </span>
  );
}
