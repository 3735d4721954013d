import type { MenuItem } from "@peerlink/ui/dialog.tsx";
import type { SendOptions } from "peerlink";
import { type ComponentChildren, createContext } from "preact";
import { useContext } from "preact/hooks";
import type { Message } from "./model/messages.ts";
import type { Navigation } from "./model/routes.ts";
import type { ChatSession } from "./model/session.ts";
import type { Account } from "./page/account.ts";
import type { RoomFacts } from "./room/room.tsx";
import type { Overlays } from "./ui/overlays.tsx";

/** What the page around the chat supplies. */
export interface Host {
  /** Shows only this room. */
  room?: string;
  /** The chat fills the page, so it may take the focus and the keyboard's shortcuts. */
  ownsPage?: boolean;
  bodyBytesMax: () => Promise<number>;
  /** Stores a file and returns its address, or nothing to send it in a message. */
  upload?: (file: File) => Promise<string | undefined>;
  openFile?: (file: { id: string; name: string; contentType: string; bytes: Uint8Array<ArrayBuffer> }) => unknown;
  /** Gets the unread count, and the name of what is shown. */
  onStatus?: (total: number, place: string) => void;
  /** Present if the app signs its user in. */
  account?: Account;
  setTheme?: (theme: string) => void;
  theme?: string;
  extras?: Extras;
}

/** What the operator's console adds to the chat. */
export interface Extras {
  /** A hook, undefined until it knows; a queue's messages are jobs, without threads, reactions or read marks. */
  useIsQueue?: (room: string) => boolean | undefined;
  /** For a message's menu. */
  messageItems?: (message: Message) => MenuItem[];
  MessageFooter?: (props: { message: Message }) => ComponentChildren;
  /** For a room's menu. */
  roomItems?: (room: RoomFacts) => MenuItem[];
  AboveComposer?: (props: { name: string }) => ComponentChildren;
  ComposerButtons?: (props: {
    name: string;
    text: string;
    options: () => SendOptions;
    clear: () => void;
  }) => ComponentChildren;
  /** Offers a way into a conversation that the user cannot open. */
  Unavailable?: (props: { name: string }) => ComponentChildren;
  /** For an admin's menu of a member. */
  memberItems?: (member: { group: string; peer: string; role: string }) => MenuItem[];
  /** Stand below the list of conversations. */
  SidebarItems?: () => ComponentChildren;
  /** Replaces the settings. */
  openAccount?: () => void;
  /** A person can also be chosen by its exact account name. */
  acceptsNames?: boolean;
}

export interface Chat {
  session: ChatSession;
  navigation: Navigation;
  overlays: Overlays;
  host: Host;
}

export const ChatContext = createContext<Chat | undefined>(undefined);

export const useChat = () => useContext(ChatContext) as Chat;
