import type { ChatSession } from "@peerlink/chat";
import { useStore } from "@peerlink/ui/hooks.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import type { ComponentChildren } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { ChatView } from "./chat/chat-view.tsx";
import { ClusterView } from "./cluster/cluster-view.tsx";
import { ClusterPulse } from "./cluster/pulse.tsx";
import { GroupsView } from "./groups/groups-view.tsx";
import { useRoute } from "./lib/route.ts";
import { toggleTheme } from "./lib/theme.ts";
import { Accounts } from "./model/accounts.ts";
import { ClusterMonitor } from "./model/monitor.ts";
import { Operator } from "./model/operator.ts";
import type { Site } from "./model/site.ts";
import { OperatorOnly } from "./operator-only.tsx";
import { PeersView } from "./peers/peers-view.tsx";
import { QueuesView } from "./queues/queues-view.tsx";
import { TraceView } from "./trace/trace-view.tsx";
import { toastError, Toasts } from "./ui/toasts.tsx";

const VIEWS = { chat: "Chat", cluster: "Cluster", trace: "Trace", queues: "Queues", groups: "Groups", peers: "Peers" };

/** The navigation and the current view. The chat session and the cluster monitor keep running when the view changes. */
export function App({ site }: { site: Site }) {
  const accounts = useStore(useMemo(() => new Accounts(site, toastError), [site]));
  const operator = useStore(useMemo(() => followLinks(new Operator(site)), [site]));
  const monitor = useMemo(() => (operator.admitted ? new ClusterMonitor(operator) : undefined), [operator.admitted]);
  useEffect(() => monitor?.start(() => !document.hidden), [monitor]);

  const [first, ...path] = useRoute();
  const view = (Object.hasOwn(VIEWS, first) ? first : "chat") as keyof typeof VIEWS;
  const readOnly = operator.readOnly && view !== "chat";
  const restricted = (content: ComponentChildren) => <OperatorOnly operator={operator}>{content}</OperatorOnly>;
  const content = {
    chat: () => <ChatView accounts={accounts} />,
    cluster: () => restricted(monitor && <ClusterView operator={operator} monitor={monitor} />),
    trace: () => <TraceView operator={operator} session={accounts.session} id={path.join("/")} />,
    queues: () => restricted(<QueuesView operator={operator} session={accounts.session} name={path[0]} />),
    groups: () => restricted(<GroupsView operator={operator} />),
    peers: () => restricted(<PeersView operator={operator} />),
  }[view]();

  return (
    <div class="shell">
      <nav class="nav" aria-label="Views">
        <a class="brand" href="#/chat">
          <img src="console/logo.svg" alt="" width="28" height="28" />
          PeerLink
        </a>
        {Object.entries(VIEWS).map(([name, label]) => (
          <a class="nav-item" href={`#/${name}`} aria-current={name === view ? "page" : undefined}>
            <Icon name={name} />
            <span>{label}</span>
            {name === "chat" && <UnreadTotal session={accounts.session} view={VIEWS[view]} />}
          </a>
        ))}
        <div class="nav-end">
          {operator.readOnly && (
            <p class="nav-item role">
              <Icon name="lock" />
              <span>Read-only</span>
            </p>
          )}
          {monitor && <ClusterPulse monitor={monitor} />}
          {operator.hasToken && (
            <button class="nav-item" onClick={() => operator.signOut()}>
              <Icon name="leave" />
              <span>Sign out</span>
            </button>
          )}
          <button class="nav-item" onClick={toggleTheme}>
            <Icon name="theme" />
            <span>Theme</span>
          </button>
        </div>
      </nav>
      <main class={readOnly ? "read-only" : undefined}>{content}</main>
      <Toasts />
    </div>
  );
}

/** Signs the operator in whenever the page's address is a sign-in link. */
function followLinks(operator: Operator) {
  const follow = () => {
    if (!location.hash.startsWith("#operator=")) return;
    const link = location.hash;
    // Replacing the entry keeps the token out of the address bar and the Back button.
    location.replace("#/cluster");
    operator.useLink(link);
  };
  follow();
  addEventListener("hashchange", follow);
  return operator;
}

/** Shows the chat's unread count in the navigation and in the page's title. */
function UnreadTotal({ session, view }: { session: ChatSession | undefined; view: string }) {
  useStore(session?.conversations);
  useStore(session?.threads);
  const unread = session?.counts().total ?? 0;
  useEffect(() => {
    document.title = [unread > 0 ? `(${unread}) ${view}` : view, session?.name, "PeerLink"].filter(Boolean).join(" · ");
  }, [unread, view, session]);
  return (
    unread > 0 && (
      <span class="badge" title="Unread messages">
        {unread}
      </span>
    )
  );
}
