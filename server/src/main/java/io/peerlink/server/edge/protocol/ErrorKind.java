package io.peerlink.server.edge.protocol;

import io.peerlink.protocol.v1.ErrorCode;

/**
 * The transport-neutral category of an error code. Each adapter maps the kinds to its own statuses.
 *
 * <p>No switch over codes or kinds has a default, so a new code does not compile until it is classified.
 */
public enum ErrorKind {
    /** The request is malformed, or is not allowed at this point of the protocol. */
    INVALID(false),
    /** The request arrived before an earlier one of its session. */
    OUT_OF_ORDER(true),
    /** The body exceeds the size limit. */
    TOO_LARGE(false),
    /** The call has no valid session. It can succeed after a new attach. */
    NO_SESSION(true),
    /** The token, signature or operator proof is missing or invalid. */
    BAD_CREDENTIAL(false),
    /** The caller proved that it has a key, but the name belongs to another key. */
    WRONG_KEY(false),
    /** The caller is not permitted to do this. */
    FORBIDDEN(false),
    /** The request names something that does not exist. */
    NOT_FOUND(false),
    /** The request would create something that exists. */
    ALREADY_EXISTS(false),
    /** The current state does not allow the request. */
    CONFLICT(false),
    /** A count is at its limit, and stays there until someone removes an item. */
    QUOTA_REACHED(false),
    /** The idempotency key was used for a different request. */
    IDEMPOTENCY_CONFLICT(false),
    /** The client's state belongs to another cluster, or to the history before a restore. */
    CLUSTER_CHANGED(false),
    /** The caller or the recipient is at a limit that clears with time. */
    THROTTLED(true),
    /** The router is at one of its own capacity limits. */
    OVERLOADED(true),
    /** The leader's disk is nearly full. */
    STORAGE_LOW(true),
    /** The cluster cannot serve the request now, and has not applied it. */
    UNAVAILABLE(true),
    /** The request may or may not have been applied. */
    OUTCOME_UNKNOWN(true),
    /** The router failed unexpectedly. */
    INTERNAL(false);

    private final boolean retryable;

    ErrorKind(boolean retryable) {
        this.retryable = retryable;
    }

    /** Returns true if the unchanged request may succeed later or on another router. */
    boolean isRetryable() {
        return retryable;
    }

    public static ErrorKind of(ErrorCode code) {
        return switch (code) {
            case PROTOCOL_VIOLATION,
                    UNSUPPORTED_VERSION,
                    UNKNOWN_INCARNATION,
                    SESSION_REPLACED,
                    BAD_KEY,
                    BAD_NAME,
                    NOT_A_GROUP,
                    NOT_A_PEER,
                    NOT_YOURSELF,
                    BAD_CONTENT_TYPE,
                    SEQUENCE_CONFLICT,
                    SEQUENCE_FORGOTTEN,
                    BAD_TTL,
                    BAD_REQUEST,
                    WINDOW_EXCEEDED,
                    BAD_ENCRYPTION_KEY,
                    BAD_HEADERS,
                    CURSOR_BEYOND_HEAD,
                    NOT_SUBSCRIBED,
                    BAD_ID,
                    BAD_ROUTER,
                    NOT_A_QUEUE,
                    BAD_QUEUE_SETTINGS,
                    BAD_PROFILE,
                    BAD_RETENTION,
                    BAD_SCHEDULE,
                    BAD_WEBHOOK,
                    ERROR_CODE_UNSPECIFIED,
                    UNRECOGNIZED -> INVALID;
            case SEQUENCE_GAP -> OUT_OF_ORDER;
            case BODY_TOO_LARGE -> TOO_LARGE;
            case UNAUTHENTICATED -> NO_SESSION;
            case BAD_TOKEN, BAD_SIGNATURE, OPERATOR_NEEDED -> BAD_CREDENTIAL;
            case WRONG_KEY -> WRONG_KEY;
            case NOT_PERMITTED,
                    SUSPENDED,
                    NOT_A_MEMBER,
                    BANNED,
                    NOT_INVITED,
                    ROLE_TOO_LOW,
                    READ_ONLY,
                    REGISTRATION_CLOSED,
                    INVITE_NEEDED,
                    WEBHOOK_NOT_ALLOWED,
                    INVITE_INVALID -> FORBIDDEN;
            case UNKNOWN_NAME,
                    UNKNOWN_MESSAGE,
                    UNKNOWN_CONVERSATION,
                    UNKNOWN_TOKEN,
                    UNKNOWN_SCHEDULE,
                    UNKNOWN_WEBHOOK,
                    UNKNOWN_ROUTER,
                    NOT_REGISTERED,
                    PEER_NOT_A_MEMBER -> NOT_FOUND;
            case NAME_TAKEN, GROUP_EXISTS, ALREADY_A_MEMBER, ROUTER_EXISTS -> ALREADY_EXISTS;
            case CHANGE_REFUSED,
                    LAST_OWNER,
                    NOT_DELIVERED,
                    LEASE_LOST,
                    ALREADY_ACKNOWLEDGED,
                    ALREADY_SENT,
                    NOT_EDITABLE,
                    IMPORT_MISMATCH,
                    NOT_IMPORTABLE,
                    SCHEDULE_EXPIRED -> CONFLICT;
            case GROUP_FULL,
                    TOO_MANY_REACTIONS,
                    TOO_MANY_GROUPS,
                    TOO_MANY_BLOCKED,
                    TOO_MANY_INVITED,
                    TOO_MANY_BANNED,
                    TOO_MANY_TOKENS,
                    TOO_MANY_WEBHOOKS,
                    TOO_MANY_SCHEDULES -> QUOTA_REACHED;
            case IDEMPOTENCY_CONFLICT -> IDEMPOTENCY_CONFLICT;
            case CLUSTER_CHANGED, REVISION_EXPIRED -> CLUSTER_CHANGED;
            case RATE_LIMITED, FANOUT_LIMITED, TOO_MANY_SESSIONS, INBOX_FULL, INBOX_BYTES_FULL -> THROTTLED;
            case OVERLOADED -> OVERLOADED;
            case STORAGE_LOW -> STORAGE_LOW;
            case NOT_LEADER, SHUTTING_DOWN, UPGRADE_PENDING, ROUTER_UNREACHABLE -> UNAVAILABLE;
            case OUTCOME_UNKNOWN -> OUTCOME_UNKNOWN;
            case INTERNAL -> INTERNAL;
        };
    }
}
