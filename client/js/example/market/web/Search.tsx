import { useState, type FormEvent } from "react";
import type { Hit } from "../search";
import type { Session } from "./session";

export function Search({
  session,
  room,
  onOpen,
}: {
  session: Session;
  room: string;
  onOpen: (hit: Hit) => void;
}) {
  const [phrase, setPhrase] = useState("");
  const [result, setResult] = useState<Hit[] | Error | "searching">();

  function submit(event: FormEvent) {
    event.preventDefault();
    if (result === "searching") return;
    setResult(phrase ? "searching" : undefined);
    if (phrase) session.search(room, phrase).then(setResult, setResult);
  }

  function open(hit: Hit) {
    setResult(undefined);
    onOpen(hit);
  }

  return (
    <form className="search" role="search" onSubmit={submit}>
      <input
        type="search"
        aria-label="Search"
        placeholder="Search this channel"
        value={phrase}
        onChange={(event) => setPhrase(event.target.value)}
      />
      {result === "searching" && <small>Searching…</small>}
      {result instanceof Error && <p role="alert">{result.message}</p>}
      {Array.isArray(result) && result.length === 0 && <small>No hits.</small>}
      {Array.isArray(result) &&
        result.map((hit) => (
          <button key={hit.id} type="button" onClick={() => open(hit)}>
            {hit.text}
          </button>
        ))}
    </form>
  );
}
