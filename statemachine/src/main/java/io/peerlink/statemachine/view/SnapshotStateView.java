package io.peerlink.statemachine.view;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.NameKind;
import io.peerlink.statemachine.BodyLimit;
import io.peerlink.statemachine.ChannelView;
import io.peerlink.statemachine.ChatView;
import io.peerlink.statemachine.ContactView;
import io.peerlink.statemachine.EndingView;
import io.peerlink.statemachine.ErasureView;
import io.peerlink.statemachine.FeedView;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.GroupView;
import io.peerlink.statemachine.IsolationView;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.QueueView;
import io.peerlink.statemachine.ScheduleView;
import io.peerlink.statemachine.SearchView;
import io.peerlink.statemachine.SignInView;
import io.peerlink.statemachine.StateDigest;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.StateView.Backlog;
import io.peerlink.statemachine.StateView.HistoryPage;
import io.peerlink.statemachine.StateView.InboxFilter;
import io.peerlink.statemachine.StateView.InboxPage;
import io.peerlink.statemachine.StateView.InboxRange;
import io.peerlink.statemachine.StateView.InboxState;
import io.peerlink.statemachine.StateView.InvitationView;
import io.peerlink.statemachine.StateView.InviteView;
import io.peerlink.statemachine.StateView.JwtOwner;
import io.peerlink.statemachine.StateView.MemberView;
import io.peerlink.statemachine.StateView.MessageStatus;
import io.peerlink.statemachine.StateView.PeerFilter;
import io.peerlink.statemachine.StateView.PeerKeysView;
import io.peerlink.statemachine.StateView.PeerPage;
import io.peerlink.statemachine.StateView.PendingPage;
import io.peerlink.statemachine.StateView.TokenView;
import io.peerlink.statemachine.ThreadView;
import io.peerlink.statemachine.TimelineView;
import io.peerlink.statemachine.TrimView;
import io.peerlink.statemachine.UserView;
import io.peerlink.statemachine.WebhookView;
import io.peerlink.statemachine.state.Guests;
import io.peerlink.statemachine.state.Isolation;
import io.peerlink.statemachine.state.LastProposals;
import io.peerlink.statemachine.state.Peers;
import io.peerlink.statemachine.state.RecordedRetentions;
import io.peerlink.statemachine.state.RunningHash;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.state.Tokens;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.trim.TrimPlanner;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Serves each query from its own snapshot, or from the recent changes. Thread-safe. */
public final class SnapshotStateView implements StateView {
    private final RocksStore store;
    private final RunningHash hashes;
    private final LastProposals lastProposals;
    private final RunCache runs;
    private final Predicate<String> hidden;
    private volatile Applied applied;

    /** The position, clock, epoch and format after the last applied entry. */
    public record Applied(LogPosition position, long clockMs, long epoch, int clusterFormat) {}

    /** Initializes the running hash and the last proposals from the store. */
    public SnapshotStateView(RocksStore store, RunningHash hashes, LastProposals lastProposals) {
        this.lastProposals = lastProposals;
        this.store = store;
        this.hashes = hashes;
        this.runs = new RunCache();
        this.hidden = name -> false;
        this.applied = query(rows -> {
            var record = rows.get(Tables.APPLIED, Tables.appliedKey());
            if (record == null) {
                return new Applied(LogPosition.NONE, 0, 0, Formats.BASELINE);
            }
            LogPosition position = new LogPosition(record.getTerm(), record.getIndex());
            hashes.restore(position, record.getChain());
            lastProposals.restore(record.getLastProposalsList());
            return new Applied(
                    position,
                    record.getClockMs(),
                    record.getEpoch(),
                    Math.max(Formats.BASELINE, record.getClusterFormat()));
        });
    }

    private SnapshotStateView(SnapshotStateView whole, Predicate<String> hidden) {
        this.store = whole.store;
        this.hashes = whole.hashes;
        this.lastProposals = whole.lastProposals;
        this.runs = whole.runs;
        this.applied = whole.applied;
        this.hidden = hidden;
    }

    @Override
    public StateView seenBy(String viewer, Set<String> isolated) {
        return isolated.isEmpty() && !query(rows -> Guests.isGuest(rows, viewer))
                ? this
                : new SnapshotStateView(this, name -> new SnapshotIsolationView(store, isolated).hides(name, viewer));
    }

    /** Called by the apply thread when an entry is committed. */
    public void advance(Applied entry) {
        applied = entry;
    }

    @Override
    public LogPosition applied() {
        return applied.position();
    }

    @Override
    public long clockMs() {
        return applied.clockMs();
    }

    @Override
    public long epoch() {
        return applied.epoch();
    }

    @Override
    public int clusterFormat() {
        return applied.clusterFormat();
    }

