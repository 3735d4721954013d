package io.peerlink.statemachine;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.SignInOrigin;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Read access to the applied state. Any thread may call any method concurrently with apply, and each call reads one consistent snapshot.
 * Names and conversation ids must be canonical. Methods may read from disk, so never call them on an event loop.
 */
public interface StateView {
    /** The limit on the body bytes of a history page. Without it, 1,000 maximum-size messages would exceed the response size limit. */
    int HISTORY_BODY_BYTES_MAX = 1024 * 1024;

    /** Returns the last applied entry. */
    LogPosition applied();

    /** Returns the cluster clock: the highest batch time applied, in epoch milliseconds; 0 before the first. */
    long clockMs();

    /**
     * Returns the epoch, a timestamp that identifies the cluster's history. It changes when the cluster is re-created or restored from a
     * backup. It is 0 for a cluster created before epochs were introduced.
     */
    long epoch();

    /** Returns the active log format: the highest one applied, and at least {@link Formats#BASELINE}. */
    int clusterFormat();

    /** Returns the retention that a router's configuration has set for this key, or 0. */
    long recordedRetentionMs(String key);

    /** Returns the id of the router's last applied proposal, or 0. Does not read the database. */
    long lastProposal(String router);

    /** Returns the peer's confirmed cursor and head, or empty if there is no such peer. */
    Optional<InboxState> inboxState(String peer);

    /**
     * Returns a page of a peer's inbox in order, omitting messages that have ended (LEFT or EXPIRED).
     *
     * @param afterSequence the page starts after this inbox sequence or after the confirmed cursor, whichever is higher. Readers of
     *     receipts only have their own cursor, which can be ahead.
     * @param filter which entries to include
     * @param deliveriesMax the limit on messages plus receipts; positive
     * @param bytesMax the page ends with the message that reaches this many body bytes
     */
    InboxPage readInbox(String peer, long afterSequence, InboxFilter filter, int deliveriesMax, long bytesMax);

    /**
     * Like {@link #readInbox}, but starts right after {@code afterSequence} even if the cursor is higher. Confirmed entries that are no
     * longer stored appear as a {@link InboxEntry.GapEntry}.
     */
    InboxPage continueInbox(String peer, long afterSequence, InboxFilter filter, int deliveriesMax, long bytesMax);

    /** Like {@link #continueInbox}, but empty if the page would need the tables. It never waits for the disk. */
    Optional<InboxPage> continueInboxFromMemory(
            String peer, long afterSequence, InboxFilter filter, int deliveriesMax, long bytesMax);

    /**
     * Returns the stored messages with inbox sequences in {@code first..last} that are EXPIRED or LEFT, in ascending order. Keep the range
     * short.
     */
    List<InboxRange> endedInInbox(String peer, long first, long last);

    /**
     * Returns true if an entry that a client received must come from another cluster history, because its sequence does not exist or has a
     * different timestamp. Returns false if the entry is no longer stored.
     *
     * @param atMs the timestamp of the message or receipt; 0 if unknown
     */
    boolean contradictsInboxEntry(String peer, long inboxSequence, long atMs);

    /**
     * Returns the state of a message for each recipient, ordered by recipient name.
     *
     * @param viewer must be the sender, a recipient, or a member of the message's queue
     * @param lackingOnly include only recipients in state SENT
     * @param afterPeer include only recipients whose name is greater; empty for all
     * @return empty if there is no such message or the viewer may not see it
     */
    Optional<MessageStatus> status(
            String viewer,
            String conversation,
            long sequence,
            boolean lackingOnly,
            String afterPeer,
            int recipientsMax);

    /** Like {@link #status}, but for any stored message. Only operators may see the result. */
    Optional<MessageStatus> trace(
            String conversation, long sequence, boolean lackingOnly, String afterPeer, int recipientsMax);

    /** Returns registered peers by name, for operators. The scan is bounded, so a filtered page can be short before the end. */
    PeerPage peers(PeerFilter filter, String afterPeer, int peersMax);

    /**
     * Returns the messages that {@code peer} has not confirmed and that have not ended.
     *
     * @param sender count only this sender's messages; empty for all
     * @param oldestMax the maximum number of ids to return
     * @param entriesMax the maximum number of inbox entries to scan
     */
    PendingPage pending(String peer, Optional<String> sender, int oldestMax, int entriesMax);

