package io.peerlink.client.outbox;

import com.google.protobuf.ByteString;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.MessageId;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.SendReceipt;
import io.peerlink.protocol.v1.AcceptedSchedule;
import io.peerlink.protocol.v1.OutcomeRun;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.Requests;
import io.peerlink.protocol.v1.Send;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * One request and the future for its outcome. It has no sequence field: once the request is sent, its position in the outbox determines its
 * sequence.
 */
public abstract sealed class PendingRequest {
    /** The approximate size of a request without its body: names, tags and the future. Names and content types are known to be short. */
    private static final int OVERHEAD_BYTES = 64;

    private final long deadlineNanos;
    /** The request's position in call order. Guarded by the outbox. */
    private long number;

    private PendingRequest(long deadlineNanos) {
        this.deadlineNanos = deadlineNanos;
    }

    /**
     * An old router would accept the request and drop its newer fields. It gets an empty request instead, which uses up
     * the sequence and is refused. While such a router leads, no other can have accepted the request.
     */
    abstract void routerSupports(int format);

    private static boolean refusesEmptyRequest(PeerLinkException error) {
        return error.code() == ErrorCode.BAD_REQUEST || error.code() == ErrorCode.SEQUENCE_CONFLICT;
    }

    /** Appends this request to the frame. {@code before} is the frame's last request, or null if the frame is empty. */
    abstract void addTo(Requests.Builder frame, @Nullable PendingRequest before);

    /** Returns the time on the session's request clock at which the future fails. */
    public final long deadlineNanos() {
        return deadlineNanos;
    }

    final long number() {
        return number;
    }

    final void number(long inOrder) {
        number = inOrder;
    }

    /** Returns the size that the request counts as in the send window and in a frame. */
    public int bytes() {
        return OVERHEAD_BYTES;
    }

    /** Returns the size of the body. The request must be ready. */
    int bodyBytes() {
        return 0;
    }

    /** Returns the error for a body that exceeds the size limit. */
    public static PeerLinkException tooLarge(int size, int bytesMax) {
        return new PeerLinkException(
                ErrorCode.BODY_TOO_LARGE,
                "the body is too large: " + size + " bytes (limit " + bytesMax + "; limits.body-bytes)",
                "Store the content elsewhere and send a reference. See docs/large-files.md.",
                false);
    }

    /** Returns the error for a name that is too long. */
    public static PeerLinkException badName() {
        return new PeerLinkException(
                ErrorCode.BAD_NAME,
                "the name is too long (limit 64 characters)",
                "Use 1 to 64 characters from a-z 0-9 . _ - and start with a letter or digit.",
                false);
    }

    /** Returns the error for a full send window. */
    static PeerLinkException full(SendWindow window) {
        return new PeerLinkException(
                ErrorCode.WINDOW_FULL,
                "not sent: the send window is full (limits: " + window.requestsMax()
                        + " requests, ClientBuilder.maxInFlight; " + window.bytesMax()
                        + " bytes, ClientBuilder.maxBufferedBytes)",
                "Wait for earlier requests to complete, or raise the limits.",
                true);
    }

    /** Returns the error for a caller that was interrupted while it waited for window space. */
    static PeerLinkException interrupted(InterruptedException e) {
        return new PeerLinkException(
                ErrorCode.INTERRUPTED, "interrupted while waiting for the send window; nothing was sent", "", true, e);
    }

    /** Returns the error for a request that timed out before it was sent. */
    static PeerLinkException unsent() {
        return new PeerLinkException(
                ErrorCode.UNAVAILABLE, "not sent within the request timeout", "Try again later.", true);
    }

    /** Returns the error for a request that was sent but has no outcome. */
    static PeerLinkException unknown(String why) {
        return new PeerLinkException(
                ErrorCode.OUTCOME_UNKNOWN, why, "Check the conversation's history before you send again.", false);
    }

    /** Adds the name to an UNKNOWN_NAME error, because the router's message omits it. */
    private static PeerLinkException withName(String name, PeerLinkException error) {
        return error.code() == ErrorCode.UNKNOWN_NAME && !name.isEmpty()
                ? new PeerLinkException(error.code(), error.getMessage() + ": " + name, error.hint(), error.retryable())
                : error;
    }

    /** Returns true if the request can be sent. Until then, it blocks all later requests. */
    boolean isReady() {
        return true;
    }

    /**
     * Returns true if the future completes on the session thread. This is safe when a caller blocks on it and no application callback
     * depends on it.
     */
    public boolean isDirect() {
        return false;
    }

    /** Returns true if the deadline applies only until the request is sent. */
    boolean awaitsLateOutcome() {
        return false;
    }

    /** Returns true if the outcome at {@code index} in the run is valid for this kind of request. */
    public abstract boolean isAnsweredBy(OutcomeRun run, int index);

    /** Completes the future with the outcome at {@code index} in the run. */
    public abstract void accept(OutcomeRun run, int index);

    public abstract void fail(PeerLinkException error);

    /** A request to send a message. */
    public static final class Sending extends PendingRequest {

        private final CompletableFuture<SendReceipt> future = new CompletableFuture<>();
        private final @Nullable CompletableFuture<AcceptedSchedule> scheduled;
        private volatile Send send;
        private final int bytes;
        private final boolean direct;
        private volatile @Nullable ByteString body;
        private volatile boolean withheld;
        private volatile boolean awaitsLateOutcome;

        /**
         * @param send the request without its body
         * @param direct see {@link #isDirect}
         */
        public Sending(Send send, ByteString body, long deadlineNanos, boolean direct) {
            this(send, body.size(), deadlineNanos, direct);
            this.body = body;
        }

