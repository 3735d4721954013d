// The two roots: the app that signs its user in, and the chat of a page that supplies a token.
import { describe, detailsOf } from "@peerlink/ui/errors.ts";
import { useOwned, useStore } from "@peerlink/ui/hooks.ts";
import { Saved } from "@peerlink/ui/saved.ts";
import { Empty, Loading } from "@peerlink/ui/states.tsx";
import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useMemo, useState } from "preact/hooks";
import { closeWorkerNotifications } from "../browser/notifier.ts";
import { endOthersPush } from "../browser/push.ts";
import { browserTab } from "../browser/tab.ts";
import type { Host } from "../context.ts";
import { SignOutButton } from "../dialogs/sign-out.tsx";
import { Account, isRefusal } from "../model/account.ts";
import { AccountConnection } from "../model/account-connection.ts";
import type { Site } from "../model/connection.ts";
import type { Embedding } from "../model/embedding.ts";
import { Shell } from "../shell.tsx";
import { takeUnsubscribeCode, UnsubscribeScreen } from "./unsubscribe.tsx";
import { Card, LinkScreen, SignInScreen } from "./welcome.tsx";

const SLOW_MS = 3_000;
const savedTheme = new Saved("localStorage", "chat.theme", "");

export function SignInApp({ site, onTheme }: { site: Site; onTheme: (theme: string) => void }) {
  const account = useStore(useOwned(() => new Account(site, browserTab), [site]));
  const connection = useStore(useOwned(() => new AccountConnection(site, account, browserTab), [account])).current;
  const session = connection?.session;
  useStore(session?.people);
  const user = account.credential?.name;
  useEffect(() => {
    if (account.restoring) return;
    endOthersPush(user);
    void closeWorkerNotifications((each) => each.user !== user);
  }, [user, account.restoring]);
  const [unsubscribeCode, setUnsubscribeCode] = useState(takeUnsubscribeCode);
  useEffect(() => browserTab.onFragmentChange(() => setUnsubscribeCode(takeUnsubscribeCode())), []);

  const [theme, setTheme] = useState(savedTheme.value);
  useLayoutEffect(() => onTheme((savedTheme.value = theme)), [theme]);
  const host = useMemo(
    () => ({ account, ownsPage: true, bodyBytesMax: site.bodyBytesMax, theme, setTheme, onStatus: showStatus }),
    [account, theme],
  );
  useEffect(() => void (session || showStatus(0, "")), [session]);
  const shell = useMemo(() => session && <Shell key={session} session={session} host={host} />, [session, host]);

  if (unsubscribeCode) {
    return <UnsubscribeScreen site={site} code={unsubscribeCode} onDone={() => setUnsubscribeCode(undefined)} />;
  }
  if (account.finishing || account.restoring) return <Loading />;
  if (account.link) {
    return (
      <LinkScreen
        key={account.link.secret}
        account={account}
        link={account.link}
        signedInAs={session?.people.nameOf(session.name)}
      />
    );
  }
  if (shell) return shell;
  const refused = connection?.ended && isRefusal(connection.error);
  if (!connection || (account.isStranded && (refused || !connection.ended))) return <SignInScreen account={account} />;
  if (refused || !connection.ended) {
    return (
      <Connecting error={refused ? undefined : connection.error}>
        <SignOutButton account={account} />
      </Connecting>
    );
  }
  return (
    <Card title="The chat has stopped">
      <p role="alert">{describe(connection.error)}</p>
      <p class="muted">This page keeps trying, and opens the chat as soon as it can.</p>
      <button class="button primary large" onClick={connection.retry}>
        Try again
      </button>
      <SignOutButton account={account} />
    </Card>
  );
}

function showStatus(unread: number, place: string) {
  document.title = `${unread > 0 ? `(${unread}) ` : ""}${place ? `${place} · ` : ""}Chat`;
  navigator.setAppBadge?.(unread).catch(() => {});
}

export function EmbeddedApp({ embedding, host }: { embedding: Embedding; host: Host }) {
  const { connection } = useStore(embedding);
  const { session, error } = connection ?? {};
  // The user's sentence names no cause, so the page's developer gets the error here.
  useEffect(() => void (error && console.warn("peerlink-chat:", error)), [detailsOf(error).code]);
  useEffect(() => session && (() => host.onStatus?.(0, "")), [session]);
  if (!connection) return null;
  if (session) return <Shell key={session} session={session} host={host} />;
  if (!connection.ended) return <Connecting error={error} />;
  return (
    <Empty icon="alert" title="The chat has stopped">
      <p role="alert">{describe(error)}</p>
      <button class="button" onClick={connection.retry}>
        Try again
      </button>
    </Empty>
  );
}

/** The children appear only if connecting takes long. */
function Connecting({ error, children }: { error: unknown; children?: ComponentChildren }) {
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    const timer = setTimeout(setSlow, SLOW_MS, true);
    return () => clearTimeout(timer);
  }, []);
  return (
    <div class="loading">
      <span class="spinner" />
      <p class="muted" role="status">
        {error ? describe(error) : "Connecting…"}
      </p>
      {isSlow && children}
    </div>
  );
}
