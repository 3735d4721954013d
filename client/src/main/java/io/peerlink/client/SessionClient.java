package io.peerlink.client;

import com.google.protobuf.UnsafeByteOperations;
import io.peerlink.client.encryption.Opener;
import io.peerlink.client.identity.Identity;
import io.peerlink.client.inbox.Inbox;
import io.peerlink.client.inbox.ReceiptBook;
import io.peerlink.client.inbox.Replies;
import io.peerlink.client.inbox.TrackerPoller;
import io.peerlink.client.outbox.Outbox;
import io.peerlink.client.outbox.PendingRequest;
import io.peerlink.client.queue.QueueWorker;
import io.peerlink.client.session.Rpc;
import io.peerlink.client.session.Session;
import io.peerlink.client.session.SessionSettings;
import io.peerlink.client.session.ViewMapper;
import io.peerlink.protocol.v1.CreateGroup;
import io.peerlink.protocol.v1.JoinGroup;
import io.peerlink.protocol.v1.LeaveGroup;
import io.peerlink.protocol.v1.MarkRead;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.Send;
import io.peerlink.protocol.v1.SetBlocked;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Implements {@link PeerLinkClient} as a facade: it builds requests, adds them to the outbox and wakes the session. */
final class SessionClient implements PeerLinkClient {
    /** A request with two 64-character names is smaller than this. The routers validate the names of smaller requests. */
    private static final int CHANGE_BYTES_MAX = 256;

    private static final int CONVERSATION_LENGTH_MAX = 129;
    static final int NAME_LENGTH_MAX = 64;

    private final SessionSettings settings;
    private final Parts parts;
    private final Reads reads;
    private final ConversationNames names;
    private final RequestReply requests;
    private final Chat chat;
    private final SendEnvelopes envelopes = new SendEnvelopes();

    /**
     * The components of a client.
     *
     * @param session the connection to the cluster
     * @param outbox the send path
     * @param inbox the receive path
     * @param receipts the delivery state of sent messages
     * @param callbacks the executors for application code
     * @param sealed end-to-end encryption, if enabled
     */
    record Parts(
            Session session,
            Outbox outbox,
            Inbox inbox,
            ReceiptBook receipts,
            Callbacks callbacks,
            Optional<SealedSends> sealed) {}

    SessionClient(SessionSettings settings, Parts parts) {
        this.settings = settings;
        this.parts = parts;
        this.names = new ConversationNames(settings.credential().name());
        Session session = parts.session();
        Callbacks callbacks = parts.callbacks();
        Opener opener = parts.sealed().map(SealedSends::opener).orElseGet(Opener::none);
        this.reads = new Reads(session.queries(), opener);
        this.requests = new RequestReply(this, session, opener, callbacks);
        this.chat = new Chat(
                this,
                session.queries(),
                opener,
                new ChatSignals(session, callbacks.newLane(), opener, callbacks::onError),
                new ChannelSelection(session, new Groups(this, session.queries()), callbacks));
        parts.inbox().replyWith(requests);
        parts.receipts()
                .pollWith(new TrackerPoller(
                        parts.inbox(),
                        parts.session(),
                        id -> reads.status(id, false),
                        parts.callbacks().answers()));
    }

    @Override
    public String name() {
        return settings.credential().name();
    }

    @Override
    public PeerLinkClient connect() {
        try {
            awaitAttached(settings.connectTimeout());
            return this;
        } catch (PeerLinkException e) {
            if (state() != ConnectionState.REFUSED) {
                // After build().connect() fails, the caller has no reference to close. The client would otherwise
                // attach later and leak.
                close();
            }
            throw e;
        }
    }

