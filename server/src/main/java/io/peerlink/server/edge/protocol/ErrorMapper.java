package io.peerlink.server.edge.protocol;

import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.schema.ErrorSchema;
import io.peerlink.server.config.ServerConfig.Limits;
import io.peerlink.server.edge.AttachLimit;
import io.peerlink.server.format.ClusterFormat;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.server.raft.MembershipOutcome;
import io.peerlink.server.raft.NotLeaderException;
import io.peerlink.statemachine.Rejection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;

/** Translates rejections and failures into errors of the public protocol: a stable code, a message and a hint. */
public final class ErrorMapper {
    private ErrorMapper() {}

    /** Returns the error for a rejection. */
    public static Error error(Rejection rejection) {
        return error(code(rejection), message(rejection), hint(rejection));
    }

    /** Some rejections get the codes that released clients know. Every other code has its rejection's name. */
    private static ErrorCode code(Rejection rejection) {
        return switch (rejection) {
            case QUEUE_FULL, SHARE_FULL -> ErrorCode.INBOX_FULL;
            case QUEUE_BYTES_FULL, SHARE_BYTES_FULL -> ErrorCode.INBOX_BYTES_FULL;
            case NAME_RESERVED, NAME_IN_USE -> ErrorCode.NAME_TAKEN;
            case OTHER_SUBJECT -> ErrorCode.BAD_TOKEN;
            case SCHEDULE_BYTES_FULL -> ErrorCode.TOO_MANY_SCHEDULES;
            case NOT_THE_SENDER, NOT_A_BACK_END, SCHEDULE_REVOKED, SCHEDULE_CANCELLED -> ErrorCode.NOT_PERMITTED;
            case ERASED -> ErrorCode.WRONG_KEY;
            case EDIT_BY_OTHER, CONFINED, INVITATION_NEEDED -> ErrorCode.NOT_PERMITTED;
            case EDIT_OF_SEALED, EDIT_OF_IMPORTED, EDIT_TOO_LATE, STREAM_TO_QUEUE, STREAM_WITHOUT_EDITS ->
                ErrorCode.NOT_EDITABLE;
            case EDIT_WINDOW_CLOSED, RETRACT_WINDOW_CLOSED -> ErrorCode.NOT_PERMITTED;
            case IMPORT_AFTER_MEMBER, IMPORT_WITHOUT_SHARING -> ErrorCode.NOT_IMPORTABLE;
            case EDIT_TOO_LARGE -> ErrorCode.BODY_TOO_LARGE;
            case ORDER_WITHOUT_QUEUE -> ErrorCode.NOT_A_QUEUE;
            case BAD_TITLE, BAD_TOPIC, BAD_ORDER_KEY, NOT_AN_EMOJI, REACTION_NOT_LISTED, NOT_A_USER ->
                ErrorCode.BAD_REQUEST;
            case PROFILE_FIXED, GRANT_NOT_TRANSFERABLE, BEYOND_ROOM_RIGHTS -> ErrorCode.NOT_PERMITTED;
            case ACCOUNT_CLOSED, NOT_A_SIGN_IN -> ErrorCode.NOT_PERMITTED;
            case ALLOWANCE_USED, BYTES_USED, ROOMS_USED -> ErrorCode.RATE_LIMITED;
            case GUEST_CANNOT_CREATE -> ErrorCode.NOT_PERMITTED;
            case OUTSIDER_NOT_INVITED, USER_NOT_INVITED -> ErrorCode.NOT_INVITED;
            case TOO_MANY_NAME_SECRETS -> ErrorCode.BAD_REQUEST;
            case CHANNEL_FULL, PAIR_FULL -> ErrorCode.GROUP_FULL;
            case CHANNEL_SHARES_HISTORY, LABELS_ON_JOB -> ErrorCode.BAD_REQUEST;
            case UNKNOWN_THREAD -> ErrorCode.UNKNOWN_MESSAGE;
            case OTHER_KIND_OF_GROUP -> ErrorCode.GROUP_EXISTS;
            case TOO_MANY_MANAGED_GROUPS -> ErrorCode.TOO_MANY_GROUPS;
            case NOT_MANAGED, IMPORT_SENDER_UNKNOWN -> ErrorCode.UNKNOWN_NAME;
            default -> ErrorCode.valueOf(rejection.name());
        };
    }

