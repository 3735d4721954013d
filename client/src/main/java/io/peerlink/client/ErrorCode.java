// "python3 tests-integration/generate" appends the new codes of errors.proto and sdk_errors.proto to this enum.
package io.peerlink.client;

/**
 * Identifies the cause of a {@link PeerLinkException}. Programs should branch on the code, because message texts may
 * change.
 *
 * <p>Most codes mirror the router's codes of the same name; the others originate in the SDK. Keys such as
 * {@code limits.body-bytes} refer to the router's configuration.
 */
public enum ErrorCode {
    /** A frame violated the protocol. This indicates a bug in the SDK or the router. */
    PROTOCOL_VIOLATION,
    /** The router does not support the SDK's protocol version. */
    UNSUPPORTED_VERSION,
    /** The router rejected the signature of its challenge. */
    BAD_SIGNATURE,
    /** The name is registered with a different key. */
    WRONG_KEY,
    /** The name is not registered, and {@link ClientBuilder#registerIfUnknown} is false. */
    NOT_REGISTERED,
    /** The name belongs to another peer or to a group. */
    NAME_TAKEN,
    /** The router no longer knows this client's request numbering. The SDK handles this internally. */
    UNKNOWN_INCARNATION,
    /** Another connection took over this session. */
    SESSION_REPLACED,
    /** A query had no valid session. The SDK retries it. */
    UNAUTHENTICATED,
    /** The public key is not an Ed25519 key. */
    BAD_KEY,
    /** The peer has reached its session limit ({@code limits.sessions-per-peer}). */
    TOO_MANY_SESSIONS,
    /** The cluster does not accept registrations ({@code access.registration}). */
    REGISTRATION_CLOSED,
    /** Registration requires an invite. See {@link ClientBuilder#inviteCode}. */
    INVITE_NEEDED,
    /** The invite is unknown, used, expired, revoked, or issued for another name. */
    INVITE_INVALID,

    /** The name does not match {@code [a-z0-9][a-z0-9._-]{0,63}}. */
    BAD_NAME,
    /** No peer or group has this name. */
    UNKNOWN_NAME,
    /** The group already exists. */
    GROUP_EXISTS,
    /** The operation needs a group, but the name belongs to a peer. */
    NOT_A_GROUP,
    /** This peer is not a member of the group. */
    NOT_A_MEMBER,
    /** This peer, or the peer being invited, is already a member of the group. */
    ALREADY_A_MEMBER,
    /** The operation needs a peer, but the name belongs to a group. */
    NOT_A_PEER,
    /** This peer has reached its limit of group memberships ({@code limits.groups-per-peer}). */
    TOO_MANY_GROUPS,
    /** The group has reached its member limit ({@code limits.members-per-group}). */
    GROUP_FULL,
    /** This peer, or the peer being invited, is banned from the group. */
    BANNED,
    /** The group is private, and this peer has no invitation. */
    NOT_INVITED,
    /** This peer's role in the group does not permit the operation. */
    ROLE_TOO_LOW,
    /** This peer is a reader in the group and cannot send to it. */
    READ_ONLY,
    /** The group would be left without an owner. */
    LAST_OWNER,
    /** This peer's block list is full ({@code limits.blocked-per-peer}). */
    TOO_MANY_BLOCKED,
    /** The target peer is not a member of the group. */
    PEER_NOT_A_MEMBER,
    /**
     * A limit on pending invitations is reached: for the group ({@code limits.members-per-group}), for the invited peer
     * ({@code limits.invitations-per-peer}), or from this peer to the invited one (a tenth of the latter).
     */
    TOO_MANY_INVITED,
    /** The group's ban list is full ({@code limits.members-per-group}). */
    TOO_MANY_BANNED,
    /** A peer cannot remove, ban or block itself, or hand a group over to itself. */
    NOT_YOURSELF,

    /** The body exceeds the cluster's size limit ({@code limits.body-bytes}). */
    BODY_TOO_LARGE,
    /** The content type is longer than 127 characters or is not visible ASCII, or its charset is not supported. */
    BAD_CONTENT_TYPE,
    /** A request sequence was used for two different requests. */
    SEQUENCE_CONFLICT,
    /** A request sequence was skipped. The SDK handles this internally. */
    SEQUENCE_GAP,
    /** The router has discarded the outcome of this request. */
    SEQUENCE_FORGOTTEN,
    /** The time to live is not between 1 second and {@code limits.ttl}. */
    BAD_TTL,
    /** The router does not support this kind of request. */
    BAD_REQUEST,
    /** One stream has too many requests in flight ({@code limits.unsettled-requests}). */
    WINDOW_EXCEEDED,
    /**
     * The peer exceeded its send rate ({@code limits.sends-per-second}), or its address exceeded the registration rate
     * ({@code limits.registrations-per-second}). The request was not applied; retry later.
     */
    RATE_LIMITED,
    /**
     * The peer's messages cause too many deliveries ({@code limits.deliveries-per-second}). The message was not sent;
     * retry later.
     */
    FANOUT_LIMITED,
    /**
     * The recipient's inbox is full ({@code limits.inbox-messages}). The message was not sent; retry after the
     * recipient has received some messages.
     */
    INBOX_FULL,
    /** Like {@link #INBOX_FULL}, but for the total size of the bodies in the inbox ({@code limits.inbox-bytes}). */
    INBOX_BYTES_FULL,

