package io.peerlink.statemachine;

import java.util.Optional;

/**
 * The reason why a command was rejected.
 *
 * <p>A rejection is a deterministic result, not an exception. It changes no state, except that a rejected request consumes its client
 * sequence (unless the reason is {@link #SEQUENCE_GAP} or another sequence error). Stored outcomes refer to a rejection by its permanent
 * number.
 */
public enum Rejection {
    /** The name belongs to a group, or to a peer with another key. */
    NAME_TAKEN(1),
    /** No such peer or group. */
    UNKNOWN_NAME(2),
    /** The session's peer was never registered. */
    NOT_REGISTERED(3),
    /** The peer is registered with another key. */
    WRONG_KEY(4),
    /** The peer's incarnation never existed or was deleted. */
    UNKNOWN_INCARNATION(5),
    GROUP_EXISTS(6),
    /** The name belongs to a peer. */
    NOT_A_GROUP(7),
    NOT_A_MEMBER(8),
    /** The caller or the invitee is already a member. */
    ALREADY_A_MEMBER(9),
    /** The sequence was used for another request. */
    SEQUENCE_CONFLICT(10),
    /** An earlier sequence is missing. The request does not consume its sequence. */
    SEQUENCE_GAP(11),
    /** The sequence is below the session's lowest unsettled one. */
    SEQUENCE_FORGOTTEN(12),
    /** The cursor would confirm entries that do not exist. */
    CURSOR_BEYOND_HEAD(13),
    /** The read mark is beyond the last delivered message. */
    NOT_DELIVERED(14),
    /** No such conversation, or the peer is not part of it. */
    UNKNOWN_CONVERSATION(15),
    /** Rejected by the edge: the name is invalid. */
    BAD_NAME(16),
    /** Rejected by the edge: the body exceeds the size limit. */
    BODY_TOO_LARGE(17),
    /** Rejected by the edge: the content type is invalid. */
    BAD_CONTENT_TYPE(18),
    /** Rejected by the edge: the time to live is out of range. */
    BAD_TTL(19),
    /** The request is empty, malformed or of an unknown kind. */
    BAD_REQUEST(20),
    /** Rejected by the edge: the leader is low on disk space. */
    STORAGE_LOW(21),
    /** The peer exceeded its rate limit, or the log entry exhausted its work budget. */
    RATE_LIMITED(22),
    /** The peer has reached its membership limit. */
    TOO_MANY_GROUPS(23),
    /** The group has reached its member limit. */
    GROUP_FULL(24),
    /** The recipient's inbox has reached its message limit. */
    INBOX_FULL(25),
    /** Registration is disabled. */
    REGISTRATION_CLOSED(26),
    /** Registration requires an invite code. */
    INVITE_NEEDED(27),
    /** The invite code is unknown, used, expired, revoked or bound to another name. */
    INVITE_INVALID(28),
    /** The peer is banned from the group. */
    BANNED(29),
    /** The group is private and the peer was not invited. */
    NOT_INVITED(30),
    /** The peer's role in the group does not permit the request. */
    ROLE_TOO_LOW(31),
    /** The peer may only read in this group. */
    READ_ONLY(32),
    /** The group would be left without an owner. */
    LAST_OWNER(33),
    /** The peer's block list is full. */
    TOO_MANY_BLOCKED(34),
    /** The request needs a peer, but the name belongs to a group. */
    NOT_A_PEER(35),
    /** The target peer of the request is not a member. */
    PEER_NOT_A_MEMBER(36),
    /** The group or the invitee has reached its limit of pending invitations. */
    TOO_MANY_INVITED(37),
    /** The group's ban list is full. */
    TOO_MANY_BANNED(38),
    /** A peer cannot remove, ban or block itself, or transfer a group to itself. */
    NOT_YOURSELF(39),
    /** Rejected by the edge: the encryption key or its signature is empty or too long. */
    BAD_ENCRYPTION_KEY(50),
    /** The peer exceeded its fan-out rate limit, or the log entry reached its fan-out limit. */
    FANOUT_LIMITED(51),
    /** The recipient's inbox has reached its byte limit. */
    INBOX_BYTES_FULL(52),
    /** The caller's token is unknown, revoked or expired. */
    BAD_TOKEN(53),
    /** The caller's token lacks a scope. */
    NOT_PERMITTED(54),
    /** The peer has reached its token limit. */
    TOO_MANY_TOKENS(55),
    /** The peer has no token with this id. */
    UNKNOWN_TOKEN(56),
    /** The idempotency key was used for a different message. */
    IDEMPOTENCY_CONFLICT(57),
    /** Rejected by the edge: the headers are too many, too large or malformed. */
    BAD_HEADERS(58),
    /** Rejected by the edge: {@code in_reply_to} is not a message id. */
    BAD_ID(59),
    /** The name belongs to a peer or a group. */
    NOT_A_QUEUE(60),
    /** Rejected by the edge: a queue setting is out of range. */
    BAD_QUEUE_SETTINGS(61),
    /** The lease has ended. */
    LEASE_LOST(62),
    /** Rejected by the edge: a profile field is too long or malformed. */
    BAD_PROFILE(63),
    /** The cursor has passed the message, so it cannot be rejected. */
    ALREADY_ACKNOWLEDGED(64),
    /** The queue has reached its limit of unfinished jobs and dead letters. */
    QUEUE_FULL(65),
    /** The queue has reached its byte limit. */
    QUEUE_BYTES_FULL(66),
    /** The sender has used its share of the recipient's inbox. */
    SHARE_FULL(67),
    /** The sender has used its share of the byte limit of the recipient's inbox. */
    SHARE_BYTES_FULL(68),
    /** The name is reserved for a JWT issuer. */
    NAME_RESERVED(80),
    /** The name is in use, or its group or queue held a message, so it cannot be freed. */
    NAME_IN_USE(81),
    /** The name is bound to another subject of the JWT's issuer. */
    OTHER_SUBJECT(82),
    /** Rejected by the edge: the delay or the due time is out of range. */
    BAD_SCHEDULE(83),
    /** The sender has reached its limit of pending schedules. */
    TOO_MANY_SCHEDULES(84),
    /** The sender's pending schedules have reached their byte limit. */
    SCHEDULE_BYTES_FULL(85),
    /** The caller has no schedule with this id. */
    UNKNOWN_SCHEDULE(86),
    /** The time to live of a scheduled message ended before a tick could release it. */
    SCHEDULE_EXPIRED(87),
    /** No such message is stored, or the caller may not see it. */
    UNKNOWN_MESSAGE(88),
    /** The caller neither sent the message nor administers its group. */
    NOT_THE_SENDER(89),
    /** The edge ends the sessions of an erased peer with this reason. */
    ERASED(90),
    /** The caller is not the back end of this issuer. */
    NOT_A_BACK_END(91),
    /** No such webhook exists. */
    UNKNOWN_WEBHOOK(92),
    /** Rejected before replication: the cluster format cannot carry the command yet. */
    UPGRADE_PENDING(93),
    /** The token that created the schedule was revoked, or its sender's name was locked, reassigned or suspended. */
    SCHEDULE_REVOKED(94),
    /** An operator cancelled the schedule, or its queue was purged. */
    SCHEDULE_CANCELLED(95),
    /** The message is a job or was retracted, so it takes no edit or reaction. */
    NOT_EDITABLE(96),
    EDIT_OF_SEALED(97),
    EDIT_TOO_LATE(98),
    EDIT_BY_OTHER(99),
    /** The edit would make the message's run too large. */
    EDIT_TOO_LARGE(100),
    TOO_MANY_REACTIONS(101),
    /** The sender's issuer permits direct messages only to its back end. */
    CONFINED(102),
    /** Rejected by the edge: the retention is out of range. */
    BAD_RETENTION(103),
    /** Rejected by the edge: the title is too long or has control characters. */
    BAD_TITLE(104),
    /** Rejected by the edge: the order key is too long, or has a control character. */
    BAD_ORDER_KEY(105),
    /** A send with an order key names no queue. */
    ORDER_WITHOUT_QUEUE(106),
    /** The caller's scopes permit it to join only with an invitation, and it has none. */
    INVITATION_NEEDED(107),
    /** The caller's issuer has suspended it. */
    SUSPENDED(108),
    /** The caller has used up the sends that its issuer allows per minute. */
    ALLOWANCE_USED(109),
    /** The caller's issuer lets only its back end change profiles. */
    PROFILE_FIXED(110),
    /** The caller's issuer permits only an emoji as a reaction. */
    NOT_AN_EMOJI(111),
    /** The user has reached its limit of memberships in managed groups. */
    TOO_MANY_MANAGED_GROUPS(112),
    /** An operator's request names no managed group. */
    NOT_MANAGED(113),
    /** A back end's rights in a managed group come from its grant, so it cannot hand them over. */
    GRANT_NOT_TRANSFERABLE(114),
    /** An operator's request names no user of a JWT issuer. */
    NOT_A_USER(115),
    EDIT_OF_IMPORTED(116),
    /** The time in which the caller's issuer permits an edit has passed. */
    EDIT_WINDOW_CLOSED(117),
    RETRACT_WINDOW_CLOSED(118),
    /** The caller's issuer permits only the keys in its list as a reaction. */
    REACTION_NOT_LISTED(119),
    /** An import names a group that has had a member. */
    IMPORT_AFTER_MEMBER(120),
    /** An import names a group that does not share its history. */
    IMPORT_WITHOUT_SHARING(121),
    /** The sender of an imported message is neither the issuer's user nor its back end, or is erased. */
    IMPORT_SENDER_UNKNOWN(122),
    /** A send opens a stream in a queue, whose jobs take no edit. */
    STREAM_TO_QUEUE(123),
    /** A send opens a stream, but the router permits no edits. */
    STREAM_WITHOUT_EDITS(124),
    /** The request awaits or cancels a delivery, but the conversation is a channel. */
    NO_RECIPIENTS(125),
    /** The channel has reached its member limit. */
    CHANNEL_FULL(126),
    /** A change would stop a channel from sharing its history. */
    CHANNEL_SHARES_HISTORY(127),
    /** Rejected by the edge: the mentions are too many, or one is not a name. */
    BAD_MENTIONS(128),
    /** The sender can read neither the message that a reply names as its thread, nor a reply to it. */
    UNKNOWN_THREAD(129),
    /** A job has a thread or mentions. */
    LABELS_ON_JOB(130),
    /** A room for two has had two other users. */
    PAIR_FULL(131),
    /** The request asks for a channel or a room for two, but the existing group is not one. */
    OTHER_KIND_OF_GROUP(132),
    /** Rejected by the edge: the topic is too long or has control characters. */
    BAD_TOPIC(133),
    /** The caller has only the scope self, and its issuer's setting manage-rooms does not cover the request. */
    BEYOND_ROOM_RIGHTS(134),
    /** The sign-in link is unknown, used, expired or revoked. */
    BAD_SIGN_IN(135),
    /** The provider's user maps to a name that is locked or erased, or has another owner. */
    ACCOUNT_CLOSED(136),
    /** Only a sign-in can link another device. */
    NOT_A_SIGN_IN(137),
    UNKNOWN_SIGN_IN(138),
    /** The cluster has its maximum of links that create new users. */
    TOO_MANY_LINKS(139),
    /** The caller has used up the bytes that its issuer allows per day. */
    BYTES_USED(140),
    /** The caller has used up the rooms that its issuer allows per day. */
    ROOMS_USED(141),
    /** A guest creates no group or queue. */
    GUEST_CANNOT_CREATE(142),
    /** The caller is not a user of the issuer that manages the public group. */
    OUTSIDER_NOT_INVITED(143),
    /** An issuer's user joins a queue only by invitation. */
    USER_NOT_INVITED(144),
    /** An issuer has its maximum of secrets for names. */
    TOO_MANY_NAME_SECRETS(145),
    /** Another user of the issuer has this email address. */
    ADDRESS_TAKEN(146),
    /** The user, or the channel, has its maximum of subscriptions to every message. */
    TOO_MANY_SUBSCRIBERS(147);

    private final int number;

    Rejection(int number) {
        this.number = number;
    }

    /** Returns the permanent number that stored outcomes use. */
    public int number() {
        return number;
    }

    /** Returns the rejection with this number, or empty if this version does not know it. */
    public static Optional<Rejection> of(int number) {
        for (Rejection rejection : values()) {
            if (rejection.number == number) {
                return Optional.of(rejection);
            }
        }
        return Optional.empty();
    }
}
