package io.peerlink.client;

import com.google.protobuf.ByteString;
import io.peerlink.client.outbox.PendingRequest;
import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.concurrent.Background;
import io.peerlink.protocol.v1.EditMessageRequest;
import io.peerlink.protocol.v1.EditMessageResponse;
import io.peerlink.text.BodyCharset;
import io.peerlink.text.StreamParameter;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A message whose text grows while it is written, such as an AI agent's answer. Obtain an instance from {@link PeerLinkClient#openStream}.
 * Thread-safe, and no method blocks.
 *
 * <p>The stream sends its first chunk, and then edits the message: at most every 250 ms, and with at most 64 KiB per second. The content type has
 * the parameter {@code stream=open}, and finally {@code done} or {@code aborted}. The stream waits out rate limits and outages. While no
 * chunk arrives, it repeats its text every 10 seconds, so that readers do not take it for interrupted.
 */
public final class MessageStream implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(MessageStream.class);
    private static final long INTERVAL_MS = 250;
    /** A third of the silence after which a timeline shows a stream as interrupted. */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);

    private static final long VERSIONS_PER_MS = 1_000;
    private static final long BYTES_PER_SECOND = 64 * 1_024;
    private static final long BACKOFF_MS_MAX = 5_000;
    /** How long an aborted stream waits out an outage to record its end. */
    private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(60);
    /** No router accepts a larger body. */
    private static final int BODY_BYTES_MAX = 1 << 20;

    private enum State {
        OPEN,
        DONE,
        ABORTED
    }

    /** What a stream needs from its client. */
    record Host(
            Function<OutgoingMessage, CompletableFuture<SendReceipt>> send,
            Function<EditMessageRequest, CompletableFuture<EditMessageResponse>> edit,
            IntSupplier bodyBytesMax,
            Duration keepAlive) {}

    private final Host host;
    private final Optional<Duration> timeout;
    private final OutgoingMessage first;
    private final String type;
    private final CompletableFuture<SendReceipt> sent = new CompletableFuture<>();
    private final CompletableFuture<SendReceipt> ended = new CompletableFuture<>();

    /** The text so far. Guarded by this object's lock, as are the fields up to {@code changed}. */
    private final ByteArrayOutputStream text = new ByteArrayOutputStream();
    /** The first half of a surrogate pair whose second half is in the next chunk. */
    private String heldBack = "";

    private State state = State.OPEN;
    private long abortedNanos;
    private @Nullable PeerLinkException failure;
    private CompletableFuture<Void> changed = new CompletableFuture<>();

    /** The size of the text that the routers have. This field and the following ones belong to the one write in progress. */
    private int writtenBytes;
    /** The start of this attempt, plus the number of its edits. Every edit of a later attempt therefore has a higher version. */
    private long version;

    private boolean hasEdited;
    /** An edit was refused, so the only write left ends the stream with the text that the routers have. */
    private boolean abortsStored;

    /** The failure of a send that may have been stored. */
    private @Nullable PeerLinkException unknownSend;
    /** When the wait began that the timeout limits. */
    private long waitNanos = System.nanoTime();

    private MessageStream(Host host, OutgoingMessage message, StreamOptions options) {
        this.host = host;
        this.timeout = options.timeout();
        this.version = options.startedAt().orElseGet(Instant::now).toEpochMilli() * VERSIONS_PER_MS;
        this.type = StreamParameter.removedFrom(BodyCharset.labelledUtf8(message.contentType()));
        if (message.isSealed()
                || message.withContentType(typeIn(State.ABORTED))
                        .validate(Integer.MAX_VALUE)
                        .filter(fault -> fault.code() == ErrorCode.BAD_CONTENT_TYPE)
                        .isPresent()) {
            throw new IllegalArgumentException(
                    "a stream cannot be sealed, and its content type can have at most 111 characters");
        }
        this.first = message.withContentType(typeIn(State.OPEN))
                .withIdempotencyKey(message.idempotencyKey()
                        .orElseGet(() -> UUID.randomUUID().toString()));
        this.text.writeBytes(message.sharedBody());
        this.writtenBytes = message.size();
    }

    static MessageStream open(PeerLinkClient client, Queries queries, OutgoingMessage message, StreamOptions options) {
        IntSupplier bodyBytesMax = () -> client.attachment()
                .map(known -> known.limits().bodyBytesMax())
                .filter(limit -> limit > 0)
                .orElse(BODY_BYTES_MAX);
        return open(
                new Host(
                        client::sendAsync,
                        request -> queries.call(Rpc.EDIT_MESSAGE, request),
                        bodyBytesMax,
                        KEEP_ALIVE),
                message,
                options);
    }

    static MessageStream open(Host host, OutgoingMessage message, StreamOptions options) {
        MessageStream stream = new MessageStream(host, message, options);
        stream.send(0);
        return stream;
    }

    /** See {@link PeerLinkClient#stream}. */
    static SendReceipt drain(PeerLinkClient client, String to, Iterator<String> chunks) {
        String start = "";
        do {
            start += chunks.hasNext() ? chunks.next() : "";
        } while (endsInsidePair(start) && chunks.hasNext());
        MessageStream stream = client.openStream(OutgoingMessage.text(to, start));
        try {
            try {
                while (!Thread.currentThread().isInterrupted() && chunks.hasNext()) {
                    stream.append(chunks.next());
                }
                if (!Thread.currentThread().isInterrupted()) {
                    stream.finish();
                }
            } finally {
                // The caller may close the client next, so the last edit must be stored first.
                stream.abort().exceptionally(cause -> null).get();
            }
            return stream.ended.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new PeerLinkException(
                    ErrorCode.INTERRUPTED, "the stream was interrupted", "The message ends as aborted.", false, e);
        } catch (CompletionException | ExecutionException e) {
            throw refusal(e);
        }
    }

    /** Returns a future that completes once the first chunk is stored. */
    public CompletableFuture<SendReceipt> sent() {
        return sent.copy();
    }

    /** Returns a future that completes once the last edit is stored, or fails with the cause that ended the stream. */
    public CompletableFuture<SendReceipt> ended() {
        return ended.copy();
    }

    /**
     * Adds a chunk to the text.
     *
     * @throws PeerLinkException the cause that has aborted the stream, such as BODY_TOO_LARGE if the text outgrows the routers' limit
     * @throws IllegalStateException if the stream was finished or aborted
     */
    public void append(String chunk) {
        try {
            add(chunk, host.bodyBytesMax().getAsInt());
        } finally {
            wake();
        }
    }

    private synchronized void add(String chunk, int bytesMax) {
        if (state != State.OPEN) {
            throw failure != null ? failure : new IllegalStateException("the stream has ended");
        }
        String joined = heldBack + chunk;
        int end = joined.length() - (endsInsidePair(joined) ? 1 : 0);
        byte[] bytes = joined.substring(0, end).getBytes(StandardCharsets.UTF_8);
        if (bytes.length > bytesMax - text.size()) {
            throw fail(PendingRequest.tooLarge(text.size() + bytes.length, bytesMax));
        }
        heldBack = joined.substring(end);
        text.writeBytes(bytes);
    }

    private static boolean endsInsidePair(String chunk) {
        return !chunk.isEmpty() && Character.isHighSurrogate(chunk.charAt(chunk.length() - 1));
    }

    /** Ends the stream as {@code done}, unless it has ended. Returns {@link #ended}. */
    public CompletableFuture<SendReceipt> finish() {
        return end(State.DONE);
    }

    /** Ends the stream as {@code aborted}, with its text so far, unless it has ended. Returns {@link #ended}. */
    public CompletableFuture<SendReceipt> abort() {
        return end(State.ABORTED);
    }

    /** Aborts the stream unless it has ended. It does not wait for the last edit. */
    @Override
    public void close() {
        var _ = abort();
    }

    private CompletableFuture<SendReceipt> end(State last) {
        synchronized (this) {
            if (state == State.OPEN) {
                state = last;
                abortedNanos = System.nanoTime();
            }
        }
        wake();
        return ended();
    }

    /** Returns the stream's first failure. */
    private synchronized PeerLinkException fail(PeerLinkException cause) {
        if (failure == null) {
            failure = cause;
            state = State.ABORTED;
            abortedNanos = System.nanoTime();
        }
        return failure;
    }

    private void wake() {
        CompletableFuture<Void> waiting;
        synchronized (this) {
            waiting = changed;
        }
        waiting.complete(null);
    }

    private void send(int failures) {
        var _ = attempt(() -> host.send().apply(first)).whenComplete((receipt, thrown) -> {
            if (thrown == null) {
                after(paceMs(first.size()), () -> editOnChange(receipt));
                sent.complete(receipt);
                return;
            }
            PeerLinkException error = refusal(thrown);
            // The routers look up the idempotency key before they check the inbox, so a full inbox settles an earlier
            // send.
            unknownSend = error.code() == ErrorCode.OUTCOME_UNKNOWN ? error : isInboxFull(error) ? null : unknownSend;
            if (!retries(error, failures, true, () -> resend(error, failures + 1))) {
                giveUpSending(error);
            }
        });
    }

    private void resend(PeerLinkException last, int failures) {
        if (isTimedOut() || (isAborted() && unknownSend == null)) {
            giveUpSending(last);
        } else {
            send(failures);
        }
    }

    private void giveUpSending(PeerLinkException last) {
        PeerLinkException error = last.retryable() && unknownSend != null ? unknownSend : last;
        sent.completeExceptionally(error);
        ended.completeExceptionally(fail(error));
    }

    /** Edits once the text or the state differs from the routers', or once it is time for a sign of life. */
    private synchronized void editOnChange(SendReceipt message) {
        changed = new CompletableFuture<>();
        if (state != State.OPEN || text.size() != writtenBytes) {
            changed.complete(null);
        }
        var _ = changed.completeOnTimeout(null, host.keepAlive().toMillis(), TimeUnit.MILLISECONDS)
                .thenRun(() -> after(0, () -> edit(message, 0)));
    }

    /** Writes the current text and state. */
    private void edit(SendReceipt message, int failures) {
        byte[] body;
        State shown;
        synchronized (this) {
            body = abortsStored ? new byte[0] : text.toByteArray();
            shown = state;
        }
        version++;
        EditMessageRequest request = EditMessageRequest.newBuilder()
                .setConversation(message.id().conversation())
                .setSequence(message.id().sequence())
                .setBody(ByteString.copyFrom(body))
                .setContentType(typeIn(shown))
                .setVersion(version)
                .setAbortStream(abortsStored)
                .build();
        long startNanos = System.nanoTime();
        waitNanos = failures == 0 ? startNanos : waitNanos;
        var _ = attempt(() -> host.edit().apply(request)).whenComplete((response, thrown) -> {
            long restMs = paceMs(body.length) - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            if (thrown != null) {
                refused(message, refusal(thrown), failures);
            } else if (response.getIgnored()) {
                ignored(response.getVersion(), restMs, () -> edit(message, 0));
            } else if (shown == State.OPEN) {
                hasEdited = true;
                writtenBytes = body.length;
                after(restMs, () -> editOnChange(message));
            } else {
                conclude(message);
            }
        });
    }

    /** Stops if a later attempt has taken over, and otherwise repeats the edit above the stored version. */
    private void ignored(long storedVersion, long restMs, Runnable repeat) {
        // An attempt cannot have started in the future, so its clock differs from this one and says nothing about the
        // order.
        boolean isFromFastClock = !hasEdited && storedVersion > System.currentTimeMillis() * VERSIONS_PER_MS;
        if (storedVersion > version && !isFromFastClock) {
            ended.completeExceptionally(fail(new PeerLinkException(
                    ErrorCode.STREAM_SUPERSEDED,
                    "a later attempt has taken over the message",
                    "Leave the message to that attempt.",
                    false)));
        } else {
            version = storedVersion + VERSIONS_PER_MS;
            after(restMs, repeat);
        }
    }

    private void refused(SendReceipt message, PeerLinkException error, int failures) {
        boolean isLimited = isInboxFull(error);
        if ((isLimited && isTimedOut()) || !retries(error, failures, isLimited, () -> edit(message, failures + 1))) {
            PeerLinkException cause = fail(error);
            if (abortsStored) {
                ended.completeExceptionally(cause);
            } else {
                abortsStored = true;
                after(INTERVAL_MS, () -> edit(message, 0));
            }
        }
    }

    private void conclude(SendReceipt message) {
        PeerLinkException cause;
        synchronized (this) {
            cause = failure;
        }
        if (cause == null) {
            ended.complete(message);
        } else {
            ended.completeExceptionally(cause);
        }
    }

    /**
     * Schedules the next attempt and returns true, if the error is temporary.
     *
     * @param isLimited whether the timeout ends the pause early
     */
    private synchronized boolean retries(PeerLinkException error, int failures, boolean isLimited, Runnable next) {
        boolean isOverdue = state == State.ABORTED && System.nanoTime() - abortedNanos > ABORT_TIMEOUT.toNanos();
        if (!(error.retryable() || error.code() == ErrorCode.OUTCOME_UNKNOWN) || isOverdue) {
            return false;
        }
        if (error.code() != ErrorCode.RATE_LIMITED) {
            LOGGER.warn("a stream retries after {}", error.toString());
        }
        long backoffMs = Math.min(BACKOFF_MS_MAX, INTERVAL_MS << Math.min(failures, 10));
        long pauseMs =
                Math.max(INTERVAL_MS, error.retryAfter().map(Duration::toMillis).orElse(backoffMs));
        after(isLimited ? Math.min(pauseMs, timeLeftMs()) : pauseMs, next);
        return true;
    }

    private long timeLeftMs() {
        return timeout.map(limit -> limit.toMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - waitNanos))
                .orElse(Long.MAX_VALUE);
    }

    private boolean isTimedOut() {
        return timeLeftMs() <= 0;
    }

    private synchronized boolean isAborted() {
        return state == State.ABORTED;
    }

    private static boolean isInboxFull(PeerLinkException error) {
        return error.code() == ErrorCode.INBOX_FULL || error.code() == ErrorCode.INBOX_BYTES_FULL;
    }

    private String typeIn(State shown) {
        return type + "; stream=" + shown.name().toLowerCase(Locale.ROOT);
    }

    private static long paceMs(int bytes) {
        return Math.max(INTERVAL_MS, bytes * 1_000L / BYTES_PER_SECOND);
    }

    private static void after(long delayMs, Runnable task) {
        Background.after(delayMs, TimeUnit.MILLISECONDS).execute(task);
    }

    private static <T> CompletableFuture<T> attempt(Supplier<CompletableFuture<T>> call) {
        return CompletableFuture.completedFuture(call).thenCompose(Supplier::get);
    }

    private static PeerLinkException refusal(Throwable thrown) {
        Throwable cause = thrown instanceof CompletionException || thrown instanceof ExecutionException
                ? Objects.requireNonNull(thrown.getCause())
                : thrown;
        return cause instanceof PeerLinkException error
                ? error
                : new PeerLinkException(ErrorCode.INTERNAL, "the stream failed: " + cause, "", false, cause);
    }
}
