import { dateTime } from "@peerlink/ui/format.ts";
import { usePoll } from "@peerlink/ui/hooks.ts";
import type { SignIn } from "peerlink";
import { useState } from "preact/hooks";
import { endAllSignIns, endSignIn, listSignIns } from "../model/access.ts";
import type { Operator } from "../model/operator.ts";
import { ConfirmButton } from "../ui/dialog.tsx";
import { polled } from "../ui/states.tsx";
import { LinkDialog } from "./link-dialog.tsx";

const METHODS: Record<string, string> = {
  link: "With a link",
  device: "From another device",
  provider: "Through the provider",
};

/**
 * The section of a peer's dialog that lists and ends the user's sign-ins, and creates a link for it. It loads again
 * when `version` changes.
 */
export function SignIns({
  operator,
  name,
  issuer,
  version,
  onChanged,
}: {
  operator: Operator;
  name: string;
  issuer: string;
  version: unknown;
  onChanged: () => void;
}) {
  const [creating, setCreating] = useState(false);
  const list = usePoll(() => listSignIns(operator, name), [version]);
  const entry = ({ id, method, label, created_at, expires_at }: SignIn) => (
    <li key={id}>
      <span class="two-lines">
        <b>
          {label && (
            <>
              <bdi>{label}</bdi>{" "}
            </>
          )}
          <code class="muted">{id}</code>
        </b>
        <span title={`Expires ${dateTime(expires_at)}`}>
          {METHODS[method] ?? "Signed in"} · {dateTime(created_at)}
        </span>
      </span>
      <ConfirmButton
        label={`End ${label || id}`}
        title="End this sign-in?"
        action={() => endSignIn(operator, name, id).finally(onChanged)}
        warning="The device is signed out at once."
      >
        End
      </ConfirmButton>
    </li>
  );
  return (
    <>
      <h3 class="divided">Sign-ins</h3>
      {polled(list, ({ sign_ins: signIns }) =>
        signIns.length > 0 ? (
          <ul class="entries" aria-label="Sign-ins">
            {signIns.map(entry)}
          </ul>
        ) : (
          <p class="muted">The user is not signed in.</p>
        ),
      )}
      <div class="row end changes">
        <button class="button small" onClick={() => setCreating(true)}>
          Create link
        </button>
        <ConfirmButton
          title="End all sign-ins?"
          action={() => endAllSignIns(operator, name).finally(onChanged)}
          warning="Every device is signed out at once. The user's unused links, and the API tokens that its sign-ins created, also end."
        >
          End all
        </ConfirmButton>
      </div>
      {creating && (
        <LinkDialog
          operator={operator}
          issuers={[issuer]}
          peer={name}
          onCreated={onChanged}
          onClose={() => setCreating(false)}
        />
      )}
    </>
  );
}
