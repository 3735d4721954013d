package io.peerlink.client.outbox;

import com.google.protobuf.ByteString;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.MessageId;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.SendReceipt;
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
 * One request and the future that tells its outcome. It carries no sequence: that is its place in the outbox, and only a
 * request that was put on a stream has one.
 */
public abstract sealed class PendingRequest {
    /** Rough size of a request beside its body: names, tags, the future. Names and types have been checked to be short. */
    private static final int OVERHEAD_BYTES = 64;

    private final long deadlineNanos;
    /** Its place in the order of the calls. Guarded by the outbox. */
    private long number;

    private PendingRequest(long deadlineNanos) {
        this.deadlineNanos = deadlineNanos;
    }

    /** Puts it behind what is in the frame, of which {@code before} is the last; null if it is the first. */
    abstract void addTo(Requests.Builder frame, @Nullable PendingRequest before);

    /** When its future fails, in the session's nanoseconds. */
    public final long deadlineNanos() {
        return deadlineNanos;
    }

    final long number() {
        return number;
    }

    final void number(long inOrder) {
        number = inOrder;
    }

    /** What it counts for in the window and in a frame. */
    public int bytes() {
        return OVERHEAD_BYTES;
    }

    /** Bytes in the body of one that is ready. */
    int bodyBytes() {
        return 0;
    }

    /** Why a message cannot be sent whose body has {@code size} bytes. */
    public static PeerLinkException tooLarge(int size, int bytesMax) {
        return new PeerLinkException(
                ErrorCode.BODY_TOO_LARGE,
                "the body is too large: " + size + " bytes (limit " + bytesMax + "; limits.body-bytes)",
                "Split the message, or send a link to the data.",
                false);
    }

    /** Why nothing can be sent to, or asked about, whoever has a name that is too long. */
    public static PeerLinkException badName() {
        return new PeerLinkException(
                ErrorCode.BAD_NAME,
                "the name is too long (limit 64 characters)",
                "Use 1 to 64 characters from a-z 0-9 . _ - and start with a letter or digit.",
                false);
    }

    /** Why one was not taken. */
    static PeerLinkException full(SendWindow window) {
        return new PeerLinkException(
                ErrorCode.WINDOW_FULL,
                "not sent: the send window is full (limits: " + window.requestsMax()
                        + " requests, ClientBuilder.maxInFlight; " + window.bytesMax()
                        + " bytes, ClientBuilder.maxBufferedBytes)",
                "Wait for earlier requests to complete, or raise the limits.",
                true);
    }

    /** Why one was not taken whose caller was interrupted. */
    static PeerLinkException interrupted(InterruptedException e) {
        return new PeerLinkException(
                ErrorCode.INTERRUPTED, "interrupted while waiting for the send window; nothing was sent", "", true, e);
    }

    /** What one ends with that never went out. */
    static PeerLinkException unsent() {
        return new PeerLinkException(
                ErrorCode.UNAVAILABLE, "not sent within the request timeout", "Try again later.", true);
    }

    /** What one ends with that went out. */
    static PeerLinkException unknown(String why) {
        return new PeerLinkException(
                ErrorCode.OUTCOME_UNKNOWN, why, "Check the conversation's history before you send again.", false);
    }

    /** The routers' words do not tell which name nobody has. */
    private static PeerLinkException naming(String name, PeerLinkException error) {
        return error.code() == ErrorCode.UNKNOWN_NAME && !name.isEmpty()
                ? new PeerLinkException(error.code(), error.getMessage() + ": " + name, error.hint(), error.retryable())
                : error;
    }

    /** Whether it can go out; until then it and all behind it wait. */
    boolean isReady() {
        return true;
    }

    /** True: a thread blocks on it, so it completes on the session thread; nobody else's code hangs on its future. */
    public boolean isDirect() {
        return false;
    }

    /** Whether {@code run}, of which this is number {@code index}, is an outcome that such a request can have. */
    public abstract boolean isAnsweredBy(OutcomeRun run, int index);

    /** Completes the future from {@code run}, of which this is number {@code index}. */
    public abstract void accept(OutcomeRun run, int index);

    /** Fails the future. */
    public abstract void fail(PeerLinkException error);

    /** A message. */
    public static final class Sending extends PendingRequest {
        /** The log format that added headers, replies and sends without receipts. */
        private static final int METADATA_FORMAT = 12;

        /** The log format that added idempotency keys to sessions. */
        private static final int IDEMPOTENCY_FORMAT = 14;

