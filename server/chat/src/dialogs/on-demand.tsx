// Dialogs whose code is loaded when they are first opened. Import them from here, and not from their own modules.
import { usePoll, useStore } from "@peerlink/ui/hooks.ts";
import { Empty, Loading } from "@peerlink/ui/states.tsx";
import type { FunctionComponent } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { useChat } from "../context.ts";
import { Link } from "../ui/link.tsx";
import { OfflineSettingsDialog } from "./sign-out.tsx";

const loadRare = () => import("./rare.ts");
const loadEmoji = () => import("./emoji-picker.tsx");

export const CreateChannelDialog = onDemand(async () => (await loadRare()).CreateChannelDialog);
export const EditChannelDialog = onDemand(async () => (await loadRare()).EditChannelDialog);
export const EmojiPicker = onDemand(async () => (await loadEmoji()).EmojiPicker);
export const InviteDialog = onDemand(async () => (await loadRare()).InviteDialog);
export const MembersDialog = onDemand(async () => (await loadRare()).MembersDialog);
export const NameDialog = onDemand(async () => (await loadRare()).NameDialog);
export const NotificationsDialog = onDemand(async () => (await loadRare()).NotificationsDialog);
export const SettingsDialog = onDemand(() =>
  loadRare().then(
    ({ SettingsDialog }) => SettingsDialog,
    () => OfflineSettingsDialog,
  ),
);

export function SearchView(props: { query?: string; within?: string }) {
  const { data: rare, error } = usePoll(loadRare, [useStore(useChat().session).connected]);
  if (rare) return <rare.SearchView {...props} />;
  if (!error) return <Loading />;
  return (
    <Empty icon="alert" title="The search could not be loaded">
      <p>It opens when the connection is back. If it does not, reload the page.</p>
      <Link class="button" to={{}}>
        Back
      </Link>
    </Empty>
  );
}

export function preloadDialogs() {
  void Promise.allSettled([loadRare(), loadEmoji()]);
}

function onDemand<P extends { onClose: () => void }>(load: () => Promise<FunctionComponent<P>>) {
  return function OnDemand(props: P) {
    const { overlays } = useChat();
    const [loaded, setLoaded] = useState<{ Dialog: FunctionComponent<P> }>();
    const fail = () => {
      overlays.toast("This could not be loaded. Check your connection, and reload the page.");
      props.onClose();
    };
    useLayoutEffect(() => void load().then((Dialog) => setLoaded({ Dialog }), fail), []);
    return loaded && <loaded.Dialog {...props} />;
  };
}
