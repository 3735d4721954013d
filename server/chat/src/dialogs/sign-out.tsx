// These are in the app's own script, because signing out must work offline.
import { ConfirmDialog, Dialog } from "@peerlink/ui/dialog.tsx";
import { Icon } from "@peerlink/ui/icon.tsx";
import { useState } from "preact/hooks";
import { useChat } from "../context.ts";
import type { Account } from "../model/account.ts";

export function signOutWarning(hasProvider: boolean | undefined) {
  const deletion = "Your drafts and unsent messages on this device are deleted.";
  if (hasProvider) return deletion;
  return `To come back, you ${hasProvider === undefined ? "may " : ""}need a new sign-in link. ${deletion}`;
}

/** `hasProvider` tells whether the user can come back without a link, if that is known. */
export function SignOutButton({ account, hasProvider }: { account: Account; hasProvider?: boolean }) {
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      <button class="button" onClick={() => setAsking(true)}>
        <Icon name="leave" />
        Sign out
      </button>
      {isAsking && (
        <ConfirmDialog
          title="Sign out on this device?"
          warning={signOutWarning(hasProvider)}
          verb="Sign out"
          action={() => account.signOut()}
          onClose={() => setAsking(false)}
        />
      )}
    </>
  );
}

/** Stands in for the settings if their script cannot be loaded. */
export function OfflineSettingsDialog({ onClose }: { onClose: () => void }) {
  const { account } = useChat().host;
  return (
    <Dialog title="Settings" onClose={onClose}>
      <p>The settings could not be loaded. Check your connection, and reload the page.</p>
      {account && (
        <div class="row end">
          <SignOutButton account={account} />
        </div>
      )}
    </Dialog>
  );
}
