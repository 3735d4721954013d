import { dateTime } from "@peerlink/ui/format.ts";
import type { TokenInfo } from "peerlink";
import { ConfirmButton } from "./dialog.tsx";

export function TokenList({ tokens, revoke }: { tokens: TokenInfo[]; revoke: (id: string) => Promise<unknown> }) {
  if (tokens.length === 0) return <p class="muted">There are no API tokens.</p>;
  const entry = ({ id, label, scopes, created_at, expires_at }: TokenInfo) => (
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
        <span>
          {scopes.join(", ")} · {expires_at ? `expires ${dateTime(expires_at)}` : `created ${dateTime(created_at)}`}
        </span>
      </span>
      <ConfirmButton
        title="Revoke this token?"
        action={() => revoke(id)}
        warning="Its sessions end at once. If the peer has no other token or key, only an operator can recover its name."
      >
        Revoke
      </ConfirmButton>
    </li>
  );
  return (
    <ul class="entries" aria-label="API tokens">
      {tokens.map(entry)}
    </ul>
  );
}
