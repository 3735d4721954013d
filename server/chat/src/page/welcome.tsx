// The screens before the chat: the ways to sign in, and the confirmation of a link.
import { describe, detailsOf } from "@peerlink/ui/errors.ts";
import { fieldsOf } from "@peerlink/ui/forms.ts";
import { useAction, usePoll } from "@peerlink/ui/hooks.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import { Initials } from "@peerlink/ui/initials.tsx";
import { ErrorNote, Loading, polled } from "@peerlink/ui/states.tsx";
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { SignOutButton } from "../dialogs/sign-out.tsx";
import type { Account, OpenedLink } from "../model/account.ts";

export function Card({
  title,
  emblem,
  children,
}: {
  title: ComponentChildren;
  emblem?: ComponentChildren;
  children: ComponentChildren;
}) {
  return (
    <main class="welcome">
      <div class="welcome-card stack">
        {emblem ?? (
          <span class="emblem">
            <Icon name="chat" />
          </span>
        )}
        <h1>{title}</h1>
        {children}
      </div>
    </main>
  );
}

export function SignInScreen({ account }: { account: Account }) {
  const methods = usePoll(() => account.methods(), []);
  const start = useAction((issuer: string) => account.startWithProvider(issuer));
  return (
    <Card title="Sign in to chat">
      <ErrorNote error={start.error ?? account.error} />
      {account.isStranded && (
        <p class="note" role="alert">
          This chat does not recognize your sign-in. If it is being moved or repaired, keep this page open, and you will
          be back in as soon as it returns. Otherwise sign in again.
        </p>
      )}
      {polled(methods, (issuers) => {
        const providers = issuers.filter(({ provider }) => provider);
        if (issuers.length === 0) {
          return (
            <p class="muted">
              Signing in has not been set up here yet. The person who runs this chat can turn it on, as the manual's
              page "Signing in" shows.
            </p>
          );
        }
        return (
          <>
            {providers.map(({ issuer, provider }) => (
              <button class="button primary large" disabled={start.busy} onClick={() => start.run(issuer)}>
                Continue with {provider}
              </button>
            ))}
            <p class={providers.length > 0 ? "muted" : undefined}>
              {providers.length > 0 ? "Or open" : "Open"} the sign-in link that you were sent. If you have none, ask the
              person who runs this chat.
            </p>
            <p class="muted">Already signed in on another device? Open Settings there, and choose Link a phone.</p>
          </>
        );
      })}
      {account.isStranded && <SignOutButton account={account} />}
    </Card>
  );
}

/**
 * Names the link's user, and uses the link only after a click.
 * `signedInAs` is a display name.
 */
export function LinkScreen({
  account,
  link,
  signedInAs,
}: {
  account: Account;
  link: OpenedLink;
  signedInAs: string | undefined;
}) {
  const preview = usePoll(async () => account.link && account.judgeLink(), [account.credential?.token]);
  const start = useAction((issuer: string) => account.startWithProvider(issuer, link.secret));
  const redeem = useAction((displayName: string | undefined) => account.redeemLink(displayName));
  // The page was reloaded before the answer to its click arrived.
  const mustRepeat = useRef(link.attempted);
  useEffect(() => {
    if (!mustRepeat.current || !(preview.data || preview.error)) return;
    mustRepeat.current = false;
    void redeem.run(link.displayName);
  }, [preview.data, preview.error]);
  const current = preview.data ? preview.data.current : signedInAs;

  const stay = (
    <button type="button" class="button large" onClick={() => account.dropLink()}>
      {current ? (
        <>
          Stay signed in
          {signedInAs && (
            <>
              {" "}
              as <bdi>{signedInAs}</bdi>
            </>
          )}
        </>
      ) : (
        "Back"
      )}
    </button>
  );
  if (!preview.data) {
    if (!preview.error || redeem.busy) return <Loading />;
    const isUsed = detailsOf(preview.error).code === "BAD_SIGN_IN";
    return (
      <Card title={isUsed ? "This link no longer works" : "You cannot sign in right now"}>
        <p role="alert">{describe(preview.error)}</p>
        {!isUsed && (
          <button class="button primary large" onClick={preview.reload}>
            Try again
          </button>
        )}
        {stay}
      </Card>
    );
  }
  const { name, issuer, provider, display_name: displayName, needs_display_name: asksName } = preview.data;
  return (
    <Card
      title={
        displayName ? (
          <>
            Welcome, <bdi>{displayName}</bdi>
          </>
        ) : (
          "Welcome"
        )
      }
      emblem={displayName ? <Initials name={displayName} seed={name ?? ""} size="large" /> : undefined}
    >
      <form class="stack" onSubmit={(event: SubmitEvent) => redeem.run(fieldsOf(event).name || undefined)}>
        {current && (
          <p class="note">
            This link is for another account. If you continue,{" "}
            {signedInAs ? (
              <>
                <bdi>{signedInAs}</bdi> is
              </>
            ) : (
              "you are"
            )}{" "}
            signed out on this device.
          </p>
        )}
        {provider && (
          <>
            <ErrorNote error={start.error ?? account.error} />
            <button type="button" class="button primary large" disabled={start.busy} onClick={() => start.run(issuer)}>
              Continue with {provider}
            </button>
            <p class="muted">Or join without {provider}. You then need a link for each further device.</p>
          </>
        )}
        {asksName ? (
          <label>
            What should people call you?
            <input name="name" required autofocus={!provider} maxlength={64} dir="auto" autocomplete="name" />
          </label>
        ) : (
          !current && <p class="muted">You stay signed in on this device.</p>
        )}
        <ErrorNote error={redeem.error} />
        <button class={provider ? "button large" : "button primary large"} disabled={redeem.busy}>
          {displayName ? (
            <>
              Continue as <bdi>{displayName}</bdi>
            </>
          ) : (
            "Join the chat"
          )}
        </button>
        {current && stay}
        {!name && (
          <p class="muted small">
            Already a member? Joining again gives you a second account.{" "}
            {provider ? `Continue with ${provider}, or ask` : "Ask"} the person who runs this chat for your own link.
          </p>
        )}
      </form>
    </Card>
  );
}
