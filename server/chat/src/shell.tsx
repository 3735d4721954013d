import { describe, detailsOf } from "@peerlink/ui/errors.ts";
import { useStore } from "@peerlink/ui/hooks.ts";
import { OverlayLayer } from "@peerlink/ui/overlay-layer.tsx";
import { Failure, Loading } from "@peerlink/ui/states.tsx";
import { undoAll } from "@peerlink/ui/store.ts";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { startNotifier } from "./browser/notifier.ts";
import { startPush } from "./browser/push.ts";
import { ChatContext, type Host, useChat } from "./context.ts";
import { NameDialog, preloadDialogs } from "./dialogs/on-demand.tsx";
import { Switcher } from "./dialogs/switcher.tsx";
import type { Account } from "./model/account.ts";
import { readOwnProfile } from "./model/profile.ts";
import { confined } from "./model/routes.ts";
import type { ChatSession } from "./model/session.ts";
import { Panes } from "./panes.tsx";
import { Sidebar } from "./views/sidebar.tsx";

/** The style sheet has the same width. Below it, one pane fills the screen. */
const NARROW_PX = 720;
/** A failover takes less, and needs no banner. */
const OFFLINE_AFTER_MS = 2_000;
const VIEW_NAMES = { threads: "Threads", mentions: "Mentions", search: "Search", browse: "Channels" };

/**
 * The whole chat of a connected user.
 * `host` must keep its identity, because a new one renders every message again.
 */
export function Shell({ session, host }: { session: ChatSession; host: Host }) {
  const { navigation, overlays } = session;
  const chat = useMemo(() => ({ session, navigation, overlays, host }), [session, host]);
  useEffect(() => startNotifier(session, host.room), [session, host.room]);
  useEffect(() => host.account && startPush(session), [session]);
  useEffect(() => {
    const save = () => session.timelines.save();
    addEventListener("pagehide", save);
    if (host.account) greet(session, host.account).catch(() => {});
    // Only the router that served the page can supply its other parts, and the session may outlive that router.
    if (session.canFailOver) preloadDialogs();
    return () => removeEventListener("pagehide", save);
  }, [session]);
  return (
    <ChatContext.Provider value={chat}>
      <Layout />
      <OverlayLayer overlays={overlays} />
      <StatusReport />
    </ChatContext.Provider>
  );
}

/** Asks a newcomer for a name, and tells a member why a link has changed nothing. */
async function greet(session: ChatSession, account: Account) {
  const { skippedLink } = account;
  account.skippedLink = false;
  const { display_name: name } = await readOwnProfile(session);
  if (!name) session.overlays.open(NameDialog, {});
  else if (skippedLink) session.overlays.toast(`You are already signed in as ${name}.`);
}

function Layout() {
  const { session, navigation, host, overlays } = useChat();
  const element = useRef<HTMLDivElement>(null);
  const route = confined(useStore(navigation).route, host.room);
  const { loaded, error } = useLoaded(session);
  const arriving = useRef(Boolean(host.account));
  const isHome = !route.room && !route.view;

  useLayoutEffect(() => overlays.close(), [navigation.visits]);
  useLayoutEffect(() => {
    if (route.room) session.rememberRoom(route.room);
    if (!loaded) return;
    // The list alone is of no use on a wide screen, or to someone who arrives without a room.
    const isNewcomer = arriving.current && session.conversations.items.length === 0;
    arriving.current = false;
    if (isHome && (isNewcomer || (element.current?.clientWidth ?? 0) >= NARROW_PX)) {
      navigation.start(session.startRoute());
    }
  }, [route.room, isHome, loaded]);
  useEffect(() => {
    // The element's keys end at its shadow root, so the document gets only those that are pressed outside.
    const scopes = [element.current?.getRootNode(), host.ownsPage ? document : undefined];
    const listening = new AbortController();
    const onKeyDown = (event: Event) => {
      const { key, ctrlKey, metaKey } = event as KeyboardEvent;
      if (host.room || !(ctrlKey || metaKey) || key?.toLowerCase() !== "k") return;
      event.preventDefault();
      overlays.open(Switcher, {});
    };
    for (const scope of scopes) scope?.addEventListener("keydown", onKeyDown, { signal: listening.signal });
    return () => listening.abort();
  }, [host]);

  const waiting = error ? <Failure error={error} retry={() => session.conversations.refresh()} /> : <Loading />;
  return (
    <div
      ref={element}
      class={`layout${isHome ? " home" : ""}${route.thread ? " has-thread" : ""}${host.room ? " single" : ""}`}
    >
      <OfflineBanner />
      {!host.room && <Sidebar />}
      <div class="panes" role={host.account ? "main" : undefined}>
        {loaded ? <Panes route={route} /> : waiting}
      </div>
    </div>
  );
}

/** Renders again only when the first page has arrived or failed, and not for each new message. */
function useLoaded({ conversations, threads }: ChatSession) {
  const [status, setStatus] = useState("");
  useLayoutEffect(() => {
    const update = () =>
      setStatus(
        !conversations.loaded ? (conversations.error?.code ?? "") : threads.loaded || threads.error ? "loaded" : "",
      );
    return undoAll([conversations.subscribe(update), threads.subscribe(update)]);
  }, [conversations]);
  return { loaded: status === "loaded", error: conversations.error };
}

function OfflineBanner() {
  const { connected, obstacle } = useStore(useChat().session);
  const [isLong, setLong] = useState(false);
  useEffect(() => {
    setLong(false);
    const timer = connected ? 0 : setTimeout(() => setLong(true), OFFLINE_AFTER_MS);
    return () => clearTimeout(timer);
  }, [connected]);
  const isFull = detailsOf(obstacle).code === "TOO_MANY_SESSIONS";
  return (
    <div class="banner" role="status">
      {!connected && isLong && (
        <p>
          <span class="spinner" />
          {isFull ? describe(obstacle) : "Reconnecting. What you write is sent when the connection is back."}
        </p>
      )}
    </div>
  );
}

/** Tells the page what its title should say. */
function StatusReport() {
  const { session, navigation, host } = useChat();
  for (const store of [
    session.conversations,
    session.threads,
    session.invitations,
    session.seenMentions,
    session.people,
    navigation,
  ]) {
    useStore(store);
  }
  const { room, view } = navigation.route;
  const place = room && session.listed(room) ? session.titleOf(room) : view ? VIEW_NAMES[view] : "";
  const { total } = session.counts();
  useEffect(() => host.onStatus?.(total, place), [total, place]);
  return null;
}
