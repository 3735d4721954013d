package io.peerlink.statemachine.state;

import com.google.protobuf.Empty;
import io.peerlink.state.v1.AddressRecord;
import io.peerlink.state.v1.AppliedRecord;
import io.peerlink.state.v1.BanRecord;
import io.peerlink.state.v1.ChangeRecord;
import io.peerlink.state.v1.ChangedMessageRecord;
import io.peerlink.state.v1.ContactRecord;
import io.peerlink.state.v1.ConversationRecord;
import io.peerlink.state.v1.CursorRecord;
import io.peerlink.state.v1.DueRecord;
import io.peerlink.state.v1.EditChargeRecord;
import io.peerlink.state.v1.EndingRecord;
import io.peerlink.state.v1.ErasureRecord;
import io.peerlink.state.v1.FinalStateRecord;
import io.peerlink.state.v1.FloorRecord;
import io.peerlink.state.v1.FormerMemberRecord;
import io.peerlink.state.v1.GroupRecord;
import io.peerlink.state.v1.IdempotencyRecord;
import io.peerlink.state.v1.ImportMarkRecord;
import io.peerlink.state.v1.InboxRun;
import io.peerlink.state.v1.IncarnationRecord;
import io.peerlink.state.v1.InvitationRecord;
import io.peerlink.state.v1.InviteRecord;
import io.peerlink.state.v1.JobPointer;
import io.peerlink.state.v1.JobRun;
import io.peerlink.state.v1.LastLeaseRecord;
import io.peerlink.state.v1.LeaseRecord;
import io.peerlink.state.v1.MarkRecord;
import io.peerlink.state.v1.MemberRecord;
import io.peerlink.state.v1.MentionRecord;
import io.peerlink.state.v1.MessageRun;
import io.peerlink.state.v1.MuteRecord;
import io.peerlink.state.v1.NameRecord;
import io.peerlink.state.v1.NameSecretsRecord;
import io.peerlink.state.v1.NotificationKeysRecord;
import io.peerlink.state.v1.NotifiedRecord;
import io.peerlink.state.v1.OrderKeyRecord;
import io.peerlink.state.v1.OutcomeRecord;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.state.v1.ProfileRecord;
import io.peerlink.state.v1.PurgeRecord;
import io.peerlink.state.v1.QueueRecord;
import io.peerlink.state.v1.ReactionRecord;
import io.peerlink.state.v1.ReplyRecord;
import io.peerlink.state.v1.RetentionRecord;
import io.peerlink.state.v1.RevisionRecord;
import io.peerlink.state.v1.RevocationRecord;
import io.peerlink.state.v1.ScheduleRecord;
import io.peerlink.state.v1.ShareRecord;
import io.peerlink.state.v1.SignInLinkRecord;
import io.peerlink.state.v1.SweepRecord;
import io.peerlink.state.v1.TenureRecord;
import io.peerlink.state.v1.ThreadMarkRecord;
import io.peerlink.state.v1.ThreadRecord;
import io.peerlink.state.v1.TokenRecord;
import io.peerlink.state.v1.WebhookRecord;
import io.peerlink.statemachine.store.ColumnFamily;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Table;

/** Every table with its value type. {@link ColumnFamily} documents the key layouts. */
public final class Tables {
    public static final Table<AppliedRecord> APPLIED = new Table<>(ColumnFamily.APPLIED, AppliedRecord.parser());
    public static final Table<NameRecord> NAMES = new Table<>(ColumnFamily.NAMES, NameRecord.parser());
    public static final Table<PeerRecord> PEERS = new Table<>(ColumnFamily.PEERS, PeerRecord.parser());
    public static final Table<IncarnationRecord> INCARNATIONS =
            new Table<>(ColumnFamily.INCARNATIONS, IncarnationRecord.parser());
    public static final Table<OutcomeRecord> OUTCOMES = new Table<>(ColumnFamily.OUTCOMES, OutcomeRecord.parser());
    public static final Table<GroupRecord> GROUPS = new Table<>(ColumnFamily.GROUPS, GroupRecord.parser());
    public static final Table<MemberRecord> MEMBERS = new Table<>(ColumnFamily.MEMBERS, MemberRecord.parser());
    public static final Table<TenureRecord> TENURES = new Table<>(ColumnFamily.TENURES, TenureRecord.parser());
    public static final Table<Empty> MEMBERSHIPS = new Table<>(ColumnFamily.MEMBERSHIPS, Empty.parser());
    public static final Table<ConversationRecord> CONVERSATIONS =
            new Table<>(ColumnFamily.CONVERSATIONS, ConversationRecord.parser());
    public static final Table<MessageRun> MESSAGES = new Table<>(ColumnFamily.MESSAGES, MessageRun.parser());
    public static final Table<InboxRun> INBOX = new Table<>(ColumnFamily.INBOX, InboxRun.parser());
    public static final Table<CursorRecord> CURSORS = new Table<>(ColumnFamily.CURSORS, CursorRecord.parser());
    public static final Table<MarkRecord> DELIVERED_MARKS =
            new Table<>(ColumnFamily.DELIVERED_MARKS, MarkRecord.parser());
    public static final Table<MarkRecord> READ_MARKS = new Table<>(ColumnFamily.READ_MARKS, MarkRecord.parser());
    public static final Table<EndingRecord> ENDINGS = new Table<>(ColumnFamily.ENDINGS, EndingRecord.parser());
    public static final Table<DueRecord> DUE = new Table<>(ColumnFamily.DUE, DueRecord.parser());
    public static final Table<InviteRecord> INVITES = new Table<>(ColumnFamily.INVITES, InviteRecord.parser());
    public static final Table<InvitationRecord> INVITATIONS =
            new Table<>(ColumnFamily.INVITATIONS, InvitationRecord.parser());
    public static final Table<BanRecord> BANS = new Table<>(ColumnFamily.BANS, BanRecord.parser());
    public static final Table<Empty> BLOCKS = new Table<>(ColumnFamily.BLOCKS, Empty.parser());
    public static final Table<Empty> FORMER_READERS = new Table<>(ColumnFamily.FORMER_READERS, Empty.parser());
    public static final Table<TokenRecord> TOKENS = new Table<>(ColumnFamily.TOKENS, TokenRecord.parser());
    public static final Table<IdempotencyRecord> IDEMPOTENCY_KEYS =
            new Table<>(ColumnFamily.IDEMPOTENCY_KEYS, IdempotencyRecord.parser());