    @Override
    public long recordedRetentionMs(String key) {
        return query(rows -> RecordedRetentions.msOf(rows, key));
    }

    @Override
    public long lastProposal(String router) {
        return lastProposals.of(router);
    }

    @Override
    public Optional<InboxState> inboxState(String peer) {
        if (hidden.test(peer)) {
            return Optional.empty();
        }
        return query(rows -> Optional.ofNullable(rows.get(Tables.CURSORS, KeyCodec.name(peer)))
                .map(cursor -> new InboxState(cursor.getConfirmed(), cursor.getHead(), cursor.getWaitingBytes())));
    }

    @Override
    public InboxPage readInbox(String peer, long afterSequence, InboxFilter filter, int deliveriesMax, long bytesMax) {
        return readInbox(peer, new InboxReader.Start(afterSequence, filter, true), deliveriesMax, bytesMax);
    }

    @Override
    public InboxPage continueInbox(
            String peer, long afterSequence, InboxFilter filter, int deliveriesMax, long bytesMax) {
        return readInbox(peer, new InboxReader.Start(afterSequence, filter, false), deliveriesMax, bytesMax);
    }

    @Override
    public Optional<InboxPage> continueInboxFromMemory(
            String peer, long afterSequence, InboxFilter filter, int deliveriesMax, long bytesMax) {
        InboxReader.Start start = new InboxReader.Start(afterSequence, filter, false);
        return recentWithInbox(peer, start).map(rows -> inbox(rows, peer).read(start, deliveriesMax, bytesMax));
    }

    private InboxPage readInbox(String peer, InboxReader.Start start, int deliveriesMax, long bytesMax) {
        Function<Rows, InboxPage> page = rows -> inbox(rows, peer).read(start, deliveriesMax, bytesMax);
        return recentWithInbox(peer, start).map(page).orElseGet(() -> query(page::apply));
    }

    /** Returns the recent changes if they contain the whole inbox from the start position on, as usual for an online peer. */
    private Optional<Rows> recentWithInbox(String peer, InboxReader.Start start) {
        return Optional.of(store.recentChanges()).filter(changed -> InboxReader.isAllIn(changed, peer, start));
    }

    private InboxReader inbox(Rows rows, String peer) {
        return new InboxReader(rows, new MessageReader(rows, runs), peer);
    }

    @Override
    public List<InboxRange> endedInInbox(String peer, long first, long last) {
        return query(rows -> new PushedEntriesReader(rows, new MessageReader(rows, runs), peer).ended(first, last));
    }

    @Override
    public boolean contradictsInboxEntry(String peer, long inboxSequence, long atMs) {
        return query(rows ->
                new PushedEntriesReader(rows, new MessageReader(rows, runs), peer).contradicts(inboxSequence, atMs));
    }

    @Override
    public Optional<MessageStatus> status(
            String viewer,
            String conversation,
            long sequence,
            boolean lackingOnly,
            String afterPeer,
            int recipientsMax) {
        return query(rows -> new StatusReader(rows, new MessageReader(rows, runs), conversation, sequence)
                .read(viewer, lackingOnly, afterPeer, recipientsMax));
    }

    @Override
    public Optional<MessageStatus> trace(
            String conversation, long sequence, boolean lackingOnly, String afterPeer, int recipientsMax) {
        return query(rows -> new StatusReader(rows, new MessageReader(rows, runs), conversation, sequence)
                .read(null, lackingOnly, afterPeer, recipientsMax));
    }

    @Override
    public PeerPage peers(PeerFilter filter, String afterPeer, int peersMax) {
        return query(rows -> new PeerListReader(rows, filter, peersMax).read(afterPeer));
    }

    @Override
    public PendingPage pending(String peer, Optional<String> sender, int oldestMax, int entriesMax) {
        return query(rows -> new PendingReader(rows, peer).read(sender, oldestMax, entriesMax));
    }

    @Override
    public Optional<HistoryPage> history(String viewer, String conversation, long beforeSequence, int messagesMax) {
        return query(rows -> new HistoryReader(
                        rows, new MessageReader(rows, runs), conversation, TimelineView.Filter.ALL, BodyLimit.NONE)
                .read(viewer, beforeSequence, messagesMax));
    }

    @Override
    public Optional<List<Long>> sentBy(String sender, String conversation, long first, long last) {
        return query(rows -> new MessageReader(rows, runs).sentBy(sender, conversation, first, last));
    }

    @Override
    public List<String> groupsOf(String peer, String afterGroup, int groupsMax) {
        return query(rows -> Stream.concat(
                        AccessReader.memberships(rows, peer, NameKind.GROUP, afterGroup, groupsMax).stream(),
                        AccessReader.secondNames(rows, Tables.MANAGED_MEMBERSHIPS, peer, afterGroup, groupsMax)
                                .stream())
                .sorted()
                .limit(groupsMax)
                .toList());
    }

