import { fieldsOf } from "@peerlink/ui/forms.ts";
import { useAction } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import { useState } from "preact/hooks";
import type { Accounts } from "../model/accounts.ts";
import { Avatar } from "../ui/avatar.tsx";
import { Choice, VERBATIM } from "../ui/forms.tsx";

export function SignIn({ accounts }: { accounts: Accounts }) {
  const { registration, cluster } = accounts.site;
  const [mode, setMode] = useState(registration === "closed" ? "token" : "register");
  const attempt = useAction(({ token, name, invite }: Record<string, string>) =>
    token === undefined ? accounts.register(name, invite || undefined) : accounts.signIn(token),
  );
  const modes = { register: "New name", code: "With a code", token: "With a token" };
  const needsCode = mode === "code" || registration !== "open";

  return (
    <div class="centered">
      <div class="card sign-in stack">
        <div>
          <h1>Welcome to PeerLink</h1>
          <p class="muted">
            Chat as a peer of the cluster <b>{cluster}</b>.
          </p>
        </div>
        {accounts.remembered.length > 0 && (
          <div class="results">
            {accounts.remembered.map(({ name, token }) => (
              <button class="result" disabled={attempt.busy} onClick={() => attempt.run({ token })}>
                <Avatar name={name} />
                <span class="two-lines">
                  <b>Continue as {name}</b>
                </span>
              </button>
            ))}
          </div>
        )}
        <Choice label="How to sign in" options={modes} value={mode} onChange={setMode} />
        <form class="stack" onSubmit={(event: SubmitEvent) => attempt.run(fieldsOf(event))}>
          {mode === "token" ? (
            <label key="token">
              API token or JWT
              <input name="token" type="password" required placeholder="plk_…" />
            </label>
          ) : (
            <>
              <label key="name">
                Name
                <input name="name" required maxlength={64} placeholder="alice" {...VERBATIM} />
              </label>
              {needsCode && (
                <label>
                  Invite or unlock code
                  <input name="invite" required placeholder="plinv_…" {...VERBATIM} />
                </label>
              )}
            </>
          )}
          <ErrorNote error={attempt.error ?? accounts.error} />
          <button class="button primary" disabled={attempt.busy}>
            {mode === "token" ? "Sign in" : "Register"}
          </button>
        </form>
        <p class="muted small">This browser keeps the peer's token. Open a second tab to chat as another peer.</p>
      </div>
    </div>
  );
}