    @Override
    public Attachment awaitAttached(Duration limit) {
        try {
            return parts.session().attached().get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            Optional<PeerLinkException> rejection = parts.session().jwtRejection();
            if (rejection.isPresent()) {
                throw rethrown(new ExecutionException(rejection.get()));
            }
            Optional<PeerLinkException> refusal = parts.session().limitRefusal();
            throw new PeerLinkException(
                    ErrorCode.UNAVAILABLE,
                    (refusal.isPresent() ? "no router accepted the session" : "no leader among " + settings.servers())
                            + " within " + limit.toMillis() + " ms ("
                            + parts.session().endpointErrors() + ")",
                    refusal.map(PeerLinkException::hint)
                            .orElse("Check that a majority of the routers is running and reachable."),
                    true,
                    e);
        } catch (ExecutionException e) {
            throw rethrown(e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    @Override
    public ConnectionState state() {
        return parts.session().state();
    }

    @Override
    public Optional<Attachment> attachment() {
        return parts.session().attachment();
    }

    @Override
    public CompletableFuture<SendReceipt> sendAsync(OutgoingMessage message) {
        return submit(message, false, parts.session().requestDeadline(), false);
    }

    @Override
    public SendReceipt send(OutgoingMessage message) {
        return await(submit(message, true, parts.session().requestDeadline(), false));
    }

    @Override
    public CompletableFuture<HistoryMessage> requestAsync(OutgoingMessage message, Duration timeout) {
        return requests.requestAsync(message, timeout);
    }

    @Override
    public HistoryMessage request(OutgoingMessage message, Duration timeout) {
        return requests.request(message, timeout);
    }

    @Override
    public WorkQueue queue(String name) {
        Callbacks callbacks = parts.callbacks();
        return new WorkQueue(
                fold(name),
                this,
                new QueueWorker.Context(
                        parts.session(), callbacks.answers(), callbacks.errors(), callbacks::onError, requests));
    }

    @Override
    public CompletableFuture<List<QueueInfo>> queues() {
        return reads.queues();
    }

    @Override
    public Schedules schedules() {
        return new Schedules(this, parts.session().queries());
    }

    @Override
    public OwnData ownData() {
        return new OwnData(parts.session().queries());
    }

    @Override
    public Groups groupSettings() {
        return new Groups(this, parts.session().queries());
    }

    @Override
    public Webhook webhook() {
        return new Webhook("", parts.session().queries());
    }

    @Override
    public BackEnd backEnd(String issuer) {
        return new BackEnd(issuer, parts.session().queries());
    }

    @Override
    public CompletableFuture<MessageStatus> cancel(MessageId id) {
        return reads.withdraw(Rpc.CANCEL_MESSAGE, id);
    }

    @Override
    public CompletableFuture<MessageStatus> retract(MessageId id) {
        return reads.withdraw(Rpc.RETRACT_MESSAGE, id);
    }

    @Override
    public void onNotice(Consumer<Notice> listener) {
        parts.receipts().addNoticeListener(Objects.requireNonNull(listener));
    }

    @Override
    public CompletableFuture<Void> erase(String confirmName) {
        return parts.session().queries().eraseSelf(confirmName);
    }

    ReceiptBook receipts() {
        return parts.receipts();
    }

    @Override
    public MessageStream openStream(OutgoingMessage first, StreamOptions options) {
        return MessageStream.open(this, parts.session().queries(), first, options);
    }

    @Override
    public Chat chat() {
        return chat;
    }

    CompletableFuture<Void> submit(Request request) {
        return parts.session().submit(request).thenApply(_ -> null);
    }

    /** Blocks on a future that completes without a callback thread. */
    static <T> T await(CompletableFuture<T> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw rethrown(e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /**
     * Puts a message into the outbox.
     *
     * @param direct true to complete the future on the session thread
     * @param reply true for {@link Replies#send}. Routers can then read which message a sealed one answers, and the deadline applies only
     *     until the message is sent
     */
    CompletableFuture<SendReceipt> submit(OutgoingMessage message, boolean direct, long deadlineNanos, boolean reply) {
        return validate(message)
                .map(CompletableFuture::<SendReceipt>failedFuture)
                .orElseGet(() ->
                        enqueue(message, null, direct, deadlineNanos, reply).future());
    }

    CompletableFuture<Schedule> schedule(OutgoingMessage message, io.peerlink.protocol.v1.Schedule due) {
        return validate(message)
                .map(CompletableFuture::<Schedule>failedFuture)
                .orElseGet(() -> enqueue(message, due, false, parts.session().requestDeadline(), false)
                        .scheduled()
                        .thenApply(ViewMapper::schedule));
    }

    boolean canSeal() {
        return parts.sealed().isPresent();
    }

    Optional<PeerLinkException> validate(OutgoingMessage message) {
        int bodyBytesMax = attachment()
                .map(known -> known.limits().bodyBytesMax())
                .filter(limit -> limit > 0)
                .orElse(Integer.MAX_VALUE);
        return message.validate(bodyBytesMax);
    }

    private PendingRequest.Sending enqueue(
            OutgoingMessage message,
            io.peerlink.protocol.v1.@Nullable Schedule due,
            boolean direct,
            long deadlineNanos,
            boolean reply) {
        if (message.isSealed()) {
            Send.Builder send = SendEnvelopes.withoutMetadata(message);
            if (due != null) {
                send.setSchedule(due);
            }
            if (reply) {
                send.setInReplyTo(message.metadata().inReplyTo());
            }
            PendingRequest.Sending sealed = sealed().sending(message, send, deadlineNanos, direct);
            submit(sealed.awaitingLateOutcome(reply));
            sealed().seal(message, sealed);
            return sealed;
        }
        Send send = envelopes.of(message);
        PendingRequest.Sending sending = new PendingRequest.Sending(
                due == null ? send : send.toBuilder().setSchedule(due).build(),
                UnsafeByteOperations.unsafeWrap(message.sharedBody()),
                deadlineNanos,
                direct);
        submit(sending.awaitingLateOutcome(reply));
        return sending;
    }

    private SealedSends sealed() {
        return parts.sealed()
                .orElseThrow(() -> new IllegalStateException(
                        "end-to-end encryption is off: build the client with endToEnd(directory)"));
    }

    @Override
    public CompletableFuture<Void> keyPublished() {
        return sealed().published();
    }

    @Override
    public CompletableFuture<PeerKeys> keys(String peer) {
        return sealed().keys(fold(peer));
    }

    @Override
    public CompletableFuture<PeerKeys> acceptKeys(String peer, String fingerprint) {
        return sealed().accept(fold(peer), fingerprint);
    }

    private void submit(PendingRequest request) {
        if (parts.outbox().add(request)) {
            parts.session().wake();
        }
    }

    @Override
    public CompletableFuture<GroupChange> createGroup(String group) {
        return change(
                Request.newBuilder().setCreateGroup(CreateGroup.newBuilder().setGroup(fold(group))));
    }

    @Override
    public CompletableFuture<GroupChange> createPrivateGroup(String group) {
        return change(Request.newBuilder()
                .setCreateGroup(CreateGroup.newBuilder().setGroup(fold(group)).setPrivate(true)));
    }

    @Override
    public ManagedGroup manage(String group) {
        return new ManagedGroup(
                fold(group), change -> change(Request.newBuilder().setChangeGroup(change)));
    }

    @Override
    public CompletableFuture<Void> block(String peer) {
        return setBlocked(peer, true);
    }

    @Override
    public CompletableFuture<Void> unblock(String peer) {
        return setBlocked(peer, false);
    }

    private CompletableFuture<Void> setBlocked(String peer, boolean blocked) {
        Request.Builder request = Request.newBuilder()
                .setSetBlocked(SetBlocked.newBuilder().setPeer(fold(peer)).setBlocked(blocked));
        return change(request).thenApply(done -> null);
    }

    @Override
    public Tokens tokens() {
        return new SessionTokens(parts.session().queries());
    }

    @Override
    public CompletableFuture<Void> rotateKey(Identity next) {
        return parts.session().queries().rotateKey(next);
    }

    @Override
    public CompletableFuture<GroupChange> joinGroup(String group) {
        return change(Request.newBuilder().setJoinGroup(JoinGroup.newBuilder().setGroup(fold(group))));
    }

    @Override
    public CompletableFuture<GroupChange> leaveGroup(String group) {
        return change(Request.newBuilder().setLeaveGroup(LeaveGroup.newBuilder().setGroup(fold(group))));
    }

    private CompletableFuture<GroupChange> change(Request.Builder request) {
        PendingRequest.Change<GroupChange> changing =
                new PendingRequest.Change<>(request.build(), parts.session().requestDeadline(), GroupChange::new);
        if (changing.bytes() > CHANGE_BYTES_MAX) {
            return CompletableFuture.failedFuture(PendingRequest.badName());
        }
        submit(changing);
        return changing.future();
    }

    @Override
    public CompletableFuture<ReadMark> markRead(MessageId upTo) {
        return markRead(
                upTo.conversation(),
                MarkRead.newBuilder().setUpToSequence(upTo.sequence()).build());
    }

    @Override
    public CompletableFuture<ReadMark> markRead(String conversation) {
        return markRead(fold(conversation), MarkRead.getDefaultInstance());
    }

    CompletableFuture<ReadMark> markRead(String name, MarkRead mark) {
        return names.request(name, id -> submitMark(id, mark));
    }

    private CompletableFuture<ReadMark> submitMark(String conversation, MarkRead mark) {
        if (conversation.length() > CONVERSATION_LENGTH_MAX) {
            return CompletableFuture.failedFuture(new PeerLinkException(
                    ErrorCode.UNKNOWN_CONVERSATION,
                    "no such conversation, or you are not a participant",
                    "List your conversations with chat().conversations.",
                    false));
        }
        long acknowledged = mark.getThread() == 0 ? parts.inbox().neededFor(conversation, mark.getUpToSequence()) : 0;
        return parts.session()
                .markRead(mark.toBuilder().setConversation(conversation).build(), acknowledged);
    }

    @Override
    public void onReceipt(ReceiptListener listener) {
        parts.receipts().addListener(listener);
    }

    @Override
    public DeliveryTracker track(MessageId id) {
        return parts.receipts().track(id);
    }

    @Override
    public Subscription subscribe(SubscribeOptions options, MessageHandler handler) {
        parts.inbox().subscribe(options, handler);
        parts.session().wake();
        return new Subscription() {
            @Override
            public long confirmed() {
                return parts.inbox().confirmed();
            }

            @Override
            public int waiting() {
                return parts.inbox().waiting();
            }

            @Override
            public void close() {
                parts.inbox().stop();
                parts.session().wake();
            }
        };
    }

    @Override
    public CompletableFuture<MessageStatus> status(MessageId id) {
        return status(id, false);
    }

    @Override
    public CompletableFuture<MessageStatus> whoLacks(MessageId id) {
        return status(id, true);
    }

    private CompletableFuture<MessageStatus> status(MessageId id, boolean lackingOnly) {
        return names.query(
                id.conversation(),
                conversation -> reads.status(new MessageId(conversation, id.sequence()), lackingOnly));
    }

    @Override
    public CompletableFuture<PendingMessages> pending(Optional<String> peer) {
        return reads.pending(peer.map(SessionClient::fold).orElse(""));
    }

    @Override
    public CompletableFuture<HistoryPage> history(String conversation, long before, int limit) {
        return names.query(fold(conversation), id -> reads.history(id, before, limit));
    }

    @Override
    public CompletableFuture<String> conversation(String with) {
        return reads.conversation(name(), fold(with));
    }

    @Override
    public CompletableFuture<List<String>> groups() {
        return reads.groups();
    }

    @Override
    public CompletableFuture<List<GroupInvitation>> invitations() {
        return reads.invitations();
    }

    @Override
    public CompletableFuture<List<String>> blocked() {
        return reads.blocked();
    }

    @Override
    public CompletableFuture<List<GroupMember>> members(String group) {
        return reads.members(fold(group));
    }

    @Override
    public int unsettled() {
        return parts.outbox().unsettled();
    }

    @Override
    public boolean drain(Duration limit) {
        if (state() == ConnectionState.CLOSED || state() == ConnectionState.REFUSED) {
            return unsettled() == 0;
        }
        try {
            parts.inbox()
                    .idle()
                    .thenCompose(idle -> parts.session().drained())
                    .get(limit.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException | ExecutionException e) {
            return false;
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    @Override
    public Optional<Instant> lastHeard() {
        return parts.session().lastHeard();
    }

    @Override
    public Duration slowLinkTime() {
        return parts.session().slowLinkTime();
    }

    @Override
    public void close() {
        parts.inbox().stop();
        parts.session().closeAsync().join();
        end();
    }

    @Override
    public CompletableFuture<Void> closeAsync() {
        parts.inbox().stop();
        return parts.session()
                .closeAsync()
                .thenRunAsync(this::end, parts.callbacks().notices());
    }

    private void end() {
        parts.receipts()
                .close(new PeerLinkException(
                        ErrorCode.CLIENT_CLOSED, "this client was closed", "Build a new client.", false));
    }

    static String fold(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** Converts an asynchronous failure to an exception with the caller's stack trace. */
    static PeerLinkException rethrown(ExecutionException e) {
        if (e.getCause() instanceof NoReplyException noReply) {
            noReply.fillInStackTrace();
            return noReply;
        }
        if (e.getCause() instanceof PeerLinkException cause) {
            String message = cause.getMessage() == null ? "" : cause.getMessage();
            return new PeerLinkException(cause.code(), message, cause.hint(), cause.retryable(), cause);
        }
        return new PeerLinkException(ErrorCode.INTERNAL, String.valueOf(e.getMessage()), "", false, e);
    }

    static PeerLinkException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new PeerLinkException(ErrorCode.INTERRUPTED, "interrupted while waiting", "", true, e);
    }
}