    /** The router rejected the encryption key that the client tried to publish. */
    BAD_ENCRYPTION_KEY,

    /** An acknowledgement covered inbox entries that do not exist. */
    CURSOR_BEYOND_HEAD,
    /** A read mark names a message after the newest one that the peer can see. */
    NOT_DELIVERED,
    /** The client sent an acknowledgement without a subscription. */
    NOT_SUBSCRIBED,

    /** The message does not exist, or this peer is neither its sender nor a recipient. */
    UNKNOWN_MESSAGE,
    /** The conversation does not exist, or this peer is not a participant. */
    UNKNOWN_CONVERSATION,
    /** This peer is not permitted to read the data. */
    NOT_PERMITTED,
    /** The text is not a valid message id or conversation id. */
    BAD_ID,

    /** The router cannot serve the request now. The SDK redirects automatically. */
    NOT_LEADER,
    /** The router has too much queued work. Back off and retry. */
    OVERLOADED,
    /** The router is shutting down. */
    SHUTTING_DOWN,
    /** The request may or may not have been applied. */
    OUTCOME_UNKNOWN,
    /** An internal error occurred. If a router reported it, the router's log has the details. */
    INTERNAL,
    /** The router has too little free disk space to accept new messages ({@code disk-free-min}). */
    STORAGE_LOW,

    /** The cluster has no router with this id. */
    UNKNOWN_ROUTER,
    /** The id or address belongs to a current member, or the id belonged to a former member. */
    ROUTER_EXISTS,
    /** The router id or address is malformed. */
    BAD_ROUTER,
    /** A router that an administrative change needs does not respond. */
    ROUTER_UNREACHABLE,
    /** An administrative change would be unsafe, or another one is in progress. */
    CHANGE_REFUSED,
    /** The call needs the key or a token of an operator who is listed in the router's configuration. */
    OPERATOR_NEEDED,

