// Generated from openapi.json by "python3 tests-integration/generate". Do not edit.
// The JSON that the HTTP API returns. Times are ISO 8601 strings.

/**
 * @typedef {object} AddedMembers
 * @property {number} added
 * @property {{name: string, code: string, reason: string}[]} skipped The peers that are not members afterwards.
 */

/**
 * @typedef {object} Conversation
 * @property {string} conversation
 * @property {string} name The other peer or the group.
 * @property {boolean} group
 * @property {string | null} active_at
 * @property {StoredMessage | null} last_message
 * @property {number} read_up_to
 * @property {number} unread
 * @property {boolean} unread_is_minimum Whether the router stopped counting.
 * @property {string} [display_name] The other peer's, or the group's title. May be empty.
 * @property {string | null} [revision]
 * @property {boolean} [muted]
 * @property {string | null} [muted_until]
 * @property {"mentions" | null} [muted_except] With `muted`: what still notifies.
 * @property {number} [unread_mentions] The unread messages that mention the caller or reply to its messages.
 * @property {boolean} [channel]
 * @property {boolean} [private] Whether peers join the group only by invitation.
 * @property {string | null} [paired_with] In a room for two: the other user.
 * @property {number | null} [first_unread] The number of the first message that `unread` counts.
 * @property {string | null} [group_revision] For a group: the `revision` that a read of it returns.
 */

/**
 * A job that failed.
 * @typedef {StoredMessage & {reason: string, attempts: number, worker: string, failed_at: string}} DeadLetter
 */

/**
 * @typedef {"SENT" | "DELIVERED" | "READ" | "LEFT" | "EXPIRED" | "FAILED" | "CANCELLED"} DeliveryState
 */

/**
 * @typedef {object} FeedEntry
 * @property {string} group
 * @property {number} last The number of the last message.
 * @property {string} revision As in the history. If it equals the reader's, no stored message has changed.
 * @property {number} trimmed_up_to No message up to this number is stored any longer.
 * @property {boolean} deleted
 * @property {boolean} history_deleted The messages of the deleted group can no longer be read.
 * @property {string} settings_revision Opaque. It changes with the settings and the members, and with the deletion.
 */

/**
 * @typedef {object} FeedPage
 * @property {FeedEntry[]} groups
 * @property {string} cursor Valid on every router. Empty with `group`.
 * @property {boolean} more Whether another page follows at once.
 */

/**
 * @typedef {object} GroupInfo
 * @property {string} group
 * @property {boolean} private
 * @property {"joined" | "shared"} history
 * @property {boolean} announcements
 * @property {number} members
 * @property {Role | null} role The caller's role; null if it is not a member. The back end of a managed group is an owner.
 * @property {number} visible_after The caller's membership shows the messages after this sequence.
 * @property {string} [title]
 * @property {number} [retention_ms] The retention in force.
 * @property {string | null} [managed_by] The issuer whose back end manages the group.
 * @property {boolean} [channel] The messages have no recipients, and the history is always shared.
 * @property {boolean} [pair] A room for two. It never has more than two different users, and their blocks apply in it.
 * @property {string} [topic]
 * @property {string} [revision] An opaque value that changes with the group's settings, its number of members and the caller's membership.
 */

/**
 * @typedef {object} HistoryPage
 * @property {StoredMessage[]} messages
 * @property {boolean} more Whether there are older messages, or newer ones with `after`.
 * @property {string | null} [revision]
 * @property {number} [trimmed_up_to] No message up to this number is stored any longer.
 * @property {number} [next] With `more`, if the request has `thread` or `mentions`: the value of `before` or `after` for the next page.
 *     Such a page can be short or empty.
 */

/**
 * @typedef {object} Identity
 * @property {string} name
 * @property {Scope[]} scopes
 * @property {string | null} expires_at
 */

/**
 * @typedef {object} Invitation
 * @property {string} group
 * @property {string} [title] The group's title. May be empty.
 * @property {string} invited_by
 * @property {string} at
 */

/**
 * @typedef {object} IssuerUser
 * @property {string} name
 * @property {string} display_name
 * @property {string} description
 * @property {string[]} tags
 * @property {boolean} listed
 * @property {boolean} suspended
 * @property {"member" | "guest"} [role]
 * @property {boolean} erased
 */

/**
 * @typedef {object} JobAttempt
 * @property {string} worker
 * @property {string} started_at
 * @property {string | null} ended_at
 * @property {string | null} [retried_at] When the dead letter that this attempt left was retried.
 * @property {"IN_PROGRESS" | "CONFIRMED" | "RELEASED" | "REJECTED" | "TIMED_OUT"} result
 * @property {string} [reason]
 * @property {string} [instance]
 */