    /**
     * Returns the newest messages below {@code beforeSequence} (0 for no bound) that the viewer sent, was a recipient of, or can read as shared history, in ascending order. The page omits older messages and sets {@code more} if the bodies would exceed {@link #HISTORY_BODY_BYTES_MAX}, but it always
     * includes at least one message.
     *
     * @param messagesMax the maximum number of messages; positive
     * @return empty if there is no such conversation or the viewer never took part
     */
    Optional<HistoryPage> history(String viewer, String conversation, long beforeSequence, int messagesMax);

    /**
     * Returns the sequences in {@code first..last} that the peer sent, in ascending order, or empty if one of the messages is no longer
     * stored.
     */
    Optional<List<Long>> sentBy(String sender, String conversation, long first, long last);

    /** Groups the peer is a member of, by name, without queues. */
    List<String> groupsOf(String peer, String afterGroup, int groupsMax);

    /** Groups that the peer was invited to and has not joined, by name; some may have been deleted since. Omits the invitations that cross the boundary of an isolated issuer. */
    List<InvitationView> invitationsOf(String peer, Set<String> isolated, String afterGroup, int groupsMax);

    /** Returns the names that the peer blocks, in order. */
    List<String> blockedBy(String peer, String afterName, int namesMax);

    /** Returns true if {@code peer} blocks {@code other}. An erased peer blocks everyone. */
    boolean isBlocked(String peer, String other);

    /**
     * Returns the registration invite codes in hash order, possibly including expired ones.
     *
     * @param afterHash the page starts after this hash; empty for the first page
     */
    List<InviteView> invites(ByteString afterHash, int invitesMax);

    /** Members by name, or empty if the group does not exist. */
    Optional<List<MemberView>> members(String group, String afterPeer, int membersMax);

    /** Returns true if the peer is currently a member of the group. */
    boolean isMember(String group, String peer);

    /** Returns a peer's public keys, or empty if there is no such peer. */
    Optional<PeerKeysView> peerKeys(String peer);

    /** Returns the peer's token with this SHA-256 hash, even if it has expired. Reflects every change whose outcome has been returned. */
    Optional<TokenView> token(String peer, ByteString hash);

    /**
     * Returns the issuer and subject whose JWTs can act as the peer, or empty if there is no such peer. Reflects every lock whose outcome
     * has been returned.
     */
    Optional<JwtOwner> jwtOwner(String peer);

    /**
     * @param issuer empty if the peer has none or is locked
     * @param subject the SHA-256 of the subject that the name is bound to; empty if it is not bound
     * @param registeredBy the issuer that owns the name, even if it is locked or erased
     */
    record JwtOwner(String issuer, ByteString subject, String registeredBy, boolean suspended) {}

    /** Returns the peer's tokens, including expired ones, in the order of their hashes. */
    List<TokenView> tokens(String peer);

    /** Returns the running hash after an entry, if the entry is one of the last 2,048 or was recently compared. */
    Optional<ByteString> runningHash(long index);

    /**
     * Returns the total backlog of all peers. Reads one row per peer.
     *
     * @param peersMax the maximum number of peers to scan
     */
    Backlog backlog(int peersMax);

    QueueView queues();

    /** Returns the planner of deletions. */
    TrimView trims();

    ChatView chat();

    TimelineView timelines();

    SearchView search();

    ThreadView threads();

    SignInView signIns();

    ContactView contacts();

    ScheduleView schedules();

    ErasureView erasures();

    EndingView endings();

    GroupView groups();

    ChannelView channels();

    FeedView feed();

    UserView users();

    /** @param isolated the issuers with a boundary around their users */
    IsolationView isolation(Set<String> isolated);

    /**
     * Returns a view for one query of a peer. Its {@link #inboxState}, {@link #members} and {@link QueueView#summary} find no name across
     * the boundary of an isolated issuer or of a guest.
     */
    StateView seenBy(String viewer, Set<String> isolated);

    WebhookView webhooks();

    /** Hashes the whole state, which reads every row. */
    StateDigest digest();

    enum InboxFilter {
        ALL,
        RECEIPTS
    }

