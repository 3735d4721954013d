package io.peerlink.cli.error;

import io.peerlink.client.ErrorCode;

/** Exit codes of every command; scripts rely on them. */
public enum ExitCode {
    OK(0),
    FAILED(1),
    USAGE(2),
    NOT_FOUND(3),
    CONFLICT(4),
    UNAVAILABLE(5),
    UNKNOWN_OUTCOME(6),
    NOT_AUTHORISED(7),
    /** The message was sent, but did not reach the state that {@code --wait} requires. Repeating the command would send a duplicate. */
    NOT_YET_THERE(8);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    /** Returns the exit code for an error code. */
    public static ExitCode of(ErrorCode code) {
        return switch (code) {
            case UNKNOWN_NAME,
                    UNKNOWN_TOKEN,
                    UNKNOWN_SCHEDULE,
                    UNKNOWN_WEBHOOK,
                    UNKNOWN_MESSAGE,
                    UNKNOWN_CONVERSATION,
                    NOT_REGISTERED,
                    UNKNOWN_ROUTER,
                    NO_ENCRYPTION_KEY,
                    PEER_NOT_A_MEMBER -> NOT_FOUND;
            case NAME_TAKEN,
                    TOO_MANY_TOKENS,
                    TOO_MANY_SCHEDULES,
                    TOO_MANY_WEBHOOKS,
                    ALREADY_SENT,
                    REVISION_EXPIRED,
                    NOT_EDITABLE,
                    STREAM_SUPERSEDED,
                    IMPORT_MISMATCH,
                    NOT_IMPORTABLE,
                    TOO_MANY_REACTIONS,
                    IDEMPOTENCY_CONFLICT,
                    GROUP_EXISTS,
                    ALREADY_A_MEMBER,
                    SEQUENCE_CONFLICT,
                    ROUTER_EXISTS,
                    CHANGE_REFUSED,
                    TOO_MANY_GROUPS,
                    GROUP_FULL,
                    LAST_OWNER,
                    TOO_MANY_BLOCKED,
                    TOO_MANY_INVITED,
                    TOO_MANY_BANNED -> CONFLICT;
            case UNAVAILABLE,
                    NOT_LEADER,
                    OVERLOADED,
                    SHUTTING_DOWN,
                    STORAGE_LOW,
                    UPGRADE_PENDING,
                    ROUTER_UNREACHABLE,
                    RATE_LIMITED,
                    FANOUT_LIMITED,
                    INBOX_FULL,
                    INBOX_BYTES_FULL,
                    TOO_MANY_SESSIONS -> UNAVAILABLE;
            case OUTCOME_UNKNOWN -> UNKNOWN_OUTCOME;
            case WRONG_KEY,
                    BAD_TOKEN,
                    BAD_SIGNATURE,
                    UNAUTHENTICATED,
                    NOT_PERMITTED,
                    WEBHOOK_NOT_ALLOWED,
                    NOT_A_MEMBER,
                    BAD_IDENTITY,
                    BAD_KEY,
                    PEER_KEY_CHANGED,
                    FORGED_KEY,
                    UNVERIFIED_REPLY,
                    UNTRUSTED_ROUTER,
                    REGISTRATION_CLOSED,
                    SUSPENDED,
                    INVITE_NEEDED,
                    INVITE_INVALID,
                    BANNED,
                    NOT_INVITED,
                    ROLE_TOO_LOW,
                    READ_ONLY,
                    OPERATOR_NEEDED -> NOT_AUTHORISED;
            case BAD_NAME,
                    BAD_HEADERS,
                    BAD_QUEUE_SETTINGS,
                    BAD_PROFILE,
                    BAD_RETENTION,
                    BAD_SCHEDULE,
                    BAD_WEBHOOK,
                    BAD_ID,
                    BAD_TTL,
                    BAD_CONTENT_TYPE,
                    BODY_TOO_LARGE,
                    NOT_YOURSELF,
                    BAD_ROUTER,
                    TLS_MISMATCH -> USAGE;
            case REQUEST_TIMED_OUT -> NOT_YET_THERE;
            case PROTOCOL_VIOLATION,
                    UNSUPPORTED_VERSION,
                    UNKNOWN_INCARNATION,
                    SESSION_REPLACED,
                    NOT_A_GROUP,
                    NOT_A_PEER,
                    SEQUENCE_GAP,
                    SEQUENCE_FORGOTTEN,
                    BAD_REQUEST,
                    WINDOW_EXCEEDED,
                    BAD_ENCRYPTION_KEY,
                    CURSOR_BEYOND_HEAD,
                    NOT_DELIVERED,
                    NOT_SUBSCRIBED,
                    INTERNAL,
                    CLIENT_CLOSED,
                    WINDOW_FULL,
                    CLUSTER_CHANGED,
                    RECIPIENT_LEFT,
                    MESSAGE_EXPIRED,
                    MESSAGE_CANCELLED,
                    SCHEDULE_EXPIRED,
                    INTERRUPTED,
                    UNKNOWN,
                    ALREADY_ACKNOWLEDGED,
                    NOT_A_QUEUE,
                    LEASE_LOST,
                    MESSAGE_FAILED -> FAILED;
        };
    }
}
