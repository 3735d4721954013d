import { type ChatSession, isAdmin } from "@peerlink/chat";
import type { Status } from "peerlink";
import type { Operator, PageQuery } from "./operator.ts";

/** The requests that follow one message. */
interface Tracer {
  status(id: string, page: PageQuery): Promise<Status>;
  /** Whether the routers hide the other members of this group, and their states. */
  hidesMembers(group: string): Promise<boolean>;
  retry(id: string): Promise<unknown>;
}

const retryPathOf = (id: string) => `queues/${id.replace("/", "/dead/")}/retry`;

/** An operator traces any message. */
export const operatorTracer = (operator: Operator): Tracer => ({
  status: (id, page) => operator.get(`/v1/cluster/messages/${id}`, page),
  hidesMembers: async () => false,
  retry: (id) => operator.change("POST", `/v1/cluster/${retryPathOf(id)}`),
});

/** A peer traces the messages that it sent or received. */
export const peerTracer = ({ http }: ChatSession): Tracer => ({
  status: (id, page) => http.status(id, page),
  hidesMembers: (group) => http.group(group).then((info) => info.announcements && !isAdmin(info)),
  retry: (id) => http.request("POST", `/v1/${retryPathOf(id)}`),
});
