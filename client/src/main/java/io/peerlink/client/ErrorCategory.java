package io.peerlink.client;

/** Groups the {@link ErrorCode}s by how a program reacts to them. The JavaScript and Python clients have the same categories. */
public enum ErrorCategory {
    /** The call or the client's setup is wrong. */
    INVALID,
    /** A credential, key or certificate was not accepted. */
    UNAUTHENTICATED,
    /** The caller may not do this. */
    FORBIDDEN,
    /** Something that the call names does not exist. */
    NOT_FOUND,
    /** The current state does not allow the call. */
    CONFLICT,
    /** A rate, quota or buffer is exhausted. */
    LIMITED,
    /** The call cannot be served now. */
    UNAVAILABLE,
    /** The call may or may not have taken effect. */
    OUTCOME_UNKNOWN,
    /** A reply, a state or a job took too long. */
    TIMEOUT,
    /** A handler failed or gave up. */
    FAILED,
    /** The message or job was cancelled. */
    CANCELLED,
    /** The message expired, or its recipient left. */
    UNDELIVERED,
    /** The client or the worker was closed. */
    CLOSED,
    /** Anything else, including a code that the SDK does not know. */
    OTHER;

    static ErrorCategory of(ErrorCode code) {
        return switch (code) {
            case PROTOCOL_VIOLATION,
                    UNSUPPORTED_VERSION,
                    BAD_KEY,
                    UNKNOWN_INCARNATION,
                    SESSION_REPLACED,
                    BAD_NAME,
                    NOT_A_GROUP,
                    NOT_A_PEER,
                    NOT_YOURSELF,
                    BODY_TOO_LARGE,
                    BAD_CONTENT_TYPE,
                    BAD_HEADERS,
                    BAD_TTL,
                    BAD_REQUEST,
                    BAD_ENCRYPTION_KEY,
                    BAD_SCHEDULE,
                    BAD_WEBHOOK,
                    SEQUENCE_GAP,
                    SEQUENCE_CONFLICT,
                    SEQUENCE_FORGOTTEN,
                    WINDOW_EXCEEDED,
                    CURSOR_BEYOND_HEAD,
                    NOT_SUBSCRIBED,
                    BAD_ID,
                    NOT_A_QUEUE,
                    BAD_QUEUE_SETTINGS,
                    BAD_RETENTION,
                    BAD_PROFILE,
                    BAD_ROUTER,
                    TLS_MISMATCH -> INVALID;
            case BAD_SIGNATURE,
                    WRONG_KEY,
                    BAD_TOKEN,
                    UNAUTHENTICATED,
                    OPERATOR_NEEDED,
                    BAD_IDENTITY,
                    UNTRUSTED_ROUTER,
                    UNVERIFIED_REPLY,
                    PEER_KEY_CHANGED,
                    FORGED_KEY -> UNAUTHENTICATED;
            case REGISTRATION_CLOSED,
                    SUSPENDED,
                    INVITE_NEEDED,
                    INVITE_INVALID,
                    NOT_A_MEMBER,
                    NOT_INVITED,
                    BANNED,
                    READ_ONLY,
                    ROLE_TOO_LOW,
                    WEBHOOK_NOT_ALLOWED,
                    NOT_PERMITTED -> FORBIDDEN;
            case UNKNOWN_TOKEN,
                    NOT_REGISTERED,
                    UNKNOWN_NAME,
                    PEER_NOT_A_MEMBER,
                    UNKNOWN_SCHEDULE,
                    UNKNOWN_WEBHOOK,
                    UNKNOWN_MESSAGE,
                    UNKNOWN_CONVERSATION,
                    UNKNOWN_ROUTER,
                    NO_ENCRYPTION_KEY -> NOT_FOUND;
            case NAME_TAKEN,
                    CLUSTER_CHANGED,
                    GROUP_EXISTS,
                    ALREADY_A_MEMBER,
                    LAST_OWNER,
                    IDEMPOTENCY_CONFLICT,
                    ALREADY_SENT,
                    NOT_DELIVERED,
                    ALREADY_ACKNOWLEDGED,
                    LEASE_LOST,
                    STREAM_SUPERSEDED,
                    REVISION_EXPIRED,
                    NOT_EDITABLE,
                    IMPORT_MISMATCH,
                    NOT_IMPORTABLE,
                    ROUTER_EXISTS,
                    CHANGE_REFUSED -> CONFLICT;
            case TOO_MANY_TOKENS,
                    TOO_MANY_SESSIONS,
                    TOO_MANY_GROUPS,
                    GROUP_FULL,
                    TOO_MANY_INVITED,
                    TOO_MANY_BANNED,
                    TOO_MANY_BLOCKED,
                    RATE_LIMITED,
                    FANOUT_LIMITED,
                    INBOX_FULL,
                    INBOX_BYTES_FULL,
                    TOO_MANY_SCHEDULES,
                    TOO_MANY_WEBHOOKS,
                    TOO_MANY_REACTIONS,
                    WINDOW_FULL -> LIMITED;
            case NOT_LEADER, SHUTTING_DOWN, OVERLOADED, STORAGE_LOW, UPGRADE_PENDING, ROUTER_UNREACHABLE, UNAVAILABLE ->
                UNAVAILABLE;
            case OUTCOME_UNKNOWN -> OUTCOME_UNKNOWN;
            case REQUEST_TIMED_OUT -> TIMEOUT;
            case MESSAGE_FAILED -> FAILED;
            case MESSAGE_CANCELLED -> CANCELLED;
            case SCHEDULE_EXPIRED, RECIPIENT_LEFT, MESSAGE_EXPIRED -> UNDELIVERED;
            case CLIENT_CLOSED -> CLOSED;
            case INTERNAL, INTERRUPTED, UNKNOWN -> OTHER;
        };
    }
}