    @Override
    public List<InvitationView> invitationsOf(String peer, Set<String> isolated, String afterGroup, int groupsMax) {
        return query(
                rows -> AccessReader.invitations(rows, peer, new Isolation(rows, isolated), afterGroup, groupsMax));
    }

    @Override
    public List<String> blockedBy(String peer, String afterName, int namesMax) {
        return query(rows -> AccessReader.secondNames(rows, Tables.BLOCKS, peer, afterName, namesMax));
    }

    @Override
    public boolean isBlocked(String peer, String other) {
        return query(rows -> {
            var record = rows.get(Tables.PEERS, KeyCodec.name(peer));
            return record != null
                    && (record.getErased() || rows.get(Tables.BLOCKS, KeyCodec.names(peer, other)) != null);
        });
    }

    @Override
    public List<InviteView> invites(ByteString afterHash, int invitesMax) {
        return query(rows -> AccessReader.invites(rows, afterHash, invitesMax));
    }

    @Override
    public Optional<List<MemberView>> members(String group, String afterPeer, int membersMax) {
        return hidden.test(group)
                ? Optional.empty()
                : query(rows -> AccessReader.members(rows, group, afterPeer, membersMax));
    }

    @Override
    public boolean isMember(String group, String peer) {
        return query(rows -> rows.get(Tables.MEMBERS, KeyCodec.names(group, peer)) != null);
    }

    @Override
    public Optional<PeerKeysView> peerKeys(String peer) {
        return query(rows -> Optional.ofNullable(rows.get(Tables.PEERS, KeyCodec.name(peer)))
                .map(record -> new PeerKeysView(
                        record.getPublicKey(), record.getEncryptionKey(), record.getEncryptionKeySignature())));
    }

    @Override
    public Optional<TokenView> token(String peer, ByteString hash) {
        return query(rows -> Optional.ofNullable(Tokens.find(rows, peer, hash)));
    }

    @Override
    public Optional<JwtOwner> jwtOwner(String peer) {
        return query(rows -> Optional.ofNullable(rows.get(Tables.PEERS, KeyCodec.name(peer)))
                .map(record -> new JwtOwner(
                        Peers.activeIssuer(record), record.getSubject(), record.getIssuer(), record.getSuspended())));
    }

    @Override
    public List<TokenView> tokens(String peer) {
        return query(rows -> Tokens.all(rows, peer));
    }

    @Override
    public Optional<ByteString> runningHash(long index) {
        return hashes.at(index);
    }

    @Override
    public Backlog backlog(int peersMax) {
        return query(rows -> BacklogReader.read(rows, peersMax));
    }

    @Override
    public QueueView queues() {
        return new SnapshotQueueView(store, runs, hidden);
    }

    @Override
    public TrimView trims() {
        return new TrimPlanner(store);
    }

    @Override
    public ChatView chat() {
        return new SnapshotChatView(store, runs);
    }

    @Override
    public ContactView contacts() {
        return new SnapshotContactView(store, runs);
    }

    @Override
    public SignInView signIns() {
        return new SnapshotSignInView(store);
    }

    @Override
    public ThreadView threads() {
        return new SnapshotThreadView(store, runs);
    }

    @Override
    public TimelineView timelines() {
        return new SnapshotTimelineView(store, runs);
    }

    @Override
    public SearchView search() {
        return new SnapshotSearchView(store, runs);
    }

    @Override
    public ScheduleView schedules() {
        return new SnapshotScheduleView(store, this::clockMs);
    }

    @Override
    public ErasureView erasures() {
        return new SnapshotErasureView(store);
    }

    @Override
    public EndingView endings() {
        return new SnapshotEndingView(store);
    }

    @Override
    public GroupView groups() {
        return new SnapshotGroupView(store);
    }

    @Override
    public ChannelView channels() {
        return new SnapshotChannelView(store, runs);
    }

    @Override
    public UserView users() {
        return new SnapshotUserView(store);
    }

    @Override
    public FeedView feed() {
        return new SnapshotFeedView(store);
    }

    @Override
    public IsolationView isolation(Set<String> isolated) {
        return new SnapshotIsolationView(store, isolated);
    }

    @Override
    public WebhookView webhooks() {
        return new SnapshotWebhookView(store, runs);
    }

    @Override
    public StateDigest digest() {
        return query(DigestReader::digest);
    }

    private <T> T query(Function<ReadSnapshot, T> reader) {
        try (ReadSnapshot rows = store.snapshot()) {
            return reader.apply(rows);
        }
    }
}