/**
 * Present if the conversation is a queue.
 * @typedef {object} JobStatus
 * @property {"READY" | "DELAYED" | "LEASED" | "CONFIRMED" | "DEAD" | "FAILED" | "EXPIRED" | "CANCELLED"} state
 * @property {boolean} [cancelled] Present if the state is CANCELLED.
 * @property {boolean} [cancel_requested] Present with LEASED if any result but a confirmation cancels the job.
 * @property {string} [order_key]
 * @property {number} attempts
 * @property {number} [earlier_attempts] The attempts before the job was last retried as a dead letter.
 * @property {string | null} until The end of the delay or the lease.
 * @property {JobAttempt[]} history The last 10 attempts, oldest first.
 * @property {string} [blocked_by] With READY: the job that holds the order key. This job cannot be leased yet.
 */

/**
 * An unfinished job. For an operator, it has no body and no headers.
 * @typedef {StoredMessage & JobStatus & {bytes: number}} ListedJob
 */

/**
 * @typedef {object} Member
 * @property {string} peer
 * @property {string} since
 * @property {Role} role
 * @property {string} [display_name]
 */

/**
 * @typedef {object} NewSignIn
 * @property {string} name
 * @property {string} token An API token. It cannot be retrieved again.
 * @property {Scope[]} scopes
 * @property {string} id The id of its token.
 * @property {"link" | "device" | "provider"} method An operator's link, a link from another device, or the provider.
 * @property {string} label The device.
 * @property {string} created_at
 * @property {string} expires_at
 * @property {boolean} current Whether it made this request.
 */

/**
 * @typedef {object} Profile
 * @property {string} peer
 * @property {string} display_name
 * @property {string} description
 * @property {string[]} tags
 */

/**
 * @typedef {object} QueueInfo
 * @property {string} queue
 * @property {boolean} private
 * @property {number} max_attempts
 * @property {number} lease_ms
 * @property {number} backoff_ms
 * @property {number} members
 * @property {number} workers The members that asked for a job or extended a lease in the last two minutes.
 * @property {number} ready
 * @property {number} delayed
 * @property {number} scheduled The pending schedules for this queue.
 * @property {number} leased
 * @property {number} dead
 * @property {number} sent_total
 * @property {number} confirmed_total
 * @property {number} failed_total
 * @property {number} expired_total
 * @property {number} cancelled_total
 * @property {boolean} paused
 * @property {string | null} oldest_ready_at
 * @property {number} [retention_ms] The retention in force.
 * @property {"continue" | "block"} [on_dead] Whether a dead letter holds its order key.
 * @property {number} [blocked]
 */

/**
 * @typedef {object} Reaction
 * @property {string} key
 * @property {number} count
 * @property {boolean} mine
 */

/**
 * @typedef {object} Reactor
 * @property {number} message The number of the message.
 * @property {string} peer
 * @property {string[]} keys
 */

/**
 * @typedef {object} RecipientStatus
 * @property {string} peer
 * @property {DeliveryState} state
 * @property {boolean} [cancelled] Present if the state is CANCELLED.
 * @property {string} at
 * @property {string | null} delivered_at
 * @property {string} [reason] With FAILED: why the recipient or worker gave up.
 * @property {number} [attempts] With FAILED.
 */

/**
 * @typedef {"reader" | "member" | "admin" | "owner"} Role
 */

/**
 * A scheduled message. Reading a pending one with the scope `receive` also returns its content.
 * @typedef {object} Schedule
 * @property {string} [sender]
 * @property {string} schedule
 * @property {string} conversation
 * @property {string} to
 * @property {string} due_at
 * @property {"SCHEDULED" | "SENT" | "FAILED" | "CANCELLED"} state
 * @property {string} [id] With SENT.
 * @property {string} [code] If the schedule failed: an ErrorCode of errors.proto, such as SCHEDULE_EXPIRED.
 * @property {string} [warning] In the response to a send whose time is in the past.
 * @property {string} [reason] If the schedule failed: why, for people.
 * @property {string} [expires_at]
 * @property {Record<string, string>} [headers]
 * @property {string} [in_reply_to]
 * @property {string} [content_type]
 * @property {string} [text] The body, if it is valid in the charset of content_type, or in UTF-8 if that names none.
 * @property {string} [body_base64] The bytes, unless they are the UTF-8 encoding of `text`.
 * @property {string} [order_key]
 * @property {number} [thread] For a reply: the number of its thread's root.
 * @property {string[]} [mentions] The mentioned members, in alphabetical order.
 */

/**
 * @typedef {"send" | "receive" | "manage" | "self" | "interact"} Scope
 */

/**
 * @typedef {object} NotificationSettings
 * @property {string | null} push_key The `applicationServerKey` for a subscription; null if the routers send no pushes.
 * @property {boolean} subscribed Whether this sign-in has a push subscription.
 * @property {number} devices The number of the user's sign-ins that have one.
 * @property {boolean} mail_available Whether the routers have a mail relay.
 * @property {string | null} address
 * @property {boolean} mail Whether the user gets mail about unread messages.
 * @property {boolean} hide_excerpts Whether pushes and mail omit the text of a message.
 * @property {{zone: string, start: string, end: string}} quiet_hours
 * @property {string[]} channels Those in which every message causes a push.
 */

