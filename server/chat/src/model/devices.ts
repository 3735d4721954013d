import { signInUrl } from "peerlink";
import type { ChatSession } from "./session.ts";

export const listDevices = async ({ http }: ChatSession) => (await http.signIns.list()).sign_ins;

export const signOutDevice = ({ http }: ChatSession, id: string) => http.signIns.end(id);

/** Returns a link to the page that signs the user in on another device. */
export const linkDevice = async ({ http }: ChatSession, page: string) =>
  signInUrl(page, (await http.signIns.linkDevice()).secret ?? "");

export const linkAddress = (page: string, secret: string) => signInUrl(page, secret);