    /** Like {@link #error(Rejection)}, and names the configured limit that caused the rejection. */
    static Error error(Rejection rejection, Limits limits) {
        return error(rejection).toBuilder()
                .setMessage(message(rejection) + limit(rejection, limits))
                .build();
    }

    /** Adds the time to wait to an error. A time of 0 leaves it as it is. */
    public static Error retryAfter(Error error, long waitMs) {
        return waitMs == 0
                ? error
                : error.toBuilder()
                        .setRetryAfterMs(waitMs)
                        .setHint("retry in " + (waitMs + 999) / 1_000 + " s")
                        .build();
    }

    /** Formats a limit for the end of a message: {@code " (limit 20,000; limits.members-per-group)"}. 0 means none. */
    public static String limit(long value, String key) {
        return value == 0 ? "" : String.format(Locale.ROOT, " (limit %,d; %s)", value, key);
    }

    private static String limit(Rejection rejection, Limits limits) {
        return switch (rejection) {
            case BODY_TOO_LARGE -> limit(limits.bodyBytes(), "limits.body-bytes");
            case BAD_TTL ->
                String.format(
                        Locale.ROOT, " (1 to %,d s; limits.ttl)", limits.ttl().toSeconds());
            case RATE_LIMITED -> limit(limits.sendsPerSecond(), "limits.sends-per-second");
            case FANOUT_LIMITED -> limit(limits.deliveriesPerSecond(), "limits.deliveries-per-second");
            case TOO_MANY_GROUPS -> limit(limits.groupsPerPeer(), "limits.groups-per-peer");
            case TOO_MANY_MANAGED_GROUPS -> limit(limits.managedGroupsPerPeer(), "limits.managed-groups-per-peer");
            case GROUP_FULL, TOO_MANY_BANNED -> limit(limits.membersPerGroup(), "limits.members-per-group");
            case CHANNEL_FULL -> limit(limits.membersPerChannel(), "limits.members-per-channel");
            case TOO_MANY_BLOCKED -> limit(limits.blockedPerPeer(), "limits.blocked-per-peer");
            case TOO_MANY_INVITED ->
                " for the group" + limit(limits.membersPerGroup(), "limits.members-per-group") + ", for the recipient"
                        + limit(limits.invitationsPerPeer(), "limits.invitations-per-peer")
                        + ", or for your tenth of the recipient's limit";
            case TOO_MANY_TOKENS -> limit(limits.tokensPerPeer(), "limits.tokens-per-peer");
            case INBOX_FULL, QUEUE_FULL, SHARE_FULL -> limit(limits.inboxMessages(), "limits.inbox-messages");
            case INBOX_BYTES_FULL, QUEUE_BYTES_FULL, SHARE_BYTES_FULL ->
                limit(limits.inboxBytes(), "limits.inbox-bytes");
            case TOO_MANY_SCHEDULES -> limit(limits.schedulesPerPeer(), "limits.schedules-per-peer");
            case SCHEDULE_BYTES_FULL -> limit(limits.scheduleBytesPerPeer(), "limits.schedule-bytes-per-peer");
            default -> "";
        };
    }