    public static final Table<QueueRecord> QUEUES = new Table<>(ColumnFamily.QUEUES, QueueRecord.parser());
    public static final Table<JobRun> JOBS = new Table<>(ColumnFamily.JOBS, JobRun.parser());
    public static final Table<Empty> JOB_INDEX = new Table<>(ColumnFamily.JOB_INDEX, Empty.parser());
    public static final Table<LeaseRecord> LEASES = new Table<>(ColumnFamily.LEASES, LeaseRecord.parser());
    public static final Table<LastLeaseRecord> LAST_LEASES =
            new Table<>(ColumnFamily.LAST_LEASES, LastLeaseRecord.parser());
    public static final Table<ReplyRecord> REPLIES = new Table<>(ColumnFamily.REPLIES, ReplyRecord.parser());
    public static final Table<Empty> CONVERSATION_LISTS = new Table<>(ColumnFamily.CONVERSATION_LISTS, Empty.parser());
    public static final Table<ShareRecord> INBOX_SHARES = new Table<>(ColumnFamily.INBOX_SHARES, ShareRecord.parser());
    public static final Table<ProfileRecord> PROFILES = new Table<>(ColumnFamily.PROFILES, ProfileRecord.parser());
    public static final Table<Empty> DIRECTORY = new Table<>(ColumnFamily.DIRECTORY, Empty.parser());

    public static final Table<FloorRecord> FLOORS = new Table<>(ColumnFamily.FLOORS, FloorRecord.parser());
    public static final Table<SweepRecord> SWEEP = new Table<>(ColumnFamily.SWEEP, SweepRecord.parser());
    public static final Table<ScheduleRecord> SCHEDULES = new Table<>(ColumnFamily.SCHEDULES, ScheduleRecord.parser());
    public static final Table<Empty> SCHEDULE_INDEX = new Table<>(ColumnFamily.SCHEDULE_INDEX, Empty.parser());
    public static final Table<ErasureRecord> ERASURES = new Table<>(ColumnFamily.ERASURES, ErasureRecord.parser());
    public static final Table<PurgeRecord> PURGE = new Table<>(ColumnFamily.PURGE, PurgeRecord.parser());

    public static final Table<WebhookRecord> WEBHOOKS = new Table<>(ColumnFamily.WEBHOOKS, WebhookRecord.parser());
    public static final Table<NotifiedRecord> NOTIFIED = new Table<>(ColumnFamily.NOTIFIED, NotifiedRecord.parser());
    public static final Table<Empty> SCHEDULED_JOBS = new Table<>(ColumnFamily.SCHEDULED_JOBS, Empty.parser());
    public static final Table<RevocationRecord> REVOCATIONS =
            new Table<>(ColumnFamily.REVOCATIONS, RevocationRecord.parser());
    public static final Table<FormerMemberRecord> FORMER_MEMBERS =
            new Table<>(ColumnFamily.FORMER_MEMBERS, FormerMemberRecord.parser());
    public static final Table<Empty> FORMER_MEMBERSHIPS = new Table<>(ColumnFamily.FORMER_MEMBERSHIPS, Empty.parser());
    public static final Table<Empty> REASON_LOCATIONS = new Table<>(ColumnFamily.REASON_LOCATIONS, Empty.parser());
    public static final Table<Empty> HOLD = new Table<>(ColumnFamily.HOLD, Empty.parser());