/**
 * @typedef {object} SearchPage
 * @property {StoredMessage[]} messages
 * @property {string | null} cursor Null on the last page.
 * @property {boolean} more A part of the history is left. It may have no match.
 * @property {boolean} conversations_omitted The caller has more conversations than the search covers.
 */

/**
 * @typedef {object} SignIn
 * @property {string} id The id of its token.
 * @property {"link" | "device" | "provider"} method An operator's link, a link from another device, or the provider.
 * @property {string} label The device.
 * @property {string} created_at
 * @property {string} expires_at
 * @property {boolean} current Whether it made this request.
 */

/**
 * @typedef {object} SignInLink
 * @property {string} id
 * @property {string} [secret] Only the request that creates the link returns it.
 * @property {string} issuer
 * @property {string | null} name Null if the link creates new users.
 * @property {string} display_name
 * @property {number} uses_left
 * @property {string | null} operator Null if the user created the link.
 * @property {string} created_at
 * @property {string} expires_at
 */

/**
 * @typedef {object} SignInMethod
 * @property {string} issuer
 * @property {string | null} provider The provider's name for a button; null if the issuer offers only links.
 * @property {boolean} [mail] Present and true if users can ask for a link by mail.
 */

/**
 * @typedef {object} SignInPreview
 * @property {string} issuer
 * @property {string | null} name Null if the link creates a new user.
 * @property {string} display_name
 * @property {boolean} needs_display_name Whether the user has no display name, and may choose one.
 * @property {string} expires_at
 */

/**
 * With states=true: the number of recipients in each state that has any.
 * @typedef {Partial<Record<DeliveryState, number>>} StateCounts
 */

/**
 * @typedef {object} Status
 * @property {string} id
 * @property {string} sender
 * @property {string} sent_at
 * @property {string} expires_at
 * @property {number} log_term
 * @property {number} log_index
 * @property {RecipientStatus[]} recipients
 * @property {boolean} more Whether another page follows.
 * @property {JobStatus} [job]
 * @property {boolean} [retracted] Present if the message was retracted.
 */

/**
 * @typedef {object} StoredMessage
 * @property {string} id
 * @property {string} sender
 * @property {string} [group]
 * @property {string} sent_at
 * @property {string} expires_at
 * @property {Record<string, string>} [headers]
 * @property {string} [in_reply_to]
 * @property {string} content_type
 * @property {string} [text] The body, if it is valid in the charset of content_type, or in UTF-8 if that names none.
 * @property {string} [body_base64] The bytes, unless they are the UTF-8 encoding of `text`.
 * @property {boolean} [retracted] Present if the message was retracted. Its body and headers are then empty.
 * @property {boolean} [withheld] Present if the message was edited after the caller left the group. Its body is then empty.
 * @property {boolean} [imported] Present if a back end imported the message. `sent_at` is then its original time.
 * @property {number} [version] The highest version that an edit has named, if any.
 * @property {string} [edited_at]
 * @property {Reaction[]} [reactions] In the history and in changes, if there are any.
 * @property {StateCounts} [states] With states=true: the number of recipients in each state that has any.
 * @property {string} [order_key]
 * @property {number} [thread] For a reply: the number of its thread's root.
 * @property {string[]} [mentions] The mentioned members, in alphabetical order.
 * @property {number} [replies] For the root of a thread, in the history and in changes: the number of replies that the caller can read,
 *     without the retracted ones.
 * @property {number} [last_reply] With `replies`: the number of the last one.
 * @property {number} [omitted_bytes] The size of a body that `max_body` omits. `text` and `body_base64` are then absent.
 * @property {boolean} [placeholder] Present with `thread=none` if the caller can read replies to this message but not the message. It then
 *     appears as retracted, with the sender and time of the first reply.
 */

/**
 * @typedef {object} ThreadInfo
 * @property {string} conversation
 * @property {number} thread The number of its root.
 * @property {StoredMessage | null} root Null if the caller cannot read it.
 * @property {StoredMessage | null} last_reply Null if it has no reply yet.
 * @property {number} replies The number of replies that the caller can read, without the retracted ones.
 * @property {boolean} following
 * @property {number} unread The replies after the thread's mark. Own, blocked and retracted replies do not count.
 * @property {number} unread_mentions The unread replies that mention the caller or reply to its message.
 * @property {number | null} first_unread The number of the first unread reply.
 * @property {boolean} unread_is_minimum Whether the router stopped counting.
 */

/**
 * @typedef {object} TokenInfo
 * @property {string} id
 * @property {Scope[]} scopes
 * @property {string} created_at
 * @property {string | null} expires_at
 * @property {string} label
 */

export {};
