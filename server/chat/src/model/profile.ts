import type { ChatSession } from "./session.ts";
import { explaining } from "./words.ts";

export const readOwnProfile = ({ http }: ChatSession) => http.profile();

export async function saveOwnProfile(
  { http, people, name }: ChatSession,
  profile: { display_name: string; description: string; tags?: string[] },
) {
  await http
    .setProfile(profile)
    .catch(explaining({ NOT_PERMITTED: "You cannot change your name here. Ask the person who runs this chat." }));
  people.learn(name, profile.display_name);
}
