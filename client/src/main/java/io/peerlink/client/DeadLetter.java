package io.peerlink.client;

import java.time.Instant;

/**
 * A job that was rejected or used up its attempts.
 *
 * @param message the job
 * @param worker the worker of the last attempt
 * @param failure why the last attempt failed
 * @param failedAt when the job became a dead letter
 */
public record DeadLetter(HistoryMessage message, String worker, Failure failure, Instant failedAt) {}
