import { type ChatSession, readOwnProfile } from "@peerlink/chat";
import { fieldsOf } from "@peerlink/ui/forms.ts";
import { useAction, usePoll } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import { useState } from "preact/hooks";
import type { Accounts } from "../model/accounts.ts";
import { createOwnToken, listOwnTokens, revokeOwnToken, savePeerProfile } from "../model/peer.ts";
import { ConfirmButton, Dialog } from "../ui/dialog.tsx";
import { Secret } from "../ui/forms.tsx";
import { polled } from "../ui/states.tsx";
import { toast } from "../ui/toasts.tsx";
import { TokenList } from "../ui/token-list.tsx";

export function AccountDialog({
  accounts,
  session,
  onClose,
}: {
  accounts: Accounts;
  session: ChatSession;
  onClose: () => void;
}) {
  const leave = (how: () => void) => () => {
    onClose();
    how();
  };
  return (
    <Dialog title={`Signed in as ${session.name}`} onClose={onClose}>
      <ProfileForm session={session} />
      <Tokens session={session} />
      <div class="row end divided">
        <ConfirmButton
          title={`Forget ${session.name}?`}
          action={leave(() => accounts.forget(session.name))}
          warning="This browser deletes the token. Without another token or key, only an operator can recover the name."
        >
          Forget on this browser
        </ConfirmButton>
        <button class="button small" onClick={leave(() => accounts.switchPeer())}>
          Switch peer
        </button>
      </div>
    </Dialog>
  );
}

function ProfileForm({ session }: { session: ChatSession }) {
  const profile = usePoll(() => readOwnProfile(session), []);
  const save = useAction(async (event: SubmitEvent) => {
    const { display_name, description, ...checked } = fieldsOf(event);
    await savePeerProfile(session, {
      display_name,
      description,
      tags: profile.data?.tags,
      listed: "listed" in checked,
      presence_hidden: !("presence" in checked),
    });
    toast("Your profile is saved.");
  });
  return polled(profile, ({ display_name, description, listed, presence_hidden }) => (
    <form class="stack" onSubmit={save.run}>
      <label class="check">
        <input name="listed" type="checkbox" defaultChecked={listed} />
        List me in the directory
      </label>
      <div class="row fields">
        <label>
          Display name
          <input name="display_name" defaultValue={display_name} />
        </label>
        <label>
          Description
          <input name="description" defaultValue={description} />
        </label>
      </div>
      <div class="row spread">
        <label class="check">
          <input name="presence" type="checkbox" defaultChecked={!presence_hidden} />
          Show when I am online or typing
        </label>
        <button class="button small primary" disabled={save.busy}>
          Save
        </button>
      </div>
      <ErrorNote error={save.error} />
    </form>
  ));
}

function Tokens({ session }: { session: ChatSession }) {
  const [secret, setSecret] = useState("");
  const tokens = usePoll(() => listOwnTokens(session), [secret]);
  const create = useAction(async (event: SubmitEvent) => {
    setSecret(await createOwnToken(session, fieldsOf(event).label));
  });
  const revoke = (id: string) => revokeOwnToken(session, id).then(tokens.reload);
  return (
    <>
      <h3 class="divided">API tokens</h3>
      {polled(tokens, (list) => (
        <TokenList tokens={list} revoke={revoke} />
      ))}
      {secret && <Secret label="This is the new token." value={secret} />}
      <form class="row" onSubmit={create.run}>
        <input name="label" aria-label="Label of the new token" placeholder="Label, such as phone or deploy script" />
        <button class="button" disabled={create.busy}>
          Create token
        </button>
      </form>
      <ErrorNote error={create.error} />
    </>
  );
}