    private static String message(Rejection rejection) {
        return switch (rejection) {
            case NAME_TAKEN -> "the name is already taken";
            case NAME_RESERVED -> "the name is reserved for the users of a JWT issuer (access.issuers)";
            case NAME_IN_USE -> "only the name of a deleted group or queue that never held a message can be freed";
            case OTHER_SUBJECT -> "the JWT's name belongs to a user with another sub claim";
            case UNKNOWN_NAME -> "no peer, group or queue has this name";
            case NOT_REGISTERED -> "the name is not registered";
            case WRONG_KEY -> "the name is registered with another key, or an operator locked it";
            case UNKNOWN_INCARNATION -> "the incarnation was closed or has expired";
            case GROUP_EXISTS -> "the group or queue already exists";
            case NOT_A_GROUP -> "the name is a peer, not a group";
            case NOT_A_MEMBER -> "you are not a member of the group or queue";
            case ALREADY_A_MEMBER -> "the peer is already a member of the group";
            case SEQUENCE_CONFLICT -> "the sequence was used for a different request";
            case SEQUENCE_GAP -> "an earlier sequence is missing";
            case SEQUENCE_FORGOTTEN -> "the sequence is below your lowest unsettled one";
            case CURSOR_BEYOND_HEAD -> "the cursor is past the end of the inbox";
            case NOT_DELIVERED -> "the read mark names a message that has not reached you";
            case UNKNOWN_CONVERSATION -> "you have no conversation with this id";
            case BAD_NAME -> "the name is not valid";
            case BODY_TOO_LARGE -> "the message body is too large";
            case BAD_CONTENT_TYPE ->
                "the content type must be at most 127 printable ASCII characters, and name a supported charset if any";
            case BAD_TTL -> "the time to live is out of range";
            case BAD_REQUEST -> "the request is empty, malformed or of an unknown kind";
            case STORAGE_LOW -> "the router's disk is too full to accept new messages (disk-free-min)";
            case RATE_LIMITED -> "you exceeded the request rate limit";
            case FANOUT_LIMITED -> "too many group messages arrived at once, or you exceeded the delivery rate limit";
            case TOO_MANY_GROUPS -> "you are a member of too many groups";
            case GROUP_FULL -> "the group is full";
            case CHANNEL_FULL -> "the channel is full";
            case PAIR_FULL -> "this room for two belongs to two other users";
            case NO_RECIPIENTS ->
                "a channel's messages have no recipients, so there is no delivery or reply to await or cancel";
            case CHANNEL_SHARES_HISTORY -> "a channel always shares its history";
            case OTHER_KIND_OF_GROUP -> "the group exists, and cannot become a channel or a room for two";
            case BAD_MENTIONS -> "the mentions must be at most 50 peer names";
            case UNKNOWN_THREAD -> "the thread must be the number of a message that you can read in this conversation";
            case LABELS_ON_JOB -> "a job cannot have a thread or mentions";
            case REGISTRATION_CLOSED -> "registration is closed (access.registration)";
            case INVITE_NEEDED -> "registration requires an invite";
            case INVITE_INVALID -> "the invite is unknown, used, expired, revoked or for another name";
            case BANNED -> "the peer is banned from the group";
            case NOT_INVITED -> "the group is private and you were not invited";
            case ROLE_TOO_LOW -> "your role in the group does not allow this";
            case READ_ONLY -> "you have read-only access to this group";
            case LAST_OWNER -> "the group would be left without an owner";
            case TOO_MANY_BLOCKED -> "your block list is full";
            case NOT_A_PEER -> "the name is a group, not a peer";
            case PEER_NOT_A_MEMBER -> "that peer is not a member of the group";
            case TOO_MANY_INVITED -> "invitation limit reached";
            case TOO_MANY_BANNED -> "the ban list is full";
            case NOT_YOURSELF -> "you cannot do this to yourself";
            case INBOX_FULL -> "the recipient's inbox is full";
            case INBOX_BYTES_FULL -> "the recipient's inbox holds too many bytes";
            case BAD_ENCRYPTION_KEY -> "the encryption key and its signature must each be 1 to 1,024 bytes";
            case BAD_TOKEN -> "the token is malformed, unknown, revoked or expired";
            case NOT_PERMITTED -> "the token lacks a scope that this request needs";
            case TOO_MANY_TOKENS -> "you have too many tokens";
            case UNKNOWN_TOKEN -> "you have no token with this id";
            case IDEMPOTENCY_CONFLICT -> "the idempotency key was already used for a different message";
            case BAD_HEADERS -> "the headers are invalid (limit 32 headers and 4,096 bytes)";
            case BAD_ID -> "in_reply_to is not a message id";
            case NOT_A_QUEUE -> "the name is a peer or a group, not a queue";
            case BAD_QUEUE_SETTINGS -> "a queue setting is out of range";
            case LEASE_LOST -> "the lease has ended, so its jobs may be with another worker";
            case BAD_PROFILE -> "the profile is invalid";
            case ALREADY_ACKNOWLEDGED -> "the message was already acknowledged, so it cannot be rejected";
            case QUEUE_FULL -> "the queue holds too many unfinished jobs and dead letters";
            case QUEUE_BYTES_FULL -> "the queue's unfinished jobs and dead letters hold too many bytes";
            case SHARE_FULL -> "your share of the recipient's inbox is full";
            case BAD_SCHEDULE -> "a message can be scheduled at most 365 days ahead";
            case TOO_MANY_SCHEDULES -> "you have too many scheduled messages";
            case SCHEDULE_BYTES_FULL -> "your scheduled messages hold too many bytes";
            case ERASED -> "the peer was erased";
            case NOT_A_BACK_END -> "you are not the back end of this issuer";
            case UNKNOWN_WEBHOOK -> "no webhook is set";
            case UPGRADE_PENDING -> "the request needs a newer log format than the cluster uses";
            case UNKNOWN_SCHEDULE -> "you have no schedule with this id";
            case SCHEDULE_EXPIRED -> "the time to live ended before the cluster could send the scheduled message";
            case SCHEDULE_REVOKED -> "the credential that scheduled the message was revoked";
            case SCHEDULE_CANCELLED -> "an operator or an admin of the queue cancelled the schedule";
            case NOT_EDITABLE -> "a job or a retracted message takes no edit or reaction";
            case EDIT_OF_SEALED -> "a sealed message cannot be edited, and an edit cannot be sealed";
            case EDIT_TOO_LATE -> "the time for editing this message has passed (limits.edit-window)";
            case STREAM_TO_QUEUE -> "a job takes no edit, so it cannot be streamed (stream=open)";
            case STREAM_WITHOUT_EDITS -> "edits are disabled (limits.edit-window), so a message cannot be streamed";
            case EDIT_BY_OTHER -> "only the sender can edit a message";
            case EDIT_TOO_LARGE -> "edits cannot enlarge the messages that were sent in one batch beyond 4 MiB";
            case TOO_MANY_REACTIONS -> "the message has too many different reactions (limit 20)";
            case CONFINED -> "the users of your issuer can send direct messages only to its back end (direct-messages)";
            case BAD_RETENTION -> "the retention must be at least 1 s, and at most retention.max";
            case BAD_ORDER_KEY -> "the order key must be at most 128 bytes of text without control characters";
            case INVITATION_NEEDED -> "without the scope manage, a token can join only by invitation";
            case ORDER_WITHOUT_QUEUE -> "only a job can have an order key, and no queue has this name";
            case BAD_TITLE -> "the title must have at most 100 characters, without control characters";
            case BAD_TOPIC -> "the topic must have at most 250 characters, without control characters";
            case BEYOND_ROOM_RIGHTS ->
                "this needs the scope manage: manage-rooms covers no queue, role, deletion, retention or change of access";
            case SUSPENDED -> "the user is suspended";
            case BAD_SIGN_IN -> "the link or the code is unknown, used, expired or revoked";
            case ACCOUNT_CLOSED -> "the account is locked or erased, or belongs to someone else";
            case NOT_A_SIGN_IN -> "only a sign-in can do this, and this credential is not one";
            case ADDRESS_TAKEN -> "another user has this email address";
            case TOO_MANY_SUBSCRIBERS ->
                "too many subscriptions to every message (limits: 100 per user, 1,000 per channel)";
            case UNKNOWN_SIGN_IN -> "there is no such sign-in or link";
            case TOO_MANY_LINKS -> "too many links create new users (limit 100)";
            case ALLOWANCE_USED ->
                "you exceeded your issuer's limit of messages, edits and reactions (sends-per-minute)";
            case BYTES_USED -> "you exceeded your issuer's limit of stored bytes (bytes-per-day)";
            case ROOMS_USED -> "you exceeded your issuer's limit of new groups, channels and queues (rooms-per-day)";
            case GUEST_CANNOT_CREATE -> "a guest cannot create a group, a channel or a queue";
            case OUTSIDER_NOT_INVITED ->
                "only the users of the issuer that manages the group can join it without an invitation";
            case USER_NOT_INVITED -> "an issuer's user can join a queue only by invitation";
            case TOO_MANY_NAME_SECRETS -> "the issuer would have too many secrets for names (limit 16)";
            case PROFILE_FIXED -> "only the back end of your issuer can change your profile (profiles)";
            case NOT_AN_EMOJI -> "your issuer permits only one emoji as the key of a reaction (reactions)";
            case TOO_MANY_MANAGED_GROUPS -> "the user is a member of too many managed groups";
            case NOT_MANAGED -> "no managed group has this name";
            case GRANT_NOT_TRANSFERABLE -> "a back end cannot hand over a managed group";
            case NOT_A_USER -> "the peer is not a user of a JWT issuer";
            case EDIT_OF_IMPORTED -> "an imported message cannot be edited";
            case EDIT_WINDOW_CLOSED -> "your issuer does not permit an edit of a message of this age (edit-window)";
            case RETRACT_WINDOW_CLOSED ->
                "your issuer does not permit the retraction of a message of this age (retract-window)";
            case REACTION_NOT_LISTED -> "your issuer permits only the keys in its list as a reaction (reactions)";
            case IMPORT_AFTER_MEMBER -> "the group has had a member, so it takes no import";
            case IMPORT_WITHOUT_SHARING -> "the group does not share its history, so no member could read the import";
            case IMPORT_SENDER_UNKNOWN -> "a sender is neither a user of the issuer nor its back end, or was erased";
            case UNKNOWN_MESSAGE -> "you have no message with this id";
            case NOT_THE_SENDER ->
                "only the sender, or an owner or admin of the group, can cancel or retract a message";
            case SHARE_BYTES_FULL -> "your share of the recipient's inbox holds too many bytes";
        };
    }

