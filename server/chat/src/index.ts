// The app's extension point, and all that the console can import: it opens a `ChatSession`, and passes its `Extras` to
// `mountChat`.

export type { Extras } from "./extras.ts";
export { isAdmin } from "./model/attention.ts";
export { excerpt, roomOf } from "./model/messages.ts";
export type { People } from "./model/people.ts";
export { readOwnProfile } from "./model/profile.ts";
export type { Room } from "./model/room.ts";
export { openSession } from "./model/open-session.ts";
export type { ChatSession } from "./model/session.ts";
export { forgetUser } from "./model/storage.ts";
export { mountChat } from "./mount.tsx";
