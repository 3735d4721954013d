// The two roots: the app that signs its user in, and the chat of a page that supplies a token.
import { html, useEffect, useLayoutEffect, useMemo, useState } from "htm/preact";
import { useStore } from "../lib/hooks.js";
import { Saved } from "../lib/saved.js";
import { Connection } from "../model/connection.js";
import { Navigation } from "../model/routes.js";
import { describe } from "../model/words.js";
import { Shell } from "../shell.js";
import { Empty, Loading } from "../ui/states.js";
import { Account, isRefusal } from "./account.js";
import { Card, LinkScreen, SignInScreen } from "./welcome.js";

/** @import { Host } from "../context.js" */
/** @import { Site } from "../model/connection.js" */
/** @import { SessionOptions } from "../model/session.js" */

const REFUSED_RETRY_MS = 10_000;
const savedTheme = new Saved("localStorage", "chat.theme", "");

/**
 * Creates an object for as long as the inputs stay the same, and then closes it.
 * @template {{close: () => void} | undefined} T
 * @param {() => T} create
 * @param {unknown[]} inputs
 */
function useOwned(create, inputs) {
  const owned = useMemo(create, inputs);
  useLayoutEffect(() => () => owned?.close(), [owned]);
  return owned;
}

/** @param {{site: Site, onTheme: (theme: string) => void}} props */
export function SignInApp({ site, onTheme }) {
  const account = useStore(useOwned(() => new Account(site), [site]));
  const navigation = useOwned(() => new Navigation("#"), []);
  const token = account.credential?.token;
  const [attempts, setAttempts] = useState(0);
  const connection = useStore(useOwned(() => (token ? new Connection(site, { token }) : undefined), [site, token, attempts]));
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
  const host = useMemo(() => ({ account, ownsPage: true, bodyBytesMax: site.bodyBytesMax, theme, setTheme, onStatus: showStatus }), [account, theme]);
  useEffect(() => void (session || showStatus(0, "")), [session]);
  const shell = useMemo(() => session && html`<${Shell} key=${session} session=${session} navigation=${navigation} host=${host} />`, [session, host]);

  if (account.finishing) return html`<${Loading} />`;
  if (account.link) return html`<${LinkScreen} key=${account.link.secret} account=${account} link=${account.link} signedInAs=${session?.people.nameOf(session.name)} />`;
  if (!connection || (account.isStranded && !session && (refused || !connection.ended))) return html`<${SignInScreen} account=${account} />`;
  if (refused) return html`<${Connecting} error=${undefined} />`;
  if (!connection.ended) return shell ?? html`<${Connecting} error=${connection.error} />`;
  return html`
    <${Card} title="The chat has stopped">
      <p role="alert">${describe(connection.error)}</p>
      <button class="button primary large" onClick=${() => setAttempts(attempts + 1)}>Try again</button>
    <//>
  `;
}

/**
 * @param {number} unread
 * @param {string} place
 */
function showStatus(unread, place) {
  document.title = `${unread > 0 ? `(${unread}) ` : ""}${place ? `${place} · ` : ""}Chat`;
  navigator.setAppBadge?.(unread).catch(() => {});
}

/** @param {{site: Site, host: Host} & Pick<SessionOptions, "token" | "functions">} props */
export function EmbeddedApp({ site, host, token, functions }) {
  const navigation = useOwned(() => new Navigation(), [host.room]);
  const [attempts, setAttempts] = useState(0);
  const { session, error, ended } = useStore(useOwned(() => new Connection(site, { token, functions }), [site, token, attempts]));
  // The user's sentence names no cause, so the page's developer gets the error here.
  useEffect(() => void (error && console.warn("peerlink-chat:", error)), [/** @type {any} */ (error)?.code]);
  if (session) return html`<${Shell} key=${session} session=${session} navigation=${navigation} host=${host} />`;
  if (!ended) return html`<${Connecting} error=${error} />`;
  return html`
    <${Empty} icon="alert" title="The chat has stopped">
      <p role="alert">${describe(error)}</p>
      <button class="button" onClick=${() => setAttempts(attempts + 1)}>Try again</button>
    <//>
  `;
}

/** @param {{error: unknown}} props */
function Connecting({ error }) {
  return html`<div class="loading" role="status"><span class="spinner" /><p class="muted">${error ? describe(error) : "Connecting…"}</p></div>`;
}
