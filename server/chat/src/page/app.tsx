// The two roots: the app that signs its user in, and the chat of a page that supplies a token.
import { describe, detailsOf } from "@peerlink/ui/errors.ts";
import { useOwned, useStore } from "@peerlink/ui/hooks.ts";
import { Saved } from "@peerlink/ui/saved.ts";
import { Empty, Loading } from "@peerlink/ui/states.tsx";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { browserTab } from "../browser/tab.ts";
import type { Host } from "../context.ts";
import { Account, isRefusal } from "../model/account.ts";
import { Connection, type Site } from "../model/connection.ts";
import type { ChatSession, SessionOptions } from "../model/session.ts";
import { Shell } from "../shell.tsx";
import { Card, LinkScreen, SignInScreen } from "./welcome.tsx";

const REFUSED_RETRY_MS = 10_000;
const savedTheme = new Saved("localStorage", "chat.theme", "");

export function SignInApp({ site, onTheme }: { site: Site; onTheme: (theme: string) => void }) {
  const account = useStore(useOwned(() => new Account(site, browserTab), [site]));
  const token = account.credential?.token;
  const [attempts, setAttempts] = useState(0);
  const connection = useStore(
    useOwned(() => (token ? new Connection(site, { token, tab: browserTab }) : undefined), [site, token, attempts]),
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
  const shell = useMemo(() => session && <Shell key={session} session={session} host={host} />, [session, host]);

  if (account.finishing) return <Loading />;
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
  if (!connection || (account.isStranded && !session && (refused || !connection.ended))) {
    return <SignInScreen account={account} />;
  }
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
  const last = useRef<ChatSession | undefined>(undefined);
  const [attempts, setAttempts] = useState(0);
  const connect = () => {
    const resume = last.current && { name: last.current.name, route: last.current.navigation.route };
    return new Connection(site, { token, functions, resume });
  };
  const { session, error, ended } = useStore(useOwned(connect, [site, token, attempts]));
  last.current = session ?? last.current;
  // The route belongs to the room that the element showed.
  useLayoutEffect(() => () => last.current?.navigation.go({}), [host.room]);
  // The user's sentence names no cause, so the page's developer gets the error here.
  useEffect(() => void (error && console.warn("peerlink-chat:", error)), [detailsOf(error).code]);
  if (session) return <Shell key={session} session={session} host={host} />;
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