        /** Creates a placeholder whose body is supplied later by {@link #provide}. It counts as {@code size} bytes. */
        public Sending(Send send, int size, long deadlineNanos, boolean direct) {
            super(deadlineNanos);
            this.send = send;
            this.scheduled = send.hasSchedule() ? new CompletableFuture<>() : null;
            this.bytes = OVERHEAD_BYTES + size + (hasMetadata() ? send.getSerializedSize() : 0);
            this.direct = direct;
        }

        /** Sets the body once, so that resends are identical. Thread-safe; the caller must wake the session afterwards. */
        public void provide(ByteString bytes) {
            body = bytes;
        }

        /** Sets whether the deadline applies only until the request is sent. Call it before the request enters the outbox. */
        public Sending awaitingLateOutcome(boolean awaits) {
            awaitsLateOutcome = awaits;
            return this;
        }

        @Override
        boolean awaitsLateOutcome() {
            return awaitsLateOutcome;
        }

        @Override
        boolean isReady() {
            return body != null;
        }

        @Override
        int bodyBytes() {
            return Objects.requireNonNull(body, "not ready").size();
        }

        private boolean hasMetadata() {
            return send.getHeadersCount() > 0
                    || !send.getInReplyTo().isEmpty()
                    || send.getNoReceipts()
                    || send.getMentionsCount() > 0
                    || !send.getOrderKey().isEmpty()
                    || hasKey()
                    || send.hasSchedule();
        }

        private boolean hasKey() {
            return !send.getIdempotencyKey().isEmpty();
        }

        @Override
        void routerSupports(int format) {
            withheld = RecentRequests.isTooNew(send, format);
        }

        @Override
        void addTo(Requests.Builder frame, @Nullable PendingRequest before) {
            if (withheld) {
                frame.addRequestsBuilder();
                return;
            }
            ByteString ready = Objects.requireNonNull(body, "not ready");
            if (before instanceof Sending previous && previous.send.equals(send) && !hasKey()) {
                frame.getRequestsBuilder(frame.getRequestsCount() - 1)
                        .getSendBuilder()
                        .addBodies(ready);
            } else {
                frame.addRequestsBuilder().setSend(send).getSendBuilder().addBodies(ready);
            }
        }

        @Override
        public int bytes() {
            return bytes;
        }

        public CompletableFuture<SendReceipt> future() {
            return future;
        }

        /** Returns the future that takes the place of {@link #future} if the send has a schedule. */
        public CompletableFuture<AcceptedSchedule> scheduled() {
            return Objects.requireNonNull(scheduled);
        }

        @Override
        public boolean isDirect() {
            return direct;
        }

        @Override
        public boolean isAnsweredBy(OutcomeRun run, int index) {
            if (scheduled != null) {
                return run.hasScheduled();
            }
            var sent = run.getSent();
            return run.hasSent()
                    && MessageId.isLegal(sent.getConversation(), sent.getFirstMessageSequence())
                    && MessageId.isLegal(sent.getConversation(), sent.getFirstMessageSequence() + index);
        }

        @Override
        public void accept(OutcomeRun run, int index) {
            if (scheduled != null) {
                scheduled.complete(run.getScheduled());
                return;
            }
            var sent = run.getSent();
            future.complete(new SendReceipt(
                    new MessageId(sent.getConversation(), sent.getFirstMessageSequence() + index),
                    Instant.ofEpochMilli(sent.getSentAtMs()),
                    sent.getRecipients()));
        }

        @Override
        public void fail(PeerLinkException error) {
            boolean tooOld = withheld && refusesEmptyRequest(error);
            CompletableFuture<?> awaited = scheduled != null ? scheduled : future;
            awaited.completeExceptionally(tooOld ? RecentRequests.upgradePending() : withName(send.getTo(), error));
        }
    }

    /** A request whose outcome is {@code Done}, such as a group change or a read mark. */
    public static final class Change<T> extends PendingRequest {
        private final CompletableFuture<T> future = new CompletableFuture<>();
        private final Request request;
        private final BiFunction<String, Instant, T> outcome;
        private volatile boolean withheld;

        /** @param outcome builds the result from the subject and time in {@code Done} */
        public Change(Request request, long deadlineNanos, BiFunction<String, Instant, T> outcome) {
            super(deadlineNanos);
            this.request = request;
            this.outcome = outcome;
        }

        @Override
        void addTo(Requests.Builder frame, @Nullable PendingRequest before) {
            frame.addRequests(withheld ? Request.getDefaultInstance() : request);
        }

        @Override
        void routerSupports(int format) {
            withheld = RecentRequests.isTooNew(request, format);
        }

        @Override
        public int bytes() {
            return super.bytes() + request.getSerializedSize();
        }

        public CompletableFuture<T> future() {
            return future;
        }

        @Override
        public boolean isAnsweredBy(OutcomeRun run, int index) {
            return run.hasDone();
        }

        @Override
        public void accept(OutcomeRun run, int index) {
            var done = run.getDone();
            future.complete(outcome.apply(done.getSubject(), Instant.ofEpochMilli(done.getAtMs())));
        }

        @Override
        public void fail(PeerLinkException error) {
            future.completeExceptionally(
                    withheld && refusesEmptyRequest(error) ? RecentRequests.upgradePending() : withName(name(), error));
        }

        /** Returns the name that the request refers to, or an empty string if it refers to none or two. */
        private String name() {
            return switch (request.getKindCase()) {
                case JOIN_GROUP -> request.getJoinGroup().getGroup();
                case LEAVE_GROUP -> request.getLeaveGroup().getGroup();
                case SET_BLOCKED -> request.getSetBlocked().getPeer();
                default -> "";
            };
        }
    }
}
