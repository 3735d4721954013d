package io.peerlink.client;

import java.time.Instant;
import java.util.Optional;

/**
 * The settings and counts of a work queue.
 *
 * @param name the queue's name
 * @param options its settings
 * @param members the number of members
 * @param workers the members that asked for a job or extended a lease in the last two minutes
 * @param ready the jobs that are available to a worker
 * @param delayed the jobs that wait for a retry
 * @param leased the jobs that workers hold
 * @param dead the dead letters
 * @param totals the counts since the queue was created
 * @param oldestReadyAt when the oldest ready job was sent
 * @param paused true if the queue accepts jobs and leases none
 * @param scheduled the jobs that are not due yet
 * @param blocked the jobs that wait for an earlier job of their order key; they do not count as ready
 */
public record QueueInfo(
        String name,
        QueueOptions options,
        int members,
        int workers,
        long ready,
        long delayed,
        long leased,
        long dead,
        Totals totals,
        Optional<Instant> oldestReadyAt,
        boolean paused,
        long scheduled,
        long blocked) {
    /**
     * Numbers of jobs since the queue was created.
     *
     * @param sent the jobs that were added
     * @param confirmed the jobs that a worker finished
     * @param failed the jobs that became dead letters
     * @param expired the jobs whose time to live ended first
     * @param cancelled the jobs that were cancelled or purged while they were unfinished
     */
    public record Totals(long sent, long confirmed, long failed, long expired, long cancelled) {}
}