    /** No leader was reachable within the timeout. Nothing was sent. */
    UNAVAILABLE,
    /** The client is closed. Nothing was sent. */
    CLIENT_CLOSED,
    /**
     * The send window is full ({@link ClientBuilder#maxInFlight} or {@link ClientBuilder#maxBufferedBytes}). Nothing
     * was sent.
     */
    WINDOW_FULL,
    /** The routers belong to a different cluster than when this client started, or the cluster was rolled back. */
    CLUSTER_CHANGED,
    /** The recipient left the group before delivery. */
    RECIPIENT_LEFT,
    /** The message's time to live ended before delivery. */
    MESSAGE_EXPIRED,
    /** A key file is missing, corrupt, or readable by every user. */
    BAD_IDENTITY,
    /** The calling thread was interrupted while waiting. */
    INTERRUPTED,
    /** The server presented a certificate that this client does not trust. Nothing was sent. */
    UNTRUSTED_ROUTER,
    /** One side uses TLS and the other does not. Nothing was sent. */
    TLS_MISMATCH,
    /**
     * The recipient's identity key differs from its pinned key. Nothing was sent. See
     * {@link PeerLinkClient#acceptKeys}.
     */
    PEER_KEY_CHANGED,
    /** The recipient has not published an encryption key. Nothing was sent. */
    NO_ENCRYPTION_KEY,
    /** The recipient's encryption key is not signed by the recipient. Nothing was sent. */
    FORGED_KEY,
    /** The router returned a code that this version of the SDK does not know. */
    UNKNOWN,
    /** The request needs a log format that some routers do not support yet. Retry after they are upgraded. */
    UPGRADE_PENDING,
    /** The API token or JWT is malformed, unknown, revoked, expired or not valid for this name. */
    BAD_TOKEN,
    /** The peer has reached its token limit (limits.tokens-per-peer). */
    TOO_MANY_TOKENS,
    /** The idempotency key was already used for a different message. */
    IDEMPOTENCY_CONFLICT,
    /** The headers exceed 32 pairs or 4,096 bytes, or a name or value is invalid. */
    BAD_HEADERS,
    /** The caller has no token with this id. */
    UNKNOWN_TOKEN,
    /** The message cannot be rejected, because it is already acknowledged. The SDK handles this internally. */
    ALREADY_ACKNOWLEDGED,
    /** The operation needs a queue, but the name belongs to a peer or a group. */
    NOT_A_QUEUE,
    /** A value in {@link QueueOptions} is out of range. */
    BAD_QUEUE_SETTINGS,
    /** The lease has ended, so the job may be with another worker and this worker's result does not count. */
    LEASE_LOST,
    /** A field of the profile is too long or has characters that are not allowed. */
    BAD_PROFILE,
    /** The recipient rejected the message, or the job became a dead letter. */
    MESSAGE_FAILED,
    /** A request got no reply in time. See {@link NoReplyException}. */
    REQUEST_TIMED_OUT,
    /** The reply to a sealed request is not sealed by the recipient for that request. */
    UNVERIFIED_REPLY,
    /** The message is scheduled more than 365 days ahead. */
    BAD_SCHEDULE,
    /** This peer has too many pending schedules, or they hold too many bytes. */
    TOO_MANY_SCHEDULES,
    /** This peer has no schedule with this id. */
    UNKNOWN_SCHEDULE,
    /** The schedule cannot be cancelled, because its message was sent. */
    ALREADY_SENT,
    /** The time to live of a scheduled message ended before the cluster could send it. */
    SCHEDULE_EXPIRED,
    /** The message or job was cancelled. */
    MESSAGE_CANCELLED,
    /** The webhook's URL, mode or delay is invalid. */
    BAD_WEBHOOK,
    /** The routers' {@code webhooks.allow} does not list the URL's origin. */
    WEBHOOK_NOT_ALLOWED,
    /** The peer or the issuer has no webhook. */
    UNKNOWN_WEBHOOK,
    /** The cluster has reached {@code webhooks.max}. */
    TOO_MANY_WEBHOOKS,
    /** The routers cannot list the changes since this revision, so the client must reload the history. */
    REVISION_EXPIRED,
    /** The message is a job or was retracted. For an edit, it may also be sealed, imported or older than limits.edit-window. */
    NOT_EDITABLE,
    /** The message has reactions with 20 other keys. */
    TOO_MANY_REACTIONS,
    /** The retention is below 1 second or above retention.max. */
    BAD_RETENTION,
    /** This peer's JWT issuer has suspended it. The client is refused. A new one can use the same credential once the user is restored. */
    SUSPENDED,
    /** An import does not start at the group's last sequence. */
    IMPORT_MISMATCH,
    /** An import names a group that has had a member, or that does not share its history. */
    NOT_IMPORTABLE,
    /** A later attempt with the same idempotency key has taken over the streamed message, so this one has stopped. */
    STREAM_SUPERSEDED,
    /**
     * The messages of a channel have no recipients. You cannot wait for their delivery or for a reply, and you cannot
     * cancel them. Send without waiting, or retract the message.
     */
    NO_RECIPIENTS,
    /**
     * The message has more than 50 mentions, or one of them is not a name.
     */
    BAD_MENTIONS,
    /**
     * The search has no word, or it exceeds a limit: 256 characters, 16 terms or 1,000 conversations.
     */
    BAD_QUERY,
    /**
     * An operator has turned the search off on this router, with {@code search.enabled}.
     */
    SEARCH_DISABLED,
    /**
     * The cursor of a search is from before a restore, or from another cluster. Search again without it.
     */
    SEARCH_EXPIRED,
    /**
     * The sign-in link or the provider's code is unknown, used, expired or revoked. Ask for a new link, or start the
     * sign-in again.
     */
    BAD_SIGN_IN,
    /**
     * The provider has not verified the email address that names the user. Verify it there, and sign in again.
     */
    EMAIL_UNVERIFIED,
    /**
     * The issuer's provider did not answer, or the router cannot use its answer. Try again later. {@code peerlink
     * doctor} names the cause.
     */
    PROVIDER_UNAVAILABLE,
    /**
     * The user has no sign-in with this id, or no link has it.
     */
    UNKNOWN_SIGN_IN,
    /**
     * The cluster has 100 links that create new users. Revoke some.
     */
    TOO_MANY_LINKS,
    /**
     * The text is not one email address in ASCII.
     */
    BAD_ADDRESS,
    /**
     * The code that confirms an address, or that of a link to unsubscribe, is wrong or no longer valid.
     */
    BAD_CODE,
    /**
     * Another user of the issuer has this email address.
     */
    ADDRESS_TAKEN,
    /**
     * The mail relay did not accept the mail. {@code peerlink doctor} names the cause.
     */
    MAIL_FAILED,
    /**
     * The user gets a push for every message of 100 channels, or 1,000 members do in this channel.
     */
    TOO_MANY_SUBSCRIBERS;

    /** Returns true for the TLS failures {@link #UNTRUSTED_ROUTER} and {@link #TLS_MISMATCH}. */
    public boolean isDistrust() {
        return this == UNTRUSTED_ROUTER || this == TLS_MISMATCH;
    }
}