    public static final Table<RevisionRecord> REVISIONS = new Table<>(ColumnFamily.REVISIONS, RevisionRecord.parser());
    public static final Table<ChangeRecord> CHANGES = new Table<>(ColumnFamily.CHANGES, ChangeRecord.parser());
    public static final Table<ChangedMessageRecord> CHANGED_MESSAGES =
            new Table<>(ColumnFamily.CHANGED_MESSAGES, ChangedMessageRecord.parser());
    public static final Table<ReactionRecord> REACTIONS = new Table<>(ColumnFamily.REACTIONS, ReactionRecord.parser());
    public static final Table<Empty> REACTORS = new Table<>(ColumnFamily.REACTORS, Empty.parser());
    public static final Table<MuteRecord> MUTES = new Table<>(ColumnFamily.MUTES, MuteRecord.parser());
    public static final Table<ProfileRecord> UNLISTED_PROFILES =
            new Table<>(ColumnFamily.UNLISTED_PROFILES, ProfileRecord.parser());
    public static final Table<Empty> SHORT_RETENTIONS = new Table<>(ColumnFamily.SHORT_RETENTIONS, Empty.parser());

    public static final Table<OrderKeyRecord> ORDER_KEYS =
            new Table<>(ColumnFamily.ORDER_KEYS, OrderKeyRecord.parser());
    public static final Table<JobPointer> BLOCKED_JOBS = new Table<>(ColumnFamily.BLOCKED_JOBS, JobPointer.parser());
    public static final Table<JobPointer> TURNS = new Table<>(ColumnFamily.TURNS, JobPointer.parser());
    public static final Table<EditChargeRecord> EDIT_CHARGES =
            new Table<>(ColumnFamily.EDIT_CHARGES, EditChargeRecord.parser());
    public static final Table<FinalStateRecord> FINAL_STATES =
            new Table<>(ColumnFamily.FINAL_STATES, FinalStateRecord.parser());

    public static final Table<Empty> MANAGED_GROUPS = new Table<>(ColumnFamily.MANAGED_GROUPS, Empty.parser());
    public static final Table<Empty> MANAGED_MEMBERSHIPS =
            new Table<>(ColumnFamily.MANAGED_MEMBERSHIPS, Empty.parser());
    public static final Table<Empty> PUBLIC_GROUPS = new Table<>(ColumnFamily.PUBLIC_GROUPS, Empty.parser());
    public static final Table<Empty> ENDED_LEASES = new Table<>(ColumnFamily.ENDED_LEASES, Empty.parser());

    public static final Table<Empty> FEED = new Table<>(ColumnFamily.FEED, Empty.parser());

    public static final Table<ImportMarkRecord> IMPORT_MARKS =
            new Table<>(ColumnFamily.IMPORT_MARKS, ImportMarkRecord.parser());
    public static final Table<Empty> LABELS = new Table<>(ColumnFamily.LABELS, Empty.parser());
    public static final Table<MentionRecord> CHANNEL_MENTIONS =
            new Table<>(ColumnFamily.CHANNEL_MENTIONS, MentionRecord.parser());
    public static final Table<RetentionRecord> RETENTIONS =
            new Table<>(ColumnFamily.RETENTIONS, RetentionRecord.parser());

    public static final Table<ThreadRecord> THREADS = new Table<>(ColumnFamily.THREADS, ThreadRecord.parser());
    public static final Table<Empty> UNREAD_THREADS = new Table<>(ColumnFamily.UNREAD_THREADS, Empty.parser());
    public static final Table<Empty> THREAD_LISTS = new Table<>(ColumnFamily.THREAD_LISTS, Empty.parser());
    public static final Table<ThreadMarkRecord> THREAD_MARKS =
            new Table<>(ColumnFamily.THREAD_MARKS, ThreadMarkRecord.parser());

    public static final Table<SignInLinkRecord> SIGN_IN_LINKS =
            new Table<>(ColumnFamily.SIGN_IN_LINKS, SignInLinkRecord.parser());

    public static final Table<ThreadRecord.Follower> EARLIER_FOLLOWERS =
            new Table<>(ColumnFamily.EARLIER_FOLLOWERS, ThreadRecord.Follower.parser());
    public static final Table<Empty> LARGEST_GROUPS = new Table<>(ColumnFamily.LARGEST_GROUPS, Empty.parser());
    public static final Table<NameSecretsRecord> NAME_SECRETS =
            new Table<>(ColumnFamily.NAME_SECRETS, NameSecretsRecord.parser());

    public static final Table<ContactRecord> CONTACTS = new Table<>(ColumnFamily.CONTACTS, ContactRecord.parser());
    public static final Table<AddressRecord> ADDRESSES = new Table<>(ColumnFamily.ADDRESSES, AddressRecord.parser());
    public static final Table<Empty> CHANNEL_SUBSCRIBERS =
            new Table<>(ColumnFamily.CHANNEL_SUBSCRIBERS, Empty.parser());
    public static final Table<NotificationKeysRecord> NOTIFICATION_KEYS =
            new Table<>(ColumnFamily.NOTIFICATION_KEYS, NotificationKeysRecord.parser());

    private static final byte[] APPLIED_KEY = KeyCodec.name("applied");

    private Tables() {}

    /** Returns the only key of {@link #APPLIED}. */
    public static byte[] appliedKey() {
        return APPLIED_KEY.clone();
    }
}
