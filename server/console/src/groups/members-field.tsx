import { counted } from "@peerlink/ui/format.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import type { PutResult } from "../model/groups.ts";
import { VERBATIM } from "../ui/forms.tsx";

const SKIPPED_SHOWN = 5;

export function MembersField({ required }: { required?: boolean }) {
  return (
    <label>
      Users, one subject or peer name per line
      <textarea name="members" rows={3} required={required} {...VERBATIM} />
    </label>
  );
}

export function Skipped({ result }: { result: PutResult | undefined }) {
  if (!result?.skipped.length) return null;
  const shown = result.skipped.slice(0, SKIPPED_SHOWN).map(({ name, reason }) => `${name} (${reason})`);
  const more = result.skipped.length > SKIPPED_SHOWN ? ", and others" : "";
  return (
    <ErrorNote error={`${counted(result.skipped.length, "user")} could not be added: ${shown.join(", ")}${more}.`} />
  );
}
