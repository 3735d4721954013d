// The fields of session.proto that this client reads, in their JSON form: 64-bit numbers are strings, and default values are absent.

/** @typedef {Record<string, Record<string, unknown>>} Outgoing a frame or a request that this client writes */
/** @typedef {{code?: string | number, message?: string, hint?: string, retryable?: boolean, retry_after_ms?: string}} WireError */

/**
 * @typedef {{incarnation: string, epoch?: string, term?: string, cursor?: string, last_sequence?: string, supported_format?: number,
 *     body_bytes_max: number, unsettled_requests_max: number, idle_ping_ms?: number, name?: string, scopes?: string[]}} Attached
 */

/** @typedef {{conversation: string, first_message_sequence: string, sent_at_ms: string, recipients?: number}} AcceptedSends */
/** @typedef {{schedule: string, conversation: string, due_at_ms: string, sequence?: string, error?: WireError, cancelled?: boolean}} AcceptedSchedule */
/** @typedef {{runs?: {first_sequence: string, count: number, refused?: WireError, scheduled?: AcceptedSchedule, sent?: AcceptedSends}[]}} Outcomes */

/**
 * @typedef {{conversation: string, first_sequence: string, sender: string, group?: string, sent_at_ms: string, expires_at_ms: string,
 *     content_type?: string, headers?: {name: string, value?: string}[], in_reply_to?: string, bodies: string[], retracted?: boolean,
 *     edited_at_ms?: string, thread?: string, mentions?: string[], omitted_bytes?: number[], imported?: boolean, version?: string,
 *     replies?: string, last_reply?: string, reactions?: {key: string, count: number, mine?: boolean}[]}} Messages
 */

/** @typedef {{peer: string, display_name?: string}} PeerName */

/**
 * @typedef {{conversation: string, last_sequence?: string, messages?: Messages[], revised?: Messages[], previous_revision?: string,
 *     revision?: string, trimmed_up_to?: string, reload?: boolean, own_reactions?: boolean, names?: PeerName[], brief?: boolean}} Updated
 */

/**
 * @typedef {{kind: "DELIVERED" | "READ" | "LEFT" | "EXPIRED" | "FAILED", cancelled?: boolean, peer: string, conversation: string,
 *     from_sequence: string, up_to_sequence: string, at_ms: string, job?: boolean, failure?: {reason?: string, attempts?: number}}} WireReceipt
 */

/**
 * @typedef {{conversation: string, at_ms: string, retraction?: {sender: string, from_sequence: string, up_to_sequence: string},
 *     release?: {schedule: string, sequence?: string, error?: WireError}}} WireNotice
 */

/** @typedef {{first: string, last: string}} Range */
/** @typedef {{inbox_sequence: string, messages?: Messages, receipt?: WireReceipt, notice?: WireNotice, gap?: Range}} Delivery */
/** @typedef {{deliveries?: Delivery[], ended?: Range[], up_to_inbox_sequence?: string, clock_ms?: string}} Deliveries */

/**
 * @typedef {object} Signal
 * @property {Messages} [sent]
 * @property {{conversation: string, up_to_sequence: string}} [read]
 * @property {{conversation: string, peer: string, stopped?: boolean}} [typing]
 * @property {{peer: string, state?: string, last_seen_ms?: string}} [presence]
 * @property {{continued_channels?: string[], continued?: boolean, invited?: boolean}} [watching]
 * @property {{queue: string, sequence: string}} [cancelled_job]
 * @property {{conversation: string, last_sequence?: string}} [changed]
 * @property {{conversation: string, others_only?: boolean}} [group_changed]
 * @property {{conversation: string}} [mute_changed]
 * @property {{conversation: string}} [threads_changed]
 * @property {{messages: Messages[]}} [posted]
 * @property {{conversation: string}} [watch_ended]
 * @property {Updated} [updated]
 * @property {PeerName} [renamed]
 * @property {{peers?: string[]}} [blocks]
 * @property {object} [counts_changed]
 */

/** @typedef {{outcomes?: Outcomes, deliveries?: Deliveries, signal?: Signal}} Frame */

export {};
