// The requests of the chat's peer that only the console makes.
import type { ChatSession } from "@peerlink/chat";
import type { HttpApi, NewGroupSettings, Schedule, ScheduleOptions } from "peerlink";
import { findQueue } from "./queues.ts";

interface PeerProfile {
  display_name: string;
  description: string;
  tags?: string[];
  listed: boolean;
  presence_hidden: boolean;
}

const RECIPIENTS_MAX = 1_000;

export async function savePeerProfile(
  { http, name, people }: ChatSession,
  { presence_hidden, ...details }: PeerProfile,
) {
  await (details.listed || details.display_name || details.description
    ? http.setProfile(details)
    : http.deleteProfile());
  people.learn(name, details.display_name);
  await http.hidePresence(presence_hidden);
}

export const listOwnTokens = async ({ http }: ChatSession) => (await http.tokens.list()).tokens;

export const createOwnToken = async ({ http }: ChatSession, label: string) =>
  (await http.tokens.create({ label })).token;

export const revokeOwnToken = ({ http }: ChatSession, id: string) => http.tokens.revoke(id);

export const readRecipients = ({ http }: ChatSession, id: string) => http.status(id, { limit: RECIPIENTS_MAX });

export const scheduleMessage = ({ client }: ChatSession, to: string, text: string, options: ScheduleOptions) =>
  client.schedule(to, text, options);

export const listSchedules = ({ http }: ChatSession, to: string, limit: number) => http.schedules({ to, limit });

export const cancelSchedule = ({ http }: ChatSession, schedule: Schedule) => http.cancelSchedule(schedule);

export const createQueue = ({ http }: ChatSession, settings: { name: string; private: boolean }) =>
  http.request<void>("POST", "/v1/queues", { json: settings });

/** Returns the requests about a queue and its members. The JavaScript client's `manage` covers only groups. */
export function manageQueue({ http }: ChatSession, queue: string) {
  const request = (method: string, path: string, json?: object) =>
    http.request<void>(method, `/v1/queues/${queue}${path}`, { json });
  return {
    invite: (peer: string) => request("PUT", `/invitations/${encodeURIComponent(peer)}`),
    setRole: (peer: string, role: string) => request("PUT", `/members/${peer}`, { role }),
    remove: (peer: string) => request("DELETE", `/members/${peer}`),
    ban: (peer: string) => request("PUT", `/bans/${peer}`),
    leave: () => request("POST", "/leave"),
    delete: () => request("DELETE", ""),
  };
}

export async function createGroup(session: ChatSession, name: string, settings: NewGroupSettings) {
  await session.http.createGroup(name, settings);
  await session.groupChanged(name.toLowerCase());
}

export const isQueue = async (http: HttpApi, name: string) =>
  (await findQueue((page) => http.queues(page), name)) !== undefined;