    private static String hint(Rejection rejection) {
        return switch (rejection) {
            case NAME_TAKEN, NAME_RESERVED, ERASED -> "choose another name";
            case NAME_IN_USE ->
                "have the owner delete the group, or recover a peer's name with peerlink admin assign or lock";
            case OTHER_SUBJECT ->
                "use a name-claim that is unique for each user, or ask an operator to run peerlink admin assign";
            case UNKNOWN_NAME -> "check the spelling; the name must be registered";
            case NOT_REGISTERED -> "register it first";
            case WRONG_KEY ->
                "use the key it was registered with, or choose another name; if it was locked:"
                        + " peerlink register NAME --new-key --invite CODE";
            case UNKNOWN_INCARNATION -> "attach again without resuming";
            case GROUP_EXISTS -> "join it instead";
            case NOT_A_MEMBER -> "join it first";
            case SEQUENCE_CONFLICT -> "use the next sequence";
            case SEQUENCE_GAP -> "resend from the first missing sequence";
            case CURSOR_BEYOND_HEAD -> "confirm only what was delivered";
            case NOT_DELIVERED -> "name a message from your history, or none to mark all confirmed messages";
            case BAD_NAME -> "use 1 to 64 characters from a-z 0-9 . _ -, starting with a letter or digit";
            case BODY_TOO_LARGE -> "store the content elsewhere and send a reference";
            case STORAGE_LOW -> "retry after an operator has freed disk space";
            case RATE_LIMITED -> "send more slowly, or keep fewer requests in flight";
            case FANOUT_LIMITED -> "retry later, send more slowly, or use smaller groups";
            case TOO_MANY_GROUPS -> "leave a group first";
            case GROUP_FULL, CHANNEL_FULL -> "use another group";
            case PAIR_FULL, OTHER_KIND_OF_GROUP -> "create a group with another name";
            case NO_RECIPIENTS -> "send without waiting, or retract the message; use a group to track deliveries";
            case CHANNEL_SHARES_HISTORY -> "use a group to hide earlier messages from new members";
            case BAD_MENTIONS -> "pass peer names without @, such as ann,bob";
            case UNKNOWN_THREAD -> "check the number; the message may be older than the retention or your membership";
            case LABELS_ON_JOB -> "omit them, or use headers";
            case INBOX_FULL, INBOX_BYTES_FULL, SHARE_FULL, SHARE_BYTES_FULL ->
                "retry after the recipient has received some messages";
            case REGISTRATION_CLOSED -> "ask an operator of this cluster";
            case INVITE_NEEDED -> "ask an operator for a code, then run: peerlink register NAME --invite CODE";
            case INVITE_INVALID -> "ask an operator for a new code";
            case BANNED -> "an owner or admin of the group can lift the ban";
            case NOT_INVITED, OUTSIDER_NOT_INVITED, USER_NOT_INVITED ->
                "ask an owner or admin of the group for an invitation";
            case ROLE_TOO_LOW -> "ask an owner of the group";
            case READ_ONLY -> "ask an owner or admin of the group to make you a member";
            case LAST_OWNER -> "make another member an owner first, or delete the group";
            case TOO_MANY_BLOCKED -> "unblock a peer first";
            case TOO_MANY_INVITED -> "withdraw an invitation, or ask the recipient to accept or decline some";
            case TOO_MANY_BANNED -> "unban a peer first";
            case NOT_YOURSELF -> "name another peer; to leave a group, run: peerlink group leave GROUP";
            case NOT_A_PEER -> "name a peer; messages to groups are not encrypted end to end";
            case PEER_NOT_A_MEMBER -> "list the members with: peerlink group members GROUP";
            case BAD_TOKEN -> "sign in again, or create a new token with: peerlink token create";
            case NOT_PERMITTED ->
                "a message needs send, a read mark or a rejection needs receive, and most other changes need manage;"
                        + " a new token can have only its creator's scopes";
            case TOO_MANY_TOKENS -> "revoke a token first";
            case BAD_SIGN_IN -> "ask for a new link, or start the sign-in again";
            case ACCOUNT_CLOSED ->
                "ask an operator, who can restore a locked or wrongly bound name with peerlink admin assign";
            case NOT_A_SIGN_IN -> "sign in with a link or through the provider first";
            case UNKNOWN_SIGN_IN -> "list them again; it may have ended";
            case ADDRESS_TAKEN -> "sign in with that address, or use another one";
            case TOO_MANY_SUBSCRIBERS -> "end a subscription to another channel, or rely on mentions";
            case TOO_MANY_LINKS -> "revoke some with: peerlink admin revoke-sign-in-link";
            case UNKNOWN_TOKEN -> "list your tokens with: peerlink token ls";
            case IDEMPOTENCY_CONFLICT -> "use a new key for each message";
            case BAD_HEADERS ->
                "use distinct names of 1 to 64 characters from a-z 0-9 . _ -, and values without control characters";
            case BAD_ID -> "use an id such as alice~bob/17";
            case NOT_A_QUEUE -> "list your queues with: peerlink queue ls";
            case BAD_QUEUE_SETTINGS -> "use 1 to 1,000 attempts, a lease of 1 s to 12 h, and a backoff of at most 1 h";
            case LEASE_LOST -> "extend a lease before it ends, or give the queue a longer one";
            case BAD_PROFILE ->
                "use a display name of up to 64 characters, a description of up to 1,000, no control characters,"
                        + " and up to 16 tags with the syntax of a name";
            case ALREADY_ACKNOWLEDGED -> "reject a message before you acknowledge it or a later one";
            case QUEUE_FULL, QUEUE_BYTES_FULL -> "add workers, or purge the dead letters";
            case NOT_A_GROUP -> "name a group or a queue";
            case ALREADY_A_MEMBER -> "no join or invitation is needed";
            case SEQUENCE_FORGOTTEN -> "do not resend a request that you have settled";
            case UNKNOWN_CONVERSATION -> "name a peer that you have exchanged messages with, or a group of yours";
            case BAD_CONTENT_TYPE -> "send text as UTF-8, and move long parameters into a message header";
            case BAD_TTL -> "choose a time in that range, or omit it";
            case BAD_REQUEST ->
                "check the request's fields against the protocol, and that the routers are not older than the client";
            case BAD_ENCRYPTION_KEY -> "publish both the key and its signature";
            case BAD_SCHEDULE -> "choose an earlier time";
            case TOO_MANY_SCHEDULES, SCHEDULE_BYTES_FULL -> "cancel some, or wait until they are sent";
            case UNKNOWN_SCHEDULE -> "list your schedules with: peerlink scheduled ls";
            case SCHEDULE_EXPIRED, SCHEDULE_REVOKED, SCHEDULE_CANCELLED -> "send it again if it is still useful";
            case UNKNOWN_MESSAGE -> "check the id; messages leave the history after retention.history";
            case NOT_EDITABLE,
                    EDIT_OF_SEALED,
                    EDIT_OF_IMPORTED,
                    EDIT_TOO_LATE,
                    EDIT_WINDOW_CLOSED,
                    EDIT_BY_OTHER,
                    EDIT_TOO_LARGE -> "send a new message";
            case STREAM_TO_QUEUE, STREAM_WITHOUT_EDITS ->
                "send the whole text as one message, without stream=open in its content type";
            case RETRACT_WINDOW_CLOSED ->
                "ask the application's support; its back end can retract a message in a managed group";
            case REACTION_NOT_LISTED -> "use one of the reactions that the application offers";
            case IMPORT_AFTER_MEMBER -> "import into a new group, and add its members afterwards";
            case IMPORT_WITHOUT_SHARING -> "set the group's history to shared";
            case IMPORT_SENDER_UNKNOWN -> "create the user first, or omit the messages of an erased user";
            case TOO_MANY_REACTIONS -> "use a key that the message already has";
            case CONFINED -> "write to the back end, or in a group";
            case BAD_RETENTION -> "choose a time in that range, or ask an operator to raise retention.max";
            case ORDER_WITHOUT_QUEUE -> "create the queue, or omit the key; other messages are always in order";
            case BAD_TITLE, BAD_TOPIC -> "shorten it, and remove line breaks and tabs";
            case BEYOND_ROOM_RIGHTS -> "ask the back end or an operator to make the change";
            case BAD_ORDER_KEY -> "use the id of the entity, or a hash of the text";
            case INVITATION_NEEDED ->
                "ask an admin of the group for an invitation, or use a token with the scope manage";
            case SUSPENDED -> "ask the application's support; its back end or an operator can restore the user";
            case ALLOWANCE_USED -> "send more slowly";
            case BYTES_USED, ROOMS_USED -> "try again later";
            case GUEST_CANNOT_CREATE -> "ask a member to create it, and to invite you";
            case TOO_MANY_NAME_SECRETS -> "import the file into another issuer or cluster";
            case PROFILE_FIXED -> "change the profile in the application";
            case NOT_AN_EMOJI -> "use one emoji";
            case TOO_MANY_MANAGED_GROUPS -> "remove the user from finished groups, or delete them";
            case NOT_MANAGED ->
                "list the managed groups with: peerlink admin groups, or peerlink group ls --issuer ISSUER";
            case GRANT_NOT_TRANSFERABLE -> "give the member the role owner without handing over";
            case NOT_A_USER -> "shut it out with: peerlink admin lock NAME";
            case NOT_THE_SENDER -> "ask the sender or an admin";
            case NOT_A_BACK_END -> "ask an operator to run: peerlink admin grant NAME --issuer ISSUER";
            case UNKNOWN_WEBHOOK -> "set one with: peerlink webhook set URL";
            case UPGRADE_PENDING -> "retry when every router runs the new version";
        };
    }

