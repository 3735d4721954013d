// The package `peerlink` as the apps get it: each connection uses the transport that counts its member's requests.
import { connect as connectPlainly } from "peerlink";

export * from "peerlink";

/** By token. @type {Map<unknown, {fetch: typeof fetch, WebSocket: typeof WebSocket}>} */
export const transports = new Map();

/** @type {typeof connectPlainly} */
export const connect = (options) => connectPlainly({ ...options, ...transports.get(options.token) });
