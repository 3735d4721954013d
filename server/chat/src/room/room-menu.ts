import { ConfirmDialog } from "@peerlink/ui/dialog.tsx";
import type { Chat } from "../context.ts";
import { EditChannelDialog, MembersDialog } from "../dialogs/on-demand.tsx";
import { ProfileDialog } from "../dialogs/profile.tsx";
import type { MuteLevel, Room } from "../model/room.ts";

/** Returns the items of a room's menu. Those that do not apply are false or undefined. */
export function optionsOf({ session, overlays, host }: Chat, room: Room) {
  const { title, person, isChannel, isAdmin, info, listed } = room;
  const isMember = !person && Boolean(info?.role);
  const isBlocked = session.blocked.has(person ?? "");
  const muteItem = (level: MuteLevel, icon: string, label: string) => ({
    icon,
    label,
    checked: room.muteLevel === level,
    run: () => room.setMuteLevel(level).catch(overlays.fail),
  });
  const askToLeave = () =>
    overlays.open(ConfirmDialog, {
      title: `Leave ${title}?`,
      warning: info?.private ? "You need a new invitation to return." : "You can join it again later.",
      verb: "Leave",
      action: () => room.leave(),
    });
  return [
    person !== undefined && {
      icon: "peers",
      label: "View profile",
      run: () => overlays.open(ProfileDialog, { peer: person }),
    },
    isMember && {
      icon: "peers",
      label: isAdmin ? "Members and invitations" : "Members",
      run: () => overlays.open(MembersDialog, { room }),
    },
    isMember &&
      isAdmin && { icon: "edit", label: "Edit name and topic", run: () => overlays.open(EditChannelDialog, { room }) },
    ...(host.extras?.roomItems?.(room) ?? []),
    listed?.lastMessage &&
      listed.unread > 0 && { icon: "checks", label: "Mark as read", run: () => room.markRead().catch(overlays.fail) },
    listed &&
      isChannel &&
      Boolean(session.notifications.settings?.push_key) &&
      muteItem("all", "bell", "Notify of every message"),
    listed && muteItem("unmuted", "bell", "Notify as usual"),
    listed && !person && muteItem("mentions", "at", "Only mentions"),
    listed && muteItem("muted", "muted", "Mute"),
    person !== undefined &&
      person !== session.name && {
        icon: "cancel",
        label: isBlocked ? "Unblock" : "Block",
        danger: !isBlocked,
        run: () => session.setBlocked(person, !isBlocked).catch(overlays.fail),
      },
    isMember &&
      !host.room && {
        icon: "leave",
        label: isChannel ? "Leave channel" : "Leave group",
        danger: true,
        run: askToLeave,
      },
  ];
}