    /** @param waitingBytes the body bytes of the messages between the cursor and the head */
    record InboxState(long cursor, long head, long waitingBytes) {}

    /**
     * @param entries the number of unconfirmed messages and receipts
     * @param peers the number of peers with unconfirmed entries
     * @param complete false if the scan stopped before the last peer
     */
    record Backlog(long entries, long peers, boolean complete) {}

    /**
     * @param entries in inbox order
     * @param upToSequence every entry up to this sequence is on this or an earlier page, or is confirmed, ended or filtered out; equals the
     *     head on the last page
     * @param more whether entries follow {@code upToSequence}
     */
    record InboxPage(List<InboxEntry> entries, long upToSequence, boolean more) {
        /** Returns the number of messages and receipts on the page. */
        public int deliveries() {
            int deliveries = 0;
            for (InboxEntry entry : entries) {
                deliveries += entry.length();
            }
            return deliveries;
        }

        public boolean hasMessages() {
            return entries.stream().anyMatch(InboxEntry.MessagesEntry.class::isInstance);
        }

        /** Returns the total size of the page's message bodies. */
        public long bodyBytes() {
            long bytes = 0;
            for (InboxEntry entry : entries) {
                if (entry instanceof InboxEntry.MessagesEntry run) {
                    bytes += run.messages().bodyBytes();
                }
            }
            return bytes;
        }

        public InboxPage withoutGaps() {
            return without(InboxEntry.GapEntry.class);
        }

        public InboxPage withoutNotices() {
            return without(InboxEntry.NoticeEntry.class);
        }

        private InboxPage without(Class<? extends InboxEntry> kind) {
            return new InboxPage(
                    entries.stream().filter(entry -> !kind.isInstance(entry)).toList(), upToSequence, more);
        }
    }

    /** Consecutive inbox sequences, both ends included. */
    record InboxRange(long first, long last) {}

    /** A message run, a receipt, a notice or a gap in an inbox. */
    sealed interface InboxEntry {
        /** Returns the first inbox sequence that this entry covers. */
        long inboxSequence();

        /** Returns the number of deliveries that this entry counts as. */
        int length();

        record MessagesEntry(long inboxSequence, MessagesView messages) implements InboxEntry {
            @Override
            public int length() {
                return messages.bodies().size();
            }
        }

        /** Confirmed entries that are no longer stored. */
        record GapEntry(long inboxSequence, long lastSequence) implements InboxEntry {
            @Override
            public int length() {
                return 1;
            }
        }

        record NoticeEntry(long inboxSequence, String conversation, long atMs, Notice notice) implements InboxEntry {
            @Override
            public int length() {
                return 1;
            }
        }

        record ReceiptEntry(long inboxSequence, ReceiptView receipt) implements InboxEntry {
            @Override
            public int length() {
                return 1;
            }
        }
    }

