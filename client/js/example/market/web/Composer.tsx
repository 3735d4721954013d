import type { Timeline, TimelineMessage } from "peerlink";
import { useState, type FormEvent } from "react";
import { BlobImage } from "./Photo";
import type { Session } from "./session";
import { useUpload } from "./upload";

export function Composer({
  session,
  timeline,
  editing,
  onDone,
}: {
  session: Session;
  timeline: Timeline;
  editing?: TimelineMessage;
  onDone: () => void;
}) {
  const [text, setText] = useState(editing?.text ?? "");
  const [file, setFile] = useState<File>();
  const { progress, attachment, error } =
    useUpload(session, timeline.name, file) ?? {};
  const isReady = Boolean(file ? attachment : text.trim());

  function type(value: string) {
    setText(value);
    timeline.signalTyping();
  }

  function send() {
    // The routers parse no text, so the page names the mentioned users.
    const words = text.toLowerCase().split(/[^@\w-]+/);
    return timeline.send(text, {
      mentions: session.people.filter((name) => words.includes(`@${name}`)),
      headers: attachment && { attachments: JSON.stringify([attachment]) },
    });
  }

  function submit(event: FormEvent) {
    event.preventDefault();
    void (editing ? timeline.edit(editing.id, text) : send());
    setText("");
    setFile(undefined);
    onDone();
  }

  return (
    <form className="composer" onSubmit={submit}>
      {file && (
        <div className="upload">
          {!error && <BlobImage blob={file} alt="Preview" />}
          {!error && <progress aria-label="Upload" value={progress ?? 0} />}
          {error && <span role="alert">{error.message}</span>}
          <button type="button" onClick={() => setFile(undefined)}>
            Remove
          </button>
        </div>
      )}
      {!editing && (
        <label className="attach">
          Photo
          <input
            type="file"
            accept="image/jpeg,image/png,image/gif,image/webp"
            onChange={({ target }) => {
              setFile(target.files?.[0]);
              target.value = "";
            }}
          />
        </label>
      )}
      <input
        aria-label="Message"
        placeholder="Message, or ask @assistant"
        maxLength={2_000}
        value={text}
        onChange={(event) => type(event.target.value)}
      />
      {editing && (
        <button type="button" onClick={onDone}>
          Cancel
        </button>
      )}
      <button className="primary" disabled={!isReady}>
        {editing ? "Save" : "Send"}
      </button>
    </form>
  );
}
