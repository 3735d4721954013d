import { copyText } from "@peerlink/ui/clipboard.ts";
import { anchorOf, ConfirmDialog, Menu } from "@peerlink/ui/dialog.tsx";
import { IconButton } from "@peerlink/ui/icon.tsx";
import { useChat } from "../context.ts";
import { EmojiPicker } from "../dialogs/on-demand.tsx";
import { isText, type Message, routeTo } from "../model/messages.ts";
import type { Place } from "./message-list.tsx";

export const isEditable = ({ sender, retracted, imported, contentType }: Message, self: string) =>
  sender === self && !retracted && !imported && isText(contentType);

/** Returns the handler of a button that adds a reaction. */
export function useReactionPicker({ id }: Message, { timeline }: Place) {
  const { overlays } = useChat();
  return (event: Event) =>
    overlays.open(EmojiPicker, {
      anchor: anchorOf(event),
      onPick: (key) => void timeline.react(id, key).catch(overlays.fail),
    });
}

export function MessageActions({ message, place }: { message: Message; place: Place }) {
  const { session, navigation, overlays, host } = useChat();
  const { timeline, canWrite, isAdmin, isQueue } = place;
  const pickReaction = useReactionPicker(message, place);
  const address = () => new URL(navigation.href(routeTo(message, session.name)), location.href).href;
  const askToDelete = () =>
    overlays.open(ConfirmDialog, {
      title: "Delete this message?",
      warning: "It is removed for everyone. People who have already seen it may have copied it.",
      verb: "Delete",
      action: () => void timeline.retract(message.id).catch(overlays.fail),
    });
  const items = [
    canWrite &&
      !isQueue &&
      isEditable(message, session.name) && { icon: "edit", label: "Edit", run: () => place.edit(message.id) },
    isText(message.contentType) && {
      icon: "copy",
      label: "Copy text",
      run: () => copyText(message.text, "Text copied").then(overlays.toast),
    },
    navigation.hasAddresses && {
      icon: "link",
      label: "Copy link",
      run: () => copyText(address(), "Link copied").then(overlays.toast),
    },
    ...(host.extras?.messageItems?.(message) ?? []),
    (message.sender === session.name || isAdmin) && { icon: "trash", label: "Delete", danger: true, run: askToDelete },
  ];
  return (
    <div class="actions" role="group" aria-label="Actions for this message">
      {!isQueue && <IconButton icon="react" label="React" onClick={pickReaction} />}
      {timeline.thread === "none" && !place.isRoot && !isQueue && (
        <IconButton
          icon="chat"
          label="Reply in thread"
          onClick={() => navigation.go({ room: timeline.name, thread: message.sequence })}
        />
      )}
      {canWrite && <IconButton icon="reply" label="Quote" onClick={() => place.quote(message.id)} />}
      {items.some(Boolean) && (
        <IconButton
          icon="more"
          label="More actions"
          onClick={(event: Event) => overlays.open(Menu, { label: "Message", anchor: anchorOf(event), items })}
        />
      )}
    </div>
  );
}
