import type { usePages } from "@peerlink/ui/hooks.ts";
import { useRef, useState } from "preact/hooks";
import { duration } from "../model/format.ts";

/** Attributes of an input for a name or an id, which a phone's keyboard must not correct. */
export const VERBATIM = { autocomplete: "off", autocapitalize: "none", spellcheck: false } as const;

/** A row of mutually exclusive choices. */
export function Choice({
  label,
  options,
  value,
  onChange,
}: {
  label: string;
  options: Record<string, string>;
  value: string;
  onChange: (value: string) => void;
}) {
  return (
    <div class="choice" role="group" aria-label={label}>
      {Object.entries(options).map(([key, text]) => (
        <button type="button" aria-pressed={key === value} onClick={() => onChange(key)}>
          {text}
        </button>
      ))}
    </div>
  );
}

/** A token or a code that the routers show only once. */
export function Secret({ label, value }: { label: string; value: string }) {
  const input = useRef<HTMLInputElement>(null);
  const [copied, setCopied] = useState("");
  const copy = () => {
    input.current?.select();
    // Without HTTPS there is no clipboard API, and the user copies the selection.
    navigator.clipboard?.writeText(value).then(
      () => setCopied(value),
      () => {},
    );
  };
  return (
    <div class="secret">
      <p>{label} Copy it now, because it is not shown again.</p>
      <div class="row">
        <input ref={input} class="mono" readonly aria-label={label} value={value} />
        <button type="button" class="button" onClick={copy}>
          {copied === value ? "Copied" : "Copy"}
        </button>
      </div>
    </div>
  );
}

export function Pager({
  pages,
  next,
}: {
  pages: Omit<ReturnType<typeof usePages>, "reset">;
  next: string | null | undefined;
}) {
  if (!next && !pages.after) return null;
  return (
    <div class="row end pager">
      <button class="button small" disabled={!pages.after} onClick={pages.previous}>
        Previous
      </button>
      <button class="button small" disabled={!next} onClick={() => next && pages.next(next)}>
        Next
      </button>
    </div>
  );
}

/**
 * The retention of a group or a queue. An empty field changes nothing.
 * @param props the current value
 */
export function RetentionField({ ms }: { ms?: number }) {
  return (
    <label>
      Retention{ms ? ` (now ${duration(ms)})` : ""}
      <input name="retention" placeholder="Such as 12h, 3d or default" {...VERBATIM} />
    </label>
  );
}