    /**
     * Consecutive messages of a conversation that differ only in their bodies.
     *
     * @param conversation conversation id
     * @param firstSequence the conversation sequence of the first message, from 1
     * @param bodies one per message; never empty
     * @param metadata a serialized {@code MessageMetadata} that the messages share; empty if they have none
     * @param withheld the bodies and the content type are empty, because the messages were edited after the viewer left the group
     * @param imported the time is then the original one
     * @param version the highest version that an edit has named
     */
    record MessagesView(
            String conversation,
            long firstSequence,
            String sender,
            long sentAtMs,
            long expiresAtMs,
            String contentType,
            List<ByteString> bodies,
            ByteString metadata,
            boolean retracted,
            long editedAtMs,
            boolean withheld,
            boolean imported,
            long version,
            Labels labels,
            int omittedBytes) {

        /** Messages with their bodies. */
        public MessagesView(
                String conversation,
                long firstSequence,
                String sender,
                long sentAtMs,
                long expiresAtMs,
                String contentType,
                List<ByteString> bodies,
                ByteString metadata,
                boolean retracted,
                long editedAtMs,
                boolean withheld,
                boolean imported,
                long version,
                Labels labels) {
            this(
                    conversation,
                    firstSequence,
                    sender,
                    sentAtMs,
                    expiresAtMs,
                    contentType,
                    bodies,
                    metadata,
                    retracted,
                    editedAtMs,
                    withheld,
                    imported,
                    version,
                    labels,
                    0);
        }

        /** Messages that are neither retracted nor edited. */
        public MessagesView(
                String conversation,
                long firstSequence,
                String sender,
                long sentAtMs,
                long expiresAtMs,
                String contentType,
                List<ByteString> bodies,
                ByteString metadata) {
            this(
                    conversation,
                    firstSequence,
                    sender,
                    sentAtMs,
                    expiresAtMs,
                    contentType,
                    bodies,
                    metadata,
                    false,
                    0,
                    false,
                    false,
                    0,
                    Labels.NONE);
        }

        /** Messages without metadata. */
        public MessagesView(
                String conversation,
                long firstSequence,
                String sender,
                long sentAtMs,
                long expiresAtMs,
                String contentType,
                List<ByteString> bodies) {
            this(conversation, firstSequence, sender, sentAtMs, expiresAtMs, contentType, bodies, ByteString.EMPTY);
        }

        /** Returns the messages without the fields that an edit replaces. */
        public MessagesView withoutBodies() {
            return new MessagesView(
                    conversation,
                    firstSequence,
                    sender,
                    sentAtMs,
                    expiresAtMs,
                    "",
                    Collections.nCopies(bodies.size(), ByteString.EMPTY),
                    metadata,
                    retracted,
                    editedAtMs,
                    true,
                    imported,
                    0,
                    labels);
        }

        public MessagesView withLabels(Labels other) {
            return new MessagesView(
                    conversation,
                    firstSequence,
                    sender,
                    sentAtMs,
                    expiresAtMs,
                    contentType,
                    bodies,
                    metadata,
                    retracted,
                    editedAtMs,
                    withheld,
                    imported,
                    version,
                    other,
                    omittedBytes);
        }

        /** Returns a single message with the size of its body in place of the body. */
        MessagesView withOmittedBody() {
            return new MessagesView(
                    conversation,
                    firstSequence,
                    sender,
                    sentAtMs,
                    expiresAtMs,
                    contentType,
                    List.of(ByteString.EMPTY),
                    metadata,
                    retracted,
                    editedAtMs,
                    withheld,
                    imported,
                    version,
                    labels,
                    bodies.get(0).size());
        }

        /** Returns the messages with the mentions that this peer sees. */
        public MessagesView withMentionsFor(String viewer) {
            return !labels.dropped().isEmpty() && viewer.equals(sender) ? withLabels(labels.forSender()) : this;
        }

        /** Returns the total size of the bodies. */
        public long bodyBytes() {
            long bytes = 0;
            for (ByteString body : bodies) {
                bytes += body.size();
            }
            return bytes;
        }
    }

    record ReceiptView(
            RecipientState state,
            String peer,
            String conversation,
            long fromSequence,
            long upToSequence,
            long atMs,
            Optional<FailureView> failure,
            boolean job) {
        /** A receipt for a message that is not a job and did not fail. */
        public ReceiptView(
                RecipientState state,
                String peer,
                String conversation,
                long fromSequence,
                long upToSequence,
                long atMs) {
            this(state, peer, conversation, fromSequence, upToSequence, atMs, Optional.empty(), false);
        }
    }

    /** An event other than a change of a recipient's state. */
    sealed interface Notice {
        /** All messages of the sender in the range were retracted. */
        record Retracted(String sender, long fromSequence, long upToSequence) implements Notice {}

        /** A schedule fell due, and either became the message with this sequence or failed. */
        record Released(long schedule, long sequence, Optional<Rejection> failure) implements Notice {}
    }

    /** Why a message is FAILED. */
    record FailureView(String reason, int attempts) {}

    /** State of one message for one recipient. A receipt never has SENT. */
    enum RecipientState {
        SENT,
        DELIVERED,
        READ,
        LEFT,
        EXPIRED,
        FAILED,
        CANCELLED
    }

    /**
     * @param atMs when the state was reached
     * @param deliveredAtMs when the peer confirmed the message; 0 if it has not
     */
    record RecipientView(
            String peer, RecipientState state, long atMs, long deliveredAtMs, Optional<FailureView> failure) {
        /** A state other than FAILED. */
        public RecipientView(String peer, RecipientState state, long atMs, long deliveredAtMs) {
            this(peer, state, atMs, deliveredAtMs, Optional.empty());
        }
    }

