package io.peerlink.statemachine.store;

import java.nio.charset.StandardCharsets;

/**
 * All tables. A number is never reused, and a retired table keeps its constant. In the key layouts, {@code |0|} is the separator byte after
 * a name. Numbers are eight bytes, big-endian, so that keys sort numerically.
 */
public enum ColumnFamily {
    // "applied" -> AppliedRecord: the last entry whose effects are in the tables
    APPLIED(1),
    // name -> NameRecord: peer or group
    NAMES(2),
    // peer -> PeerRecord
    PEERS(3),
    // peer |0| incarnation -> IncarnationRecord
    INCARNATIONS(4),
    // peer |0| incarnation, first client sequence -> OutcomeRecord: consecutive outcomes; the newest are in
    // INCARNATIONS
    OUTCOMES(5),
    // group -> GroupRecord
    GROUPS(6),
    // group |0| peer -> MemberRecord: current members
    MEMBERS(7),
    // group |0| peer |0| after sequence -> TenureRecord: ended memberships
    TENURES(8),
    // peer |0| group -> empty: the reverse index of MEMBERS, without managed groups
    MEMBERSHIPS(9),
    // conversation -> ConversationRecord
    CONVERSATIONS(10),
    // conversation |0| first sequence -> MessageRun: the messages that one log entry appended to the conversation
    MESSAGES(11),
    // peer |0| first inbox sequence -> InboxRun: the inbox entries that one log entry appended
    INBOX(12),
    // peer -> CursorRecord
    CURSORS(13),
    // conversation |0| peer |0| up to sequence -> MarkRecord: one row per step of the watermark
    DELIVERED_MARKS(14),
    // conversation |0| peer |0| up to sequence -> MarkRecord
    READ_MARKS(15),
    // conversation |0| peer |0| last sequence -> EndingRecord: ranges that ended for the peer without delivery
    ENDINGS(16),
    // type, time ms, name |0| number -> DueRecord: scheduled tasks, ordered by due time
    DUE(17),
    // SHA-256 of the code -> InviteRecord: invite codes for registration
    INVITES(18),
    // peer |0| group -> InvitationRecord: pending group invitations
    INVITATIONS(19),
    // group |0| peer -> BanRecord
    BANS(20),
    // peer |0| blocked peer -> empty
    BLOCKS(21),
    // group |0| peer -> empty: peers that left or were removed while they were readers
    FORMER_READERS(22),
    // peer |0| SHA-256 of the token -> TokenRecord
    TOKENS(23),
    // sender |0| recipient |0| 16 bytes of the key's SHA-256 -> IdempotencyRecord
    IDEMPOTENCY_KEYS(24),
    // queue -> QueueRecord
    QUEUES(25),
    // queue |0| first sequence -> JobRun
    JOBS(26),
    // queue |0| state, first sequence -> empty: the JOBS rows that are available again, dead or, since format 14,
    // delayed or leased
    JOB_INDEX(27),
    // queue |0| worker |0| lease id -> LeaseRecord
    LEASES(28),
    // peer |0| conversation |0| sequence, replier -> ReplyRecord: replies to the peer's message
    REPLIES(29),
    // peer |0| Long.MAX_VALUE - position, conversation -> empty: direct conversations and managed groups
    CONVERSATION_LISTS(30),
    // peer |0| sender -> ShareRecord
    INBOX_SHARES(31),
    // peer -> ProfileRecord
    PROFILES(32),
    // "n" and a term, or "t" and a tag |0| peer -> empty
    DIRECTORY(33),
    // queue |0| worker |0| incarnation -> LastLeaseRecord: only for workers that may prefetch, until that lease ends
    LAST_LEASES(34),
    // conversation -> FloorRecord: only for conversations that a Trim has named
    FLOORS(35),
    // "sweep" -> SweepRecord
    SWEEP(36),
    // sender |0| schedule id -> ScheduleRecord
    SCHEDULES(37),
    // sender |0| conversation |0| due time, schedule id -> empty: the pending schedules
    SCHEDULE_INDEX(38),
    // peer -> ErasureRecord
    ERASURES(39),
    // "purge" -> PurgeRecord
    PURGE(40),
    // peer, or "issuer:" and an issuer -> WebhookRecord
    WEBHOOKS(41),
    // peer |0| key in WEBHOOKS -> NotifiedRecord
    NOTIFIED(42),
    // queue |0| creation time, sender |0| schedule id -> empty: the pending schedules for queues
    SCHEDULED_JOBS(43),
    // sender |0| token id, or 0 for all credentials -> RevocationRecord
    REVOCATIONS(44),
    // group |0| peer -> FormerMemberRecord: only if the group had a message when the peer left
    FORMER_MEMBERS(45),
    // peer |0| group -> empty: the reverse index of FORMER_MEMBERS
    FORMER_MEMBERSHIPS(46),
    // peer |0| conversation, or the owner of an inbox -> empty: where an erasure must look for failure reasons
    REASON_LOCATIONS(47),
    // "hold" -> empty: present while schedules and webhooks are on hold
    HOLD(48),
    // conversation -> RevisionRecord: only for conversations with a change
    REVISIONS(49),
    // conversation |0| revision -> ChangeRecord: the last change of each changed message
    CHANGES(50),
    // conversation |0| sequence -> ChangedMessageRecord
    CHANGED_MESSAGES(51),
    // peer |0| conversation |0| sequence -> ReactionRecord
    REACTIONS(52),
    // conversation |0| sequence, peer -> empty: the reverse index of REACTIONS
    REACTORS(53),
    // peer |0| conversation -> MuteRecord
    MUTES(54),
    // peer -> ProfileRecord: the profiles that no search finds
    UNLISTED_PROFILES(55),
    // group -> empty: the groups whose own retention is too short for the pass over all conversations
    SHORT_RETENTIONS(56),
    // queue |0| order key -> OrderKeyRecord
    ORDER_KEYS(57),
    // queue |0| order key |0| position -> JobPointer: the rows in state JOB_BLOCKED
    BLOCKED_JOBS(58),
    // queue |0| turn -> JobPointer: the rows in state JOB_TURN
    TURNS(59),
    // recipient |0| conversation |0| sequence -> EditChargeRecord: pending direct messages that edits have enlarged
    EDIT_CHARGES(60),
    // conversation |0| sequence -> FinalStateRecord: trimmed messages whose idempotency keys have not expired
    FINAL_STATES(61),
    // issuer |0| group -> empty
    MANAGED_GROUPS(62),
    // peer |0| group -> empty: like MEMBERSHIPS, for managed groups
    MANAGED_MEMBERSHIPS(63),
    // group -> empty: the groups that are not private
    PUBLIC_GROUPS(64),
    // queue |0| worker |0| lease id -> empty: the leases that ended in the last minutes
    ENDED_LEASES(65),
    // issuer |0| log index, name -> empty: each managed group under its latest change, and each erased user
    FEED(66),
    // user or group |0| member or nothing |0| sequence or 0 -> ImportMarkRecord
    IMPORT_MARKS(67),
    // conversation |0| mentioned peer, or "#" and the root of a thread |0| sequence -> empty
    LABELS(68),
    // peer |0| channel -> MentionRecord
    CHANNEL_MENTIONS(69),
    // configuration key -> RetentionRecord
    RETENTIONS(70),
    // conversation |0| root -> ThreadRecord
    THREADS(71),
    // peer |0| conversation |0| inverted root -> empty: the followed threads that may have an unread reply
    UNREAD_THREADS(72),
    // peer |0| inverted time, root, conversation -> empty: the other followed threads
    THREAD_LISTS(73),
    // peer |0| conversation -> ThreadMarkRecord
    THREAD_MARKS(74),
    // peer, or nothing for new users |0| SHA-256 of the secret -> SignInLinkRecord
    SIGN_IN_LINKS(75),
    // conversation |0| root, 1 if the follower has read all replies or else 0, peer -> ThreadRecord.Follower: those
    // beyond the THREADS row
    EARLIER_FOLLOWERS(76),
    // inverted member count, group -> empty: like PUBLIC_GROUPS, the largest first
    LARGEST_GROUPS(77),
    // issuer -> NameSecretsRecord
    NAME_SECRETS(78),
    // peer -> ContactRecord
    CONTACTS(79),
    // SHA-256 of an issuer and an email address -> AddressRecord
    ADDRESSES(80),
    // channel |0| peer -> empty: the members who get a push for every message
    CHANNEL_SUBSCRIBERS(81),
    // "keys" -> NotificationKeysRecord
    NOTIFICATION_KEYS(82);

    private static final int LAST_OF_BASELINE = 22;

    private final int number;

    ColumnFamily(int number) {
        this.number = number;
    }

    /** Returns the table's permanent number. */
    public int number() {
        return number;
    }

    /**
     * Returns true if the table is created only when its first row is written. An older router cannot open a checkpoint with an unknown
     * table, and no row is written before every router supports the table's log format.
     */
    boolean isCreatedOnFirstWrite() {
        return number > LAST_OF_BASELINE;
    }

    /** Returns the RocksDB column family name. It is the table's number, so renaming the constant does not affect stored data. */
    byte[] storedName() {
        return Integer.toString(number).getBytes(StandardCharsets.US_ASCII);
    }
}
