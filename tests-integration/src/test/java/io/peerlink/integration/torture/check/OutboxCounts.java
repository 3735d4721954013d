package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.OutboxEvents;
import io.peerlink.integration.torture.history.OutboxEvents.Erasure;
import io.peerlink.integration.torture.history.OutboxEvents.Result;
import io.peerlink.integration.torture.history.OutboxEvents.Source;
import io.peerlink.integration.torture.history.OutboxEvents.State;
import io.peerlink.integration.torture.history.OutboxEvents.Target;
import io.peerlink.integration.torture.history.WebhookEvents;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Counts the schedules, cancellations, erasures and webhook posts of a run by their results. */
public final class OutboxCounts {
    private final Set<Long> released = new HashSet<>();
    private final Set<Long> cancelledSchedules = new HashSet<>();
    private long scheduled;
    private long inTime;
    private long tooLate;
    private long retracted;
    private long cancelledJobs;
    private long runningJobs;
    private long erasures;
    private long purged;
    private final Map<Integer, Long> postsByStatus = new TreeMap<>();

    OutboxCounts() {}

    void on(Event event) {
        switch (event.kind()) {
            case SCHEDULE_ACCEPTED -> scheduled++;
            case SCHEDULE_ENDED -> {
                if (OutboxEvents.result(event) != Result.FAILED) {
                    (OutboxEvents.result(event) == Result.SENT ? released : cancelledSchedules).add(event.extra());
                }
            }
            case OUTBOX_STATE -> {
                if (OutboxEvents.isWithdrawal(event)) {
                    countWithdrawal(event);
                }
            }
            case ERASURE_ACCEPTED -> erasures++;
            case ERASURE_RESULT -> purged += OutboxEvents.erasure(event) == Erasure.PURGED ? 1 : 0;
            case WEBHOOK_POSTED -> postsByStatus.merge(event.code(), 1L, Long::sum);
            default -> {}
        }
    }

    private void countWithdrawal(Event event) {
        State state = OutboxEvents.state(event);
        retracted += OutboxEvents.source(event) == Source.RETRACT && event.other() == 0 ? 1 : 0;
        if (OutboxEvents.target(event) == Target.QUEUE) {
            cancelledJobs += state == State.CANCELLED ? 1 : 0;
            runningJobs += state == State.SENT ? 1 : 0;
        } else {
            inTime += state == State.CANCELLED ? 1 : 0;
            tooLate += state == State.DELIVERED ? 1 : 0;
        }
    }

    /** Lists the results that never occurred, so that the run has not tested them. */
    public List<String> missing() {
        List<String> missing = new ArrayList<>();
        Traffic.require(missing, released.size(), "schedules released", 1);
        Traffic.require(missing, cancelledSchedules.size(), "schedules cancelled", 1);
        Traffic.require(missing, inTime, "recipients cancelled", 1);
        Traffic.require(missing, tooLate, "recipients that had confirmed before a cancellation", 1);
        Traffic.require(missing, retracted, "retractions", 1);
        Traffic.require(missing, cancelledJobs + runningJobs, "jobs cancelled", 1);
        Traffic.require(missing, erasures, "erasures", 1);
        for (int status : List.of(WebhookEvents.ACCEPTED, WebhookEvents.REJECTED, WebhookEvents.UNAVAILABLE)) {
            Traffic.require(missing, postsByStatus.getOrDefault(status, 0L), "posts answered with " + status, 1);
        }
        return missing;
    }

    @Override
    public String toString() {
        return "outbox: " + scheduled + " schedules accepted, " + released.size() + " released, "
                + cancelledSchedules.size() + " cancelled; "
                + inTime + " recipients cancelled, " + tooLate + " had confirmed; " + cancelledJobs
                + " jobs cancelled while waiting, "
                + runningJobs + " while leased; " + retracted + " retractions; " + erasures + " erasures, " + purged
                + " purged; webhook posts by status " + postsByStatus;
    }
}
