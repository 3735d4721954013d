// Dialogs whose code is loaded when they are first opened. Import them from here, and not from their own modules.
import type { FunctionComponent } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { useChat } from "../context.ts";

const loadRare = () => import("./rare.ts");
const loadEmoji = () => import("./emoji-picker.tsx");

export const CreateChannelDialog = onDemand(async () => (await loadRare()).CreateChannelDialog);
export const EditChannelDialog = onDemand(async () => (await loadRare()).EditChannelDialog);
export const EmojiPicker = onDemand(async () => (await loadEmoji()).EmojiPicker);
export const InviteDialog = onDemand(async () => (await loadRare()).InviteDialog);
export const MembersDialog = onDemand(async () => (await loadRare()).MembersDialog);
export const NameDialog = onDemand(async () => (await loadRare()).NameDialog);
export const SettingsDialog = onDemand(async () => (await loadRare()).SettingsDialog);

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
