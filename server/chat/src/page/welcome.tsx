// The screens before the chat: the ways to sign in, and the confirmation of a link.
import { copyText } from "@peerlink/ui/clipboard.ts";
import { describe, detailsOf } from "@peerlink/ui/errors.ts";
import { fieldsOf } from "@peerlink/ui/forms.ts";
import { useAction, usePoll } from "@peerlink/ui/hooks.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import { Initials } from "@peerlink/ui/initials.tsx";
import { ErrorNote, Loading, polled } from "@peerlink/ui/states.tsx";
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { isOffHomeScreen } from "../browser/push.ts";
import { SignOutButton } from "../dialogs/sign-out.tsx";
import type { Account, OpenedLink } from "../model/account.ts";
import { linkAddress } from "../model/devices.ts";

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
        const byMail = issuers.filter(({ mail }) => mail).map(({ issuer }) => issuer);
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
            {byMail.length > 0 ? (
              <MailForm account={account} issuers={byMail} isPrimary={providers.length === 0} />
            ) : (
              <p class={providers.length > 0 ? "muted" : undefined}>
                {providers.length > 0 ? "Or open" : "Open"} the sign-in link that you were sent. If you have none, ask
                the person who runs this chat.
              </p>
            )}
            <PasteForm account={account} />
            <p class="muted">Already signed in on another device? Open Settings there, and choose Link a phone.</p>
          </>
        );
      })}
      {account.isStranded && <SignOutButton account={account} />}
    </Card>
  );
}

function MailForm({ account, issuers, isPrimary }: { account: Account; issuers: string[]; isPrimary: boolean }) {
  const [sentTo, setSentTo] = useState<string>();
  const send = useAction(async (event: SubmitEvent) => {
    const { address } = fieldsOf(event);
    setSentTo(undefined);
    await Promise.all(issuers.map((issuer) => account.requestMail(issuer, address)));
    setSentTo(address);
  });
  return (
    <form class="stack" onSubmit={send.run}>
      <label>
        Your email address
        <input type="email" name="address" required maxlength={254} autocomplete="email" />
      </label>
      <ErrorNote error={send.error} />
      {sentTo && (
        <p class="note" role="status">
          If {sentTo} belongs to a member, a link is on its way. Look in your spam folder too. If nothing arrives, ask
          the person who runs this chat.
        </p>
      )}
      <button class={isPrimary ? "button primary large" : "button large"} disabled={send.busy}>
        Mail me a sign-in link
      </button>
    </form>
  );
}

function PasteForm({ account }: { account: Account }) {
  const open = useAction((event: SubmitEvent) => account.pasteLink(fieldsOf(event).link));
  return (
    <form class="stack" onSubmit={open.run}>
      <div class="row fields">
        <label>
          Or paste a sign-in link
          <input name="link" required autocomplete="off" autocapitalize="off" />
        </label>
        <button class="button">Open</button>
      </div>
      <ErrorNote error={open.error} />
    </form>
  );
}

/** On an iPhone, a link opens in Safari, and would sign only Safari in. */
function CopyOffer({ secret }: { secret: string }) {
  const [result, setResult] = useState("");
  const copy = () =>
    copyText(linkAddress(location.href, secret), "Copied. Now open the chat from your home screen, and paste it.");
  return (
    <>
      <button type="button" class="button large" onClick={() => copy().then(setResult)}>
        Copy the link for the home screen
      </button>
      <p class="muted small" role="status">
        {result || "If the chat is on your home screen, paste the link there instead. It works only once."}
      </p>
    </>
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
        {isOffHomeScreen() && <CopyOffer secret={link.secret} />}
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
