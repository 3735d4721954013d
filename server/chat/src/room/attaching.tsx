import { Icon, IconButton } from "@peerlink/ui/icon.tsx";
import { useState } from "preact/hooks";
import { attachmentOf } from "../browser/files.ts";
import { useChat } from "../context.ts";
import type { Attachment } from "../model/drafts.ts";
import { isPicture, safeName } from "../model/messages.ts";
import { Refusal } from "../model/words.ts";
import { usePictureUrl } from "./attachments.tsx";

/**
 * The files that wait in a draft until the message is sent.
 * @param onUploaded gets Markdown for a file that the page has stored elsewhere
 */
export function useAttaching(key: string, onUploaded: (link: string) => void) {
  const { session, host, overlays } = useChat();
  const { drafts } = session;
  const [preparing, setPreparing] = useState(0);
  const ready = drafts.files(key);

  const prepare = async (file: File) => {
    const name = safeName(file.name);
    const address = await host
      .upload?.(file)
      .catch((error) => Promise.reject(new Refusal(`${name} could not be uploaded. ${error?.message ?? ""}`)));
    if (address) onUploaded(`[${name.replace(/[[\]*_`<]/g, "\\$&")}](<${new URL(address, location.href).href}>)`);
    else drafts.attach(key, await attachmentOf(file, await host.bodyBytesMax()));
  };
  const add = async (files: File[]) => {
    try {
      drafts.requireRoom(key, files.length);
    } catch (error) {
      return overlays.fail(error);
    }
    setPreparing((count) => count + 1);
    for (const file of files) await prepare(file).catch(overlays.fail);
    setPreparing((count) => count - 1);
  };
  const list = (ready.length > 0 || preparing > 0) && (
    <div class="attached">
      {ready.map(({ id, attachment }) => (
        <Chip key={id} attachment={attachment} onRemove={() => drafts.detach(id)} />
      ))}
      {preparing > 0 && <span class="spinner" role="status" aria-label="Preparing the file" />}
    </div>
  );
  return { isBusy: preparing > 0, add, list };
}

function Chip({ attachment, onRemove }: { attachment: Attachment; onRemove: () => void }) {
  const { body, contentType, headers, note } = attachment;
  const { url } = usePictureUrl(isPicture(contentType) ? async () => body : undefined, contentType, []);
  return (
    <span class="chip">
      {url ? <img src={url} alt="" /> : <Icon name="file" />}
      <span class="about">
        <bdi>{headers.filename}</bdi>
        {note && <small role="status">{note}</small>}
      </span>
      <IconButton icon="close" label={`Remove ${headers.filename}`} onClick={onRemove} />
    </span>
  );
}
