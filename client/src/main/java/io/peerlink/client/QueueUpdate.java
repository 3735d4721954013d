package io.peerlink.client;

import io.peerlink.protocol.v1.UpdateQueueRequest;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The settings that {@link WorkQueue#update} changes. The others keep their values. The ranges are those of {@link QueueOptions}. Immutable. */
public final class QueueUpdate {
    private final UpdateQueueRequest request;

    private QueueUpdate(UpdateQueueRequest.Builder request) {
        this.request = request.build();
    }

    /** Returns an update that changes nothing. */
    public static QueueUpdate none() {
        return new QueueUpdate(UpdateQueueRequest.newBuilder());
    }

    /** Returns a copy that sets the attempt limit, which applies from the next failed attempt. */
    public QueueUpdate withMaxAttempts(int attempts) {
        return new QueueUpdate(request.toBuilder().setMaxAttempts(attempts));
    }

    /** Returns a copy that sets the time of later leases. */
    public QueueUpdate withLease(Duration time) {
        return new QueueUpdate(request.toBuilder().setLeaseMs(TimeUnit.MILLISECONDS.convert(time)));
    }

    /** Returns a copy that sets the delay after the first failed attempt. */
    public QueueUpdate withBackoff(Duration first) {
        return new QueueUpdate(request.toBuilder().setBackoffMs(TimeUnit.MILLISECONDS.convert(first)));
    }

    /** Returns a copy that sets {@link QueueOptions#blockOnDead}. Turning it off releases the keys that dead letters hold. */
    public QueueUpdate withBlockOnDead(boolean block) {
        return new QueueUpdate(request.toBuilder().setBlockOnDead(block));
    }

    /** Returns a copy that pauses or resumes the queue. A paused queue accepts jobs and leases none. */
    public QueueUpdate withPaused(boolean paused) {
        return new QueueUpdate(request.toBuilder().setPaused(paused));
    }

    /** Returns a copy that sets how long finished jobs are kept, including stored ones: from 1 second to the routers' maximum (BAD_RETENTION). */
    public QueueUpdate withRetention(Duration time) {
        return new QueueUpdate(request.toBuilder().setRetentionMs(Retentions.wire(time)));
    }

    /** Returns a copy that restores the routers' default retention. */
    public QueueUpdate withDefaultRetention() {
        return new QueueUpdate(request.toBuilder().setRetentionMs(0));
    }

    UpdateQueueRequest of(String queue) {
        return request.toBuilder().setQueue(queue).build();
    }
}
