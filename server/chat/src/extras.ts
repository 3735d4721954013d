import type { MenuItem } from "@peerlink/ui/dialog.tsx";
import type { SendOptions } from "peerlink";
import type { FunctionComponent } from "preact";
import type { Message } from "./model/messages.ts";
import type { Room } from "./model/room.ts";

/** What another program, such as the operator's console, adds to the chat. */
export interface Extras {
  /** For a message's menu. */
  messageItems?: (message: Message) => MenuItem[];
  /** For a room's menu. */
  roomItems?: (room: Room) => MenuItem[];
  /** For an admin's menu of a member. */
  memberItems?: (member: { room: Room; peer: string; role: string }) => MenuItem[];
  /** Replaces the settings. */
  openAccount?: () => void;
  MessageFooter?: FunctionComponent<{ message: Message }>;
  AboveComposer?: FunctionComponent<{ room: Room }>;
  ComposerButtons?: FunctionComponent<{ room: Room; text: string; options: () => SendOptions; clear: () => void }>;
  /** Offers a way into a conversation that the user cannot open. */
  Unavailable?: FunctionComponent<{ room: Room }>;
  /** Stand below the list of conversations. */
  SidebarItems?: FunctionComponent;
}
