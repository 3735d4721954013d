package io.peerlink.client;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A message from a work queue that is leased to this worker, as passed to the {@link JobHandler}. Thread-safe. */
public interface Job {
    /** Returns the job's id. Its conversation is the queue's name. */
    MessageId id();

    /** Returns the sender's name. */
    String from();

    /** Returns the time at which the leader accepted the job. */
    Instant sentAt();

    /** Returns the end of the job's time to live by the leader's clock. */
    Instant expiresAt();

    /** Returns a copy of the body. */
    byte[] body();

    /** Returns the body like {@link IncomingMessage#text}. */
    String text();

    /** Returns the content type, or {@link OutgoingMessage#TEXT} if the sender set none. */
    String contentType();

    /** Returns the headers in the sender's order. */
    Map<String, String> headers();

    /** Returns the message that this job answers, as the sender states it. */
    Optional<MessageId> inReplyTo();

    /** Returns the job's {@linkplain OutgoingMessage#withOrderKey order key}, if it has one. */
    Optional<String> orderKey();

    /** Returns the number of this attempt across all workers, starting at 1. */
    int attempt();

    /** Returns the queue's attempt limit. */
    int maxAttempts();

    /** Replies with text. See {@link #reply(byte[], String)}. */
    default SendReceipt reply(String text) {
        return reply(text.getBytes(StandardCharsets.UTF_8), OutgoingMessage.TEXT);
    }

    /**
     * Sends a direct message to the sender that answers this job, and blocks like {@link PeerLinkClient#send}. The reply has the
     * job's time to live and no receipts. If the job is {@linkplain #aborted aborted}, it sends nothing and throws the reason.
     *
     * <p>While the handler runs, the call waits out temporary refusals, such as RATE_LIMITED, INBOX_FULL or an outage, and the job keeps
     * its lease. It passes the first refusal to {@link ErrorListener#failed}. The wait ends when the job is aborted, and lasts at most
     * the job's time to live. It counts towards {@link WorkOptions#timeLimit}.
     */
    SendReceipt reply(byte[] body, String contentType);

    /** Like {@link #reply(byte[], String)}, but throws a temporary refusal if the next try would start later than {@code limit} from now. */
    SendReceipt reply(byte[] body, String contentType, Duration limit);

    /**
     * Makes the job a dead letter when the handler ends, whether it returns or throws.
     *
     * @throws IllegalStateException if the handler has ended, or the job already has a result
     */
    void reject(String reason);

    /**
     * Fails this attempt when the handler ends, and has the job retried after {@code delay} instead of the queue's backoff. The
     * attempt counts towards the limit.
     *
     * @throws IllegalArgumentException if the delay is negative or longer than 24 hours
     * @throws IllegalStateException if the handler has ended, or the job already has a result
     */
    void retryAfter(Duration delay);

    /**
     * Returns the job to the queue when the handler ends, without using up an attempt. Use it when the worker must stop, and not
     * when the job fails, because nothing limits how often a job is returned.
     *
     * @throws IllegalStateException if the handler has ended, or the job already has a result
     */
    void returnToQueue();

    /** Returns true once the handler should stop. See {@link #aborted}. */
    boolean isAborted();

    /**
     * Returns a future that completes with the reason when the handler should stop: MESSAGE_CANCELLED, LEASE_LOST, REQUEST_TIMED_OUT after {@link WorkOptions#timeLimit}, or the error that closed the worker or the client. A
     * handler that stops early must throw. The future never completes for a job that ends normally.
     */
    CompletableFuture<PeerLinkException> aborted();

    /**
     * Returns a future that completes once the routers have committed this attempt's result. It fails with LEASE_LOST if the
     * result does not count, and with OUTCOME_UNKNOWN if the client could not find out. The handler must not wait for it.
     */
    CompletableFuture<Void> settled();
}