    /** @param position the log entry that contained the message; {@code NONE} if it was not recorded */
    record MessageStatus(
            String sender,
            LogPosition position,
            long sentAtMs,
            long expiresAtMs,
            List<RecipientView> recipients,
            boolean more,
            Optional<QueueView.Job> job,
            boolean retracted) {
        /** Selects from a complete list of recipients. The parameters are as in {@link StateView#status}. */
        public MessageStatus page(boolean lackingOnly, String afterPeer, int recipientsMax) {
            List<RecipientView> selected = recipients.stream()
                    .filter(recipient -> !lackingOnly || recipient.state() == RecipientState.SENT)
                    .filter(recipient -> recipient.peer().compareTo(afterPeer) > 0)
                    .toList();
            return new MessageStatus(
                    sender,
                    position,
                    sentAtMs,
                    expiresAtMs,
                    selected.stream().limit(recipientsMax).toList(),
                    selected.size() > recipientsMax,
                    job,
                    retracted);
        }
    }

    record PendingPage(long count, boolean more, List<PendingView> oldest) {}

    record PendingView(String conversation, long sequence, String sender) {}

    /**
     * @param name tests each name that starts with the prefix
     * @param backlogOnly only peers whose backlog is above 0 or capped
     */
    record PeerFilter(String prefix, Predicate<String> name, boolean backlogOnly) {}

    /** @param nextAfter the name after which the next page starts; empty on the last page */
    record PeerPage(List<PeerView> peers, String nextAfter) {}

    /**
     * @param issuer the JWT issuer that owns the name; empty for another credential
     * @param backlog unconfirmed messages among the oldest entries of the inbox
     * @param backlogCapped whether the inbox has more entries than were examined
     */
    record PeerView(
            String name,
            long registeredAtMs,
            Credential credential,
            String issuer,
            boolean locked,
            boolean suspended,
            long backlog,
            boolean backlogCapped) {}

    /** The kind of credential that owns a peer's name. */
    enum Credential {
        KEY,
        TOKEN,
        ISSUER
    }

    /**
     * @param messages ascending
     * @param more whether there are older ones
     */
    record HistoryPage(List<MessagesView> messages, boolean more) {}

    /** A member's role, in ascending order of privilege. */
    enum GroupRole {
        /** Can only receive. */
        READER,
        /** Can send and receive. */
        MEMBER,
        /** Can also invite, remove and ban peers, and switch members between READER and MEMBER. */
        ADMIN,
        /** Has all permissions. */
        OWNER
    }

    /**
     * An API token.
     *
     * @param expiresAtMs 0 if it never expires
     * @param issuer that of the sign-in which the token is, or descends from; empty for any other token
     */
    record TokenView(
            ByteString hash,
            int scopes,
            String label,
            long createdAtMs,
            long expiresAtMs,
            String issuer,
            SignInOrigin origin) {
        public boolean isSignIn() {
            return origin != SignInOrigin.ORIGIN_NONE;
        }

        /** Returns true if a link, and no provider, is known to have started this sign-in or the chain of its devices. */
        public boolean followsLink() {
            return origin == SignInOrigin.ORIGIN_LINK || origin == SignInOrigin.ORIGIN_DEVICE_AFTER_LINK;
        }

        public boolean hasExpired(long nowMs) {
            return expiresAtMs != 0 && expiresAtMs <= nowMs;
        }
    }

    record MemberView(String peer, long sinceMs, GroupRole role) {}

    record InvitationView(String group, String title, String by, long atMs) {}

    /**
     * @param hash the SHA-256 of the code
     * @param name the only name that the code can register; empty for any unused name
     * @param unlocks whether the code recovers a locked name
     */
    record InviteView(
            ByteString hash, String name, long createdAtMs, long expiresAtMs, String operator, boolean unlocks) {}

    /**
     * @param identityKey empty while the name is locked
     * @param encryptionKey empty if none was published
     */
    record PeerKeysView(ByteString identityKey, ByteString encryptionKey, ByteString signature) {}
}
