import type { Overlays } from "@peerlink/ui/overlays.ts";
import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { Extras } from "./extras.ts";
import type { Account } from "./model/account.ts";
import type { Navigation } from "./model/navigation.ts";
import type { ChatSession } from "./model/session.ts";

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

/** What every view gets. The navigation and the overlays are those of the session. */
export interface Chat {
  session: ChatSession;
  navigation: Navigation;
  overlays: Overlays;
  host: Host;
}

export const ChatContext = createContext<Chat | undefined>(undefined);

export const useChat = () => useContext(ChatContext) as Chat;