        private final CompletableFuture<SendReceipt> future = new CompletableFuture<>();
        private final Send send;
        private final int size;
        private final boolean direct;
        private volatile @Nullable ByteString body;
        private volatile boolean withheld;

        /** {@code send}: without the body. {@code direct}: see {@link #isDirect}. */
        public Sending(Send send, ByteString body, long deadlineNanos, boolean direct) {
            this(send, body.size(), deadlineNanos, direct);
            this.body = body;
        }

        /** As above, but it keeps its place until {@link #provide}. {@code size}: the bytes for which it counts. */
        public Sending(Send send, int size, long deadlineNanos, boolean direct) {
            super(deadlineNanos);
            this.send = send;
            this.size = size;
            this.direct = direct;
        }

        /** Gives it its body, once and for all: a resend has the same bytes. Any thread; wake the session then. */
        public void provide(ByteString bytes) {
            body = bytes;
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
            return send.getHeadersCount() > 0 || !send.getInReplyTo().isEmpty() || send.getNoReceipts() || hasKey();
        }

        private boolean hasKey() {
            return !send.getIdempotencyKey().isEmpty();
        }

        /**
         * An old router would accept the message and drop its metadata. It gets an empty request instead, which uses up
         * the sequence and is refused. While such a router leads, no other can have accepted the message.
         */
        void routerSupports(int format) {
            withheld = hasMetadata() && format < (hasKey() ? IDEMPOTENCY_FORMAT : METADATA_FORMAT);
        }

        @Override
        void addTo(Requests.Builder frame, @Nullable PendingRequest before) {
            if (withheld) {
                frame.addRequestsBuilder();
                return;
            }
            ByteString bytes = Objects.requireNonNull(body, "not ready");
            if (before instanceof Sending alike && alike.send.equals(send) && !hasKey()) {
                frame.getRequestsBuilder(frame.getRequestsCount() - 1)
                        .getSendBuilder()
                        .addBodies(bytes);
            } else {
                frame.addRequestsBuilder().setSend(send).getSendBuilder().addBodies(bytes);
            }
        }

        @Override
        public int bytes() {
            return super.bytes() + size + (hasMetadata() ? send.getSerializedSize() : 0);
        }

        /** Tells the outcome. */
        public CompletableFuture<SendReceipt> future() {
            return future;
        }

        @Override
        public boolean isDirect() {
            return direct;
        }

        @Override
        public boolean isAnsweredBy(OutcomeRun run, int index) {
            var sent = run.getSent();
            return run.hasSent()
                    && MessageId.isLegal(sent.getConversation(), sent.getFirstMessageSequence())
                    && MessageId.isLegal(sent.getConversation(), sent.getFirstMessageSequence() + index);
        }

        @Override
        public void accept(OutcomeRun run, int index) {
            var sent = run.getSent();
            future.complete(new SendReceipt(
                    new MessageId(sent.getConversation(), sent.getFirstMessageSequence() + index),
                    Instant.ofEpochMilli(sent.getSentAtMs()),
                    sent.getRecipients()));
        }

        @Override
        public void fail(PeerLinkException error) {
            boolean tooOld =
                    withheld && (error.code() == ErrorCode.BAD_REQUEST || error.code() == ErrorCode.SEQUENCE_CONFLICT);
            future.completeExceptionally(
                    tooOld
                            ? new PeerLinkException(
                                    ErrorCode.UPGRADE_PENDING,
                                    "the leader is too old for "
                                            + (hasKey()
                                                    ? "idempotency keys"
                                                    : "headers, replies and sends without receipts"),
                                    "Retry when every router runs the new version.",
                                    true)
                            : naming(send.getTo(), error));
        }
    }

    /** What is settled by Done: a group to create, join or leave, a conversation to mark read. */
    public static final class Doing<T> extends PendingRequest {
        private final CompletableFuture<T> future = new CompletableFuture<>();
        private final Request request;
        private final BiFunction<String, Instant, T> outcome;

        /** Not yet under way. {@code outcome}: from the subject and the time in Done. */
        public Doing(Request request, long deadlineNanos, BiFunction<String, Instant, T> outcome) {
            super(deadlineNanos);
            this.request = request;
            this.outcome = outcome;
        }

        @Override
        void addTo(Requests.Builder frame, @Nullable PendingRequest before) {
            frame.addRequests(request);
        }

        @Override
        public int bytes() {
            return super.bytes() + request.getSerializedSize();
        }

        /** Tells the outcome. */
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
            future.completeExceptionally(naming(name(), error));
        }

        /** The one name that it is about; empty if it is about none or two. */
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
