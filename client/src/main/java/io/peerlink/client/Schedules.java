package io.peerlink.client;

import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.client.session.ViewMapper;
import io.peerlink.protocol.v1.ListScheduledRequest;
import io.peerlink.protocol.v1.ListScheduledResponse;
import io.peerlink.protocol.v1.ScheduleSelection;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;

/**
 * Sends messages and jobs at a later time. Obtain an instance from {@link PeerLinkClient#schedules}. Thread-safe.
 *
 * <p>An accepted schedule is as durable as a sent message. The message gets its id and its recipients when it is due, and never earlier. Its
 * time to live counts from then. {@link PeerLinkClient#onNotice} and {@link #get} report the id or the failure.
 */
public final class Schedules {
    private static final Duration AHEAD_MAX = Duration.ofDays(365);

    private final SessionClient client;
    private final Queries queries;

    Schedules(SessionClient client, Queries queries) {
        this.client = client;
        this.queries = queries;
    }

    /**
     * Schedules a message after a delay on the cluster's clock. Fails like {@link PeerLinkClient#sendAsync}, with TOO_MANY_SCHEDULES, or with
     * BAD_SCHEDULE unless the delay is 0 to 365 days.
     */
    public CompletableFuture<Schedule> sendAfter(OutgoingMessage message, Duration delay) {
        if (delay.isNegative() || delay.compareTo(AHEAD_MAX) > 0) {
            return badSchedule("the delay must be 0 to 365 days: " + delay);
        }
        return client.schedule(
                message,
                io.peerlink.protocol.v1.Schedule.newBuilder()
                        .setDelayMs(delay.plusNanos(999_999).toMillis())
                        .build());
    }

    /** Schedules a message for a time at most 365 days ahead. A time in the past means now. Fails like {@link #sendAfter}. */
    public CompletableFuture<Schedule> sendAt(OutgoingMessage message, Instant time) {
        if (time.isAfter(Instant.ofEpochMilli(Long.MAX_VALUE - 1))) {
            return badSchedule("a message can be scheduled at most 365 days ahead: " + time);
        }
        if (time.isBefore(Instant.now())) {
            LoggerFactory.getLogger(Schedules.class).warn("{} is in the past, so the message is sent now", time);
        }
        long atMs = time.isBefore(Instant.EPOCH) ? 0 : time.plusNanos(999_999).toEpochMilli();
        return client.schedule(
                message,
                io.peerlink.protocol.v1.Schedule.newBuilder().setAtMs(atMs).build());
    }

    private static CompletableFuture<Schedule> badSchedule(String message) {
        return CompletableFuture.failedFuture(new PeerLinkException(
                ErrorCode.BAD_SCHEDULE, message, "Choose a time within the next 365 days.", false));
    }

    /**
     * Returns one page of the pending schedules, ordered by conversation and due time.
     *
     * @param conversation a name or a conversation id; empty for all conversations
     * @param cursor empty for the first page, and otherwise {@link Page#cursor}
     * @param limit the maximum number of entries, up to 1,000; 0 means 100
     */
    public CompletableFuture<Page<Schedule>> list(String conversation, String cursor, int limit) {
        return list(Rpc.LIST_SCHEDULED, conversation, cursor, limit);
    }

    /** Like {@link #list}, for the schedules that failed within the history's retention. A page before the last can be short or empty. */
    public CompletableFuture<Page<Schedule>> listFailed(String conversation, String cursor, int limit) {
        return list(Rpc.LIST_FAILED_SCHEDULES, conversation, cursor, limit);
    }

    private CompletableFuture<Page<Schedule>> list(
            Rpc<ListScheduledRequest, ListScheduledResponse> rpc, String conversation, String cursor, int limit) {
        ListScheduledRequest request = ListScheduledRequest.newBuilder()
                .setConversation(conversation)
                .setAfter(cursor)
                .setPageSize(Reads.pageSize(limit))
                .build();
        return queries.call(rpc, request)
                .thenApply(page -> new Page<>(
                        page.getScheduledList().stream()
                                .map(ViewMapper::schedule)
                                .toList(),
                        page.getCursor()));
    }

    /** Returns a schedule that is pending, or that ended within the history's retention. Fails with UNKNOWN_SCHEDULE. */
    public CompletableFuture<Schedule> get(long id) {
        return queries.call(Rpc.GET_SCHEDULED, selection(id)).thenApply(ViewMapper::schedule);
    }

    /**
     * Cancels a schedule, and returns its final state. SENT means that the call came too late; pass {@link Schedule#message} to
     * {@link PeerLinkClient#cancel} then. Fails with UNKNOWN_SCHEDULE.
     */
    public CompletableFuture<Schedule> cancel(long id) {
        return queries.call(Rpc.CANCEL_SCHEDULED, selection(id)).thenApply(ViewMapper::schedule);
    }

    private static ScheduleSelection selection(long id) {
        return ScheduleSelection.newBuilder().setSchedule(id).build();
    }
}
