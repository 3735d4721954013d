// A member's app, made of the chat app's own model. This file takes the place of the shell, the sidebar and the room's view.
import { openSession } from "../../../../../server/chat/src/model/open-session.ts";
import { Reading } from "../../../../../server/chat/src/model/reading.ts";
import { awaitLoaded, ClientApp, reportBadges } from "./client-app.js";
import { MessageList } from "./message-list.js";

/** @import { ChatSession } from "../../../../../server/chat/src/model/session.ts" */
/** @import { Setup } from "./client-app.js" */

/** @param {Setup} setup */
export async function openApp(setup) {
  const { url, token, member, screen, onError } = setup;
  const session = await openSession({ urls: [url], token, onEnded: onError, onObstacle: onError });
  session.onFailure = onError;
  const { client, conversations, threads } = session;
  showSidebar(session);
  reportBadges(conversations, setup);
  await awaitLoaded("its lists", () => conversations.loaded && !conversations.hasMore && threads.loaded);

  session.navigation.go({ room: member.viewed });
  const room = session.rooms.get(member.viewed);
  room.subscribe(() => room.title);
  const reading = new Reading(session, { name: room.name, thread: "none" }, room, undefined);
  new MessageList(reading, session.people, member.isFocused, screen).show();
  const { timeline } = reading;
  await awaitLoaded("its room", () => timeline.loaded && room.info !== undefined);
  return new ClientApp(member, { client, conversations, timeline });
}

/**
 * Observes what the sidebar and the page's title show. Observing the invitations reads them.
 * @param {ChatSession} session
 */
function showSidebar(session) {
  const { conversations, threads, invitations, seenMentions, people } = session;
  for (const store of [session, conversations, threads, invitations, seenMentions]) store.subscribe(() => session.counts());
  const showOwnName = () => people.nameOf(session.name);
  people.subscribe(showOwnName);
  showOwnName();
}
