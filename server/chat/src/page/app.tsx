// The two roots: the app that signs its user in, and the chat of a page that supplies a token.
import { describe, detailsOf } from "@peerlink/ui/errors.ts";
import { useStore } from "@peerlink/ui/hooks.ts";
import { Saved } from "@peerlink/ui/saved.ts";
import { Empty, Loading } from "@peerlink/ui/states.tsx";
import { useEffect, useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { Host } from "../context.ts";
import { Connection, type Site } from "../model/connection.ts";
import { Navigation } from "../model/routes.ts";
import type { SessionOptions } from "../model/session.ts";
import { Shell } from "../shell.tsx";
import { Account, isRefusal } from "./account.ts";
import { Card, LinkScreen, SignInScreen } from "./welcome.tsx";

const REFUSED_RETRY_MS = 10_000;
const savedTheme = new Saved("localStorage", "chat.theme", "");

/** Creates an object for as long as the inputs stay the same, and then closes it. */
function useOwned<T extends { close: () => void } | undefined>(create: () => T, inputs: unknown[]) {
  const owned = useMemo(create, inputs);
  useLayoutEffect(() => () => owned?.close(), [owned]);
  return owned;
}

export function SignInApp({ site, onTheme }: { site: Site; onTheme: (theme: string) => void }) {
  const account = useStore(useOwned(() => new Account(site), [site]));
  const navigation = useOwned(() => new Navigation("#"), []);
  const token = account.credential?.token;
  const [attempts, setAttempts] = useState(0);
  const connection = useStore(
    useOwned(() => (token ? new Connection(site, { token }) : undefined), [site, token, attempts]),
  );
  const session = connection?.session;
  useStore(session?.people);
  const refused = connection?.ended && isRefusal(connection.error);
  useEffect(() => void (token && session && account.accepted(token)), [session]);
  useEffect(() => {
    if (!token || !refused) return undefined;
    void account.refused(token, connection.error);
    const timer = setTimeout(() => setAttempts(attempts + 1), REFUSED_RETRY_MS);
    return () => clearTimeout(timer);
  }, [connection, refused]);

  const [theme, setTheme] = useState(savedTheme.value);
  useLayoutEffect(() => onTheme((savedTheme.value = theme)), [theme]);
  const host = useMemo(
    () => ({ account, ownsPage: true, bodyBytesMax: site.bodyBytesMax, theme, setTheme, onStatus: showStatus }),
    [account, theme],
  );
  useEffect(() => void (session || showStatus(0, "")), [session]);
  const shell = useMemo(
    () => session && <Shell key={session} session={session} navigation={navigation} host={host} />,
    [session, host],
  );

  if (account.finishing) return <Loading />;
  if (account.link)
    return (
      <LinkScreen
        key={account.link.secret}
        account={account}
        link={account.link}
        signedInAs={session?.people.nameOf(session.name)}
      />
    );
  if (!connection || (account.isStranded && !session && (refused || !connection.ended)))
    return <SignInScreen account={account} />;
  if (refused) return <Connecting error={undefined} />;
  if (!connection.ended) return shell ?? <Connecting error={connection.error} />;
  return (
    <Card title="The chat has stopped">
      <p role="alert">{describe(connection.error)}</p>
      <button class="button primary large" onClick={() => setAttempts(attempts + 1)}>
        Try again
      </button>
    </Card>
  );
}

function showStatus(unread: number, place: string) {
  document.title = `${unread > 0 ? `(${unread}) ` : ""}${place ? `${place} · ` : ""}Chat`;
  navigator.setAppBadge?.(unread).catch(() => {});
}

export function EmbeddedApp({
  site,
  host,
  token,
  functions,
}: { site: Site; host: Host } & Pick<SessionOptions, "token" | "functions">) {
  const navigation = useOwned(() => new Navigation(), [host.room]);
  const [attempts, setAttempts] = useState(0);
  const { session, error, ended } = useStore(
    useOwned(() => new Connection(site, { token, functions }), [site, token, attempts]),
  );
  // The user's sentence names no cause, so the page's developer gets the error here.
  useEffect(() => void (error && console.warn("peerlink-chat:", error)), [detailsOf(error).code]);
  if (session) return <Shell key={session} session={session} navigation={navigation} host={host} />;
  if (!ended) return <Connecting error={error} />;
  return (
    <Empty icon="alert" title="The chat has stopped">
      <p role="alert">{describe(error)}</p>
      <button class="button" onClick={() => setAttempts(attempts + 1)}>
        Try again
      </button>
    </Empty>
  );
}

function Connecting({ error }: { error: unknown }) {
  return (
    <div class="loading" role="status">
      <span class="spinner" />
      <p class="muted">{error ? describe(error) : "Connecting…"}</p>
    </div>
  );
}
