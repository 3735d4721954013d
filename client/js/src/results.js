// The JSON that the HTTP API returns. Times are ISO 8601 strings. Routers before release 0.4.0 omit titles, display names in lists,
// mutes, revisions, retentions and the fields of ordered jobs.

/** @typedef {"send" | "interact" | "receive" | "manage" | "self"} Scope */
/** @typedef {"reader" | "member" | "admin" | "owner"} Role */
/** @typedef {"SENT" | "DELIVERED" | "READ" | "LEFT" | "EXPIRED" | "FAILED" | "CANCELLED"} DeliveryState */
/** @typedef {{name: string, scopes: Scope[], expires_at: string | null}} Identity */
/** @typedef {{peer: string, display_name: string, description: string, tags: string[]}} Profile */

/**
 * @typedef {object} StoredMessage
 * @property {string} id
 * @property {string} sender
 * @property {string} [group]
 * @property {string} sent_at
 * @property {string} expires_at
 * @property {Record<string, string>} [headers]
 * @property {string} [in_reply_to]
 * @property {string} [order_key]
 * @property {string} content_type
 * @property {string} [text] present if the body is text
 * @property {string} [body_base64] present unless the body is exactly `text` in UTF-8
 * @property {boolean} [retracted]
 * @property {boolean} [withheld] it was edited after this peer left the group, so its body is empty
 * @property {boolean} [imported] a back end imported it, and `sent_at` is its original time
 * @property {string} [edited_at]
 * @property {number} [version] the highest version that an edit has named
 * @property {Reaction[]} [reactions]
 * @property {StateCounts} [states] on request, for this peer's messages
 */

/** @typedef {{key: string, count: number, mine: boolean}} Reaction */
/** @typedef {Partial<Record<DeliveryState, number>>} StateCounts the number of recipients in each state that has any */

/**
 * @typedef {object} HistoryPage
 * @property {StoredMessage[]} messages
 * @property {boolean} more
 * @property {string | null} [revision] opaque; null before cluster format 15
 * @property {number} [trimmed_up_to] the routers have deleted the messages up to this sequence
 */

/**
 * @typedef {object} RecipientStatus
 * @property {string} peer
 * @property {DeliveryState} state
 * @property {boolean} [cancelled] true for a cancellation, even if `state` reports it as EXPIRED
 * @property {string} at
 * @property {string | null} delivered_at
 * @property {string} [reason] with FAILED
 * @property {number} [attempts] with FAILED
 */

/**
 * @typedef {{worker: string, instance?: string, started_at: string, ended_at: string | null, retried_at?: string | null,
 *     result: "IN_PROGRESS" | "CONFIRMED" | "RELEASED" | "REJECTED" | "TIMED_OUT", reason?: string}} JobAttempt
 */

/**
 * @typedef {object} JobStatus
 * @property {"READY" | "DELAYED" | "LEASED" | "CONFIRMED" | "DEAD" | "FAILED" | "EXPIRED" | "CANCELLED"} state
 * @property {boolean} [cancelled] true for a cancellation, even if `state` reports it as EXPIRED
 * @property {boolean} [cancel_requested] the job is leased, and ends as CANCELLED unless its worker confirms it
 * @property {string} [order_key]
 * @property {string} [blocked_by] with READY, the id of the job that holds the order key
 * @property {number} attempts
 * @property {number} [earlier_attempts]
 * @property {string | null} until the end of the lease or of the delay
 * @property {JobAttempt[]} history
 */

/**
 * @typedef {{id: string, sender: string, sent_at: string, expires_at: string, log_term: number, log_index: number,
 *     recipients: RecipientStatus[], job?: JobStatus, retracted?: boolean, more: boolean}} Status
 */

/**
 * A pending schedule has the message's content, one that was sent has `id`, and one that failed has `code` and `reason`.
 * @typedef {{schedule: string, conversation: string, to: string, due_at: string, state: "SCHEDULED" | "SENT" | "FAILED" | "CANCELLED",
 *     sender?: string, id?: string, code?: string, reason?: string, expires_at?: string, content_type?: string, headers?: Record<string, string>,
 *     in_reply_to?: string, order_key?: string, text?: string, body_base64?: string}} Schedule
 */

/**
 * @typedef {{conversation: string, name: string, group: boolean, active_at: string | null, last_message: StoredMessage | null,
 *     read_up_to: number, unread: number, unread_is_minimum: boolean, display_name?: string, revision?: string | null, muted?: boolean,
 *     muted_until?: string | null}} Conversation
 */

/**
 * @typedef {object} GroupInfo
 * @property {string} group
 * @property {boolean} private
 * @property {"joined" | "shared"} history
 * @property {boolean} announcements
 * @property {string} [title]
 * @property {number} [retention_ms]
 * @property {string | null} [managed_by] the issuer whose back end manages the group
 * @property {number} members
 * @property {Role | null} role null if the caller is not a member
 * @property {number} visible_after the caller's membership shows the messages after this sequence
 */

/** @typedef {{peer: string, display_name?: string, since: string, role: Role}} Member */
/** @typedef {{name: string, display_name: string, description: string, tags: string[], listed: boolean, suspended: boolean, erased: boolean}} IssuerUser */
/** @typedef {{group: string, invited_by: string, at: string}} Invitation */
/** @typedef {{id: string, scopes: Scope[], created_at: string, expires_at: string | null, label: string}} TokenInfo */

/**
 * @typedef {object} AddedMembers
 * @property {number} added
 * @property {{name: string, code: string, reason: string}[]} skipped the peers that are not members afterwards
 */

/**
 * @typedef {{queue: string, private: boolean, paused: boolean, max_attempts: number, lease_ms: number, backoff_ms: number, members: number,
 *     workers: number, ready: number, delayed: number, scheduled: number, leased: number, dead: number, sent_total: number, confirmed_total: number,
 *     failed_total: number, expired_total: number, cancelled_total: number, oldest_ready_at: string | null, retention_ms?: number,
 *     blocked?: number, on_dead?: "continue" | "block"}} QueueInfo
 */

/**
 * @typedef {object} FeedEntry
 * @property {string} group
 * @property {number} last the sequence of its last message
 * @property {string} revision if it equals the reader's, no stored message has changed
 * @property {number} trimmed_up_to
 * @property {boolean} deleted
 * @property {boolean} history_deleted
 * @property {string} settings_revision changes with the settings and the members, and with the deletion
 */

/** @typedef {{groups: FeedEntry[], cursor: string, more: boolean}} FeedPage */

/** @typedef {StoredMessage & JobStatus & {bytes: number}} ListedJob */
/** @typedef {StoredMessage & {reason: string, attempts: number, worker: string, failed_at: string}} DeadLetter */

export {};
