import { counted } from "@peerlink/ui/format.ts";
import { usePoll } from "@peerlink/ui/hooks.ts";
import { useState } from "preact/hooks";
import { listTokens, revokeToken } from "../model/access.ts";
import type { Operator } from "../model/operator.ts";
import { listPending, lockPeer, type Peer } from "../model/peers.ts";
import { ConfirmButton, Dialog } from "../ui/dialog.tsx";
import { Secret } from "../ui/forms.tsx";
import { polled } from "../ui/states.tsx";
import { TokenList } from "../ui/token-list.tsx";
import { EraseDialog } from "./erase-dialog.tsx";
import { SignIns } from "./sign-ins.tsx";
import { Suspension } from "./suspension.tsx";

const PENDING_SHOWN = 5;

/** `signInIssuer` is the peer's issuer, if the routers sign its users in. */
export function PeerDialog({
  operator,
  peer,
  onLocked,
  onSuspension,
  signInIssuer,
  onLinksChanged,
  onErased,
  onClose,
}: {
  operator: Operator;
  peer: Peer;
  onLocked: () => void;
  onSuspension: () => void;
  signInIssuer?: string;
  onLinksChanged: () => void;
  onErased: () => void;
  onClose: () => void;
}) {
  const { name } = peer;
  const [code, setCode] = useState("");
  const [erasing, setErasing] = useState(false);

  const pending = usePoll(() => listPending(operator, name, PENDING_SHOWN), []);
  // A sign-in is also an API token, so a change to either list reloads both.
  const [changes, setChanges] = useState(0);
  const onChanged = () => {
    setChanges((count) => count + 1);
    onLinksChanged();
  };
  const tokens = usePoll(() => listTokens(operator, name), [changes]);
  const revoke = (id: string) => revokeToken(operator, name, id).then(onChanged);
  const lock = async () => {
    setCode((await lockPeer(operator, name)).code);
    onLocked();
    onChanged();
  };
  const message = ({ id, sender }: { id: string; sender: string }) => (
    <li>
      <a class="mono" href={`#/trace/${id}`} title="Trace">
        {id}
      </a>
      <span class="muted">from {sender}</span>
    </li>
  );

  return (
    <Dialog title={name} onClose={onClose}>
      <h3>Backlog</h3>
      {polled(pending, ({ messages, waiting, more }) =>
        waiting === 0 ? (
          <p class="muted">No messages are waiting.</p>
        ) : (
          <>
            <p class="muted">
              {more && "At least "}
              {counted(waiting, "unconfirmed message")}, oldest first.
            </p>
            <ul class="entries">{messages.map(message)}</ul>
          </>
        ),
      )}
      {signInIssuer && (
        <SignIns operator={operator} name={name} issuer={signInIssuer} version={changes} onChanged={onChanged} />
      )}
      <h3 class="divided">API tokens</h3>
      <p class="muted">Revoking a token also pauses its webhooks and fails its schedules.</p>
      {polled(tokens, (page) => (
        <TokenList tokens={page.tokens} revoke={revoke} />
      ))}
      {peer.credential === "issuer" && <Suspension operator={operator} peer={peer} onChanged={onSuspension} />}
      <h3 class="divided">Lost or stolen credentials</h3>
      {code ? (
        <Secret label={`${name} is locked. This code recovers the name.`} value={code} />
      ) : (
        <div class="row spread">
          <p class="muted">
            Locking ends all credentials, webhooks and schedules. The peer keeps its inbox, groups and history.
          </p>
          <ConfirmButton
            title={`Lock ${name}?`}
            action={lock}
            warning="The peer's sessions end at once. You get a code with which its owner can recover the name."
          >
            Lock name
          </ConfirmButton>
        </div>
      )}
      <h3 class="divided">Erasure</h3>
      <div class="row spread">
        <p class="muted">Erasing deletes the peer and everything that it sent.</p>
        <button class="button small danger changes" onClick={() => setErasing(true)}>
          Erase peer
        </button>
      </div>
      {erasing && <EraseDialog operator={operator} name={name} onErased={onErased} onClose={() => setErasing(false)} />}
    </Dialog>
  );
}