    /** Returns the error for an attach that exceeded a rate limit. */
    public static Error error(AttachLimit exceeded, Limits limits) {
        return switch (exceeded) {
            case REGISTRATIONS ->
                error(
                        ErrorCode.RATE_LIMITED,
                        "too many new names or wrong keys from your address"
                                + limit(limits.registrationsPerSecond(), "limits.registrations-per-second"),
                        "try again later");
            case SESSIONS ->
                error(
                        ErrorCode.RATE_LIMITED,
                        "you opened too many sessions"
                                + limit(limits.sessionsPerSecond(), "limits.sessions-per-second"),
                        "reuse one session instead of opening one per request");
        };
    }

    public static Error error(ErrorCode code, String message, String hint) {
        return Error.newBuilder()
                .setCode(code)
                .setMessage(message)
                .setHint(hint)
                .setRetryable(ErrorSchema.traits(code).getRetryable())
                .build();
    }

    /** Returns the error for a request that needs a newer log format than the cluster uses. */
    public static Error upgradePending(int needed, ClusterFormat format) {
        List<String> routers = format.pendingRouters();
        return error(
                ErrorCode.UPGRADE_PENDING,
                "the request needs log format " + needed + ", but the cluster uses format " + format.inForce()
                        + (routers.isEmpty() ? "" : "; routers to upgrade or start: " + String.join(", ", routers)),
                "retry when every router runs the new version");
    }

