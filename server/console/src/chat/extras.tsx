import type { ChatSession, Extras, Room } from "@peerlink/chat";
import { useAction } from "@peerlink/ui/hooks.ts";
import { Icon, IconButton } from "@peerlink/ui/icon.tsx";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import type { ComponentChildren } from "preact";
import { go } from "../lib/route.ts";
import type { Accounts } from "../model/accounts.ts";
import { ConfirmDialog } from "../ui/dialog.tsx";
import { toastError } from "../ui/toasts.tsx";
import { AccountDialog } from "./account-dialog.tsx";
import { CreateGroupDialog } from "./create-group-dialog.tsx";
import { ROLES, SettingsDialog } from "./group-settings.tsx";
import { MessageFooter } from "./message-footer.tsx";
import { QueueDialog } from "./queue-dialog.tsx";
import { ScheduleDialog } from "./schedule-dialog.tsx";
import { Scheduled } from "./scheduled.tsx";

/** Opens one of the console's dialogs. */
type Show = (render: (onClose: () => void) => ComponentChildren) => void;

/** Returns what the console adds to the chat app. */
export function extrasFor(accounts: Accounts, session: ChatSession, show: Show): Extras {
  const { schedules } = accounts;
  const askToDelete = (room: Room) =>
    show((onClose) => (
      <ConfirmDialog
        title={`Delete ${room.name}?`}
        warning="All members are removed, and the name stays taken."
        action={() => room.delete().then(() => go("chat"))}
        onClose={onClose}
      >
        Delete group
      </ConfirmDialog>
    ));

  return {
    openAccount: () => show((onClose) => <AccountDialog accounts={accounts} session={session} onClose={onClose} />),
    messageItems: ({ id }) => [{ icon: "trace", label: "Trace", run: () => go(`trace/${id}`) }],
    memberItems: ({ room, peer, role }) =>
      ROLES.map((each) => ({
        icon: "peers",
        label: `Make ${each}`,
        checked: each === role,
        run: () => room.setRole(peer, each).catch(toastError),
      })),
    roomItems: (room) => {
      const { info } = room;
      const showMembers = () => show((onClose) => <QueueDialog session={session} room={room} onClose={onClose} />);
      if (room.isQueue) return [{ icon: "peers", label: "Members", run: showMembers }];
      if (!info || !room.isAdmin) return [];
      const showSettings = () => show((onClose) => <SettingsDialog room={room} info={info} onClose={onClose} />);
      return [
        { icon: "settings", label: "Group settings", run: showSettings },
        { icon: "trash", label: "Delete group", danger: true, run: () => askToDelete(room) },
      ];
    },
    Unavailable,
    MessageFooter: ({ message }) => <MessageFooter session={session} message={message} />,
    SidebarItems: () => (
      <button
        class="item quiet apart"
        onClick={() => show((onClose) => <CreateGroupDialog session={session} onClose={onClose} />)}
      >
        <Icon name="plus" />
        <span class="label">Create a group</span>
      </button>
    ),
    AboveComposer: ({ room }) => <Scheduled session={session} schedules={schedules} name={room.name} />,
    ComposerButtons: ({ room, text, options, clear }) => {
      const onScheduled = () => {
        schedules.changed();
        clear();
      };
      const onClick = () =>
        show((onClose) => (
          <ScheduleDialog
            session={session}
            to={room.name}
            text={text}
            options={options()}
            onScheduled={onScheduled}
            onClose={onClose}
          />
        ));
      return <IconButton icon="clock" label="Send later" disabled={!text.trim()} onClick={onClick} />;
    },
  };
}

function Unavailable({ room }: { room: Room }) {
  const { run, busy, error } = useAction(() => room.join());
  return (
    <>
      <p>No peer has the name {room.name}. If it is a group or a queue, join it first.</p>
      <button class="button primary" disabled={busy} onClick={run}>
        Join
      </button>
      <ErrorNote error={error} />
    </>
  );
}
