// What the console adds to the chat app.
import { type Extras, useChat } from "@peerlink/chat/context.ts";
import { isAdmin } from "@peerlink/chat/model/rooms.ts";
import type { ChatSession } from "@peerlink/chat/model/session.ts";
import { join } from "@peerlink/chat/room/room.tsx";
import { useAction, usePoll, useStore } from "@peerlink/ui/hooks.ts";
import { Icon, IconButton } from "@peerlink/ui/icon.tsx";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import type { ComponentChildren } from "preact";
import { go } from "../lib/route.ts";
import type { Accounts } from "../model/accounts.ts";
import { findQueue } from "../model/queues.ts";
import { ConfirmDialog } from "../ui/dialog.tsx";
import { toastError } from "../ui/toasts.tsx";
import { AccountDialog } from "./account-dialog.tsx";
import { CreateGroupDialog } from "./create-group-dialog.tsx";
import { ROLES, SettingsDialog } from "./group-settings.tsx";
import { MessageFooter } from "./message-footer.tsx";
import { QueueDialog } from "./queue-dialog.tsx";
import { ScheduleDialog } from "./schedule-dialog.tsx";
import { Scheduled } from "./scheduled.tsx";

/** @param show opens one of the console's dialogs */
export function extrasFor(
  accounts: Accounts,
  session: ChatSession,
  show: (render: (onClose: () => void) => ComponentChildren) => void,
): Extras {
  const { http } = session;
  const { schedules } = accounts;
  const askToDelete = (name: string) => {
    const action = () =>
      http
        .request("DELETE", `/v1/groups/${name}`)
        .then(() => session.groupsChanged())
        .then(() => go("chat"));
    show((onClose) => (
      <ConfirmDialog
        title={`Delete ${name}?`}
        warning="All members are removed, and the name stays taken."
        action={action}
        onClose={onClose}
      >
        Delete group
      </ConfirmDialog>
    ));
  };
  const setRole = (group: string, peer: string, role: string) =>
    http
      .request("PUT", `/v1/groups/${group}/members/${peer}`, { json: { role } })
      .then(() => session.groupsChanged(), toastError);

  return {
    acceptsNames: true,
    useIsQueue,
    MessageFooter,
    Unavailable,
    openAccount: () => show((onClose) => <AccountDialog accounts={accounts} session={session} onClose={onClose} />),
    messageItems: ({ id }) => [{ icon: "trace", label: "Trace", run: () => go(`trace/${id}`) }],
    memberItems: ({ group, peer, role }) =>
      ROLES.map((each) => ({
        icon: "peers",
        label: `Make ${each}`,
        checked: each === role,
        run: () => setRole(group, peer, each),
      })),
    roomItems: ({ name, isQueue, info }) => {
      if (isQueue)
        return [
          {
            icon: "peers",
            label: "Members",
            run: () => show((onClose) => <QueueDialog session={session} queue={name} onClose={onClose} />),
          },
        ];
      if (!info || !isAdmin(info)) return [];
      return [
        {
          icon: "settings",
          label: "Group settings",
          run: () => show((onClose) => <SettingsDialog session={session} info={info} onClose={onClose} />),
        },
        { icon: "trash", label: "Delete group", danger: true, run: () => askToDelete(name) },
      ];
    },
    SidebarItems: () => (
      <button
        class="item quiet apart"
        onClick={() => show((onClose) => <CreateGroupDialog session={session} onClose={onClose} />)}
      >
        <Icon name="plus" />
        <span class="label">Create a group</span>
      </button>
    ),
    AboveComposer: ({ name }) => <Scheduled schedules={schedules} name={name} />,
    ComposerButtons: ({ name, text, options, clear }) => {
      const onScheduled = () => {
        schedules.changed();
        clear();
      };
      const onClick = () =>
        show((onClose) => (
          <ScheduleDialog
            session={session}
            to={name}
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

/** The list of conversations has no queues. */
function useIsQueue(name: string) {
  const session = useStore(useChat().session);
  const isListed = session.listed(name) !== undefined;
  const load = async () => !isListed && (await findQueue((page) => session.http.queues(page), name)) !== undefined;
  const { data, error } = usePoll(load, [isListed, session.groupChanges]);
  return data ?? (error ? false : undefined);
}

function Unavailable({ name }: { name: string }) {
  const { session } = useChat();
  const { run, busy, error } = useAction(() => join(session, name));
  return (
    <>
      <p>No peer has the name {name}. If it is a group or a queue, join it first.</p>
      <button class="button primary" disabled={busy} onClick={run}>
        Join
      </button>
      <ErrorNote error={error} />
    </>
  );
}