    public static Error notLeader(Optional<String> leaderAddress) {
        return error(
                        ErrorCode.NOT_LEADER,
                        leaderAddress.map(address -> "the leader is " + address).orElse("this router knows no leader"),
                        leaderAddress.isPresent() ? "connect to the leader" : "try another router, or retry shortly")
                .toBuilder()
                .setLeaderAddress(leaderAddress.orElse(""))
                .build();
    }

    /** Returns the id of the router that a successful membership change affected. Throws the error for any other outcome. */
    public static String requireDone(MembershipOutcome outcome) {
        if (outcome instanceof MembershipOutcome.Done done) {
            return done.routerId();
        }
        if (outcome instanceof MembershipOutcome.NotLeader elsewhere) {
            throw new RouterException(notLeader(elsewhere.leaderAddress()));
        }
        if (outcome instanceof MembershipOutcome.Refused refused) {
            throw new RouterException(error(refused));
        }
        MembershipOutcome.Unknown unknown = (MembershipOutcome.Unknown) outcome;
        throw new RouterException(
                error(ErrorCode.OUTCOME_UNKNOWN, unknown.detail(), "check peerlink cluster members, then retry"));
    }

    private static Error error(MembershipOutcome.Refused refused) {
        String detail = refused.detail();
        return switch (refused.reason()) {
            case UNKNOWN_ROUTER ->
                error(ErrorCode.UNKNOWN_ROUTER, detail, "list the routers with: peerlink cluster members");
            case ROUTER_EXISTS -> error(ErrorCode.ROUTER_EXISTS, detail, "choose another id and other addresses");
            case NO_MAJORITY -> error(ErrorCode.CHANGE_REFUSED, detail, "start or replace an unavailable router first");
            case CANNOT_LEAD -> error(ErrorCode.CHANGE_REFUSED, detail, "name a voter, or no router");
            case ROLE_CHANGE ->
                error(
                        ErrorCode.CHANGE_REFUSED,
                        detail,
                        "to change a role, remove the router and add it again with an empty data directory");
            case FULL -> error(ErrorCode.CHANGE_REFUSED, detail, "remove a router first");
            case LAST_VOTER -> error(ErrorCode.CHANGE_REFUSED, detail, "add another voter first");
            case BUSY -> error(ErrorCode.CHANGE_REFUSED, detail, "try again in a moment");
            case NO_PROGRESS ->
                error(
                        ErrorCode.ROUTER_UNREACHABLE,
                        detail,
                        "check that the router is running and that the leader can reach its raft address");
        };
    }

    /** Returns the error that a client sees for a failed request. Unexpected failures become {@code INTERNAL}. */
    public static Error error(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof RouterException refusal) {
            return refusal.error();
        }
        if (cause instanceof NotLeaderException notLeader) {
            return notLeader(notLeader.leaderAddress());
        }
        if (cause instanceof RejectedExecutionException) {
            return error(ErrorCode.OVERLOADED, "the router's request queue is full", "try again");
        }
        if (cause instanceof LogUnavailableException) {
            return error(ErrorCode.SHUTTING_DOWN, String.valueOf(cause.getMessage()), "try again");
        }
        return error(ErrorCode.INTERNAL, "internal error", "see the router's log");
    }

    /** Truncates client input and replaces its non-printable characters, so that an error message can quote it. */
    public static String printable(String text) {
        String plain = text.replaceAll("[^ -~]", "?");
        return plain.length() <= 80 ? plain : plain.substring(0, 80) + "...";
    }
}
