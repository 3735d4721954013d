import { useEffect, useState } from "react";
import type { Attachment } from "../attachments";
import type { Session } from "./session";

interface Upload {
  file: File;
  progress?: number;
  attachment?: Attachment;
  error?: Error;
}

/** Uploads a file as soon as it is chosen. Another file, or none, cancels the upload. */
export function useUpload(session: Session, room: string, file?: File) {
  const [upload, setUpload] = useState<Upload>();

  useEffect(() => {
    if (!file) return;
    const request = new XMLHttpRequest(); // Unlike fetch, it reports an upload's progress.
    let cancelled = false;
    const fail = (message: string) =>
      setUpload({ file, error: new Error(message) });
    request.upload.onprogress = ({ loaded, total }) =>
      setUpload({ file, progress: loaded / total });
    request.onerror = () => fail("The upload failed.");
    request.onload = () => {
      if (request.status !== 200) return fail(request.responseText);
      const attachment = JSON.parse(request.responseText) as Attachment;
      setUpload({ file, progress: 1, attachment });
    };
    createImageBitmap(file).then(
      (image) => {
        const query = `room=${room}&width=${image.width}&height=${image.height}`;
        image.close();
        if (cancelled) return;
        request.open("POST", `/api/photos?${query}`);
        request.setRequestHeader("X-User", session.user);
        request.send(file);
      },
      () => cancelled || fail("This file is not a photo."),
    );
    return () => {
      cancelled = true;
      request.abort();
    };
  }, [session, room, file]);

  return upload?.file === file ? upload : undefined;
}
