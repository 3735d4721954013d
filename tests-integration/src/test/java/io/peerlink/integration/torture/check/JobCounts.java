package io.peerlink.integration.torture.check;

import io.peerlink.client.JobStatus.Result;
import io.peerlink.client.JobStatus.State;
import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.JobEvents;
import io.peerlink.integration.torture.history.JobEvents.Settlement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Counts the queue's jobs by result, and the attempts that faults disturbed. */
public final class JobCounts {
    private static final int JOBS_MIN = 20;

    private final Map<State, Long> states = new EnumMap<>(State.class);
    private long acknowledged;
    private long started;
    private long startedOverHttp;
    private long timedOut;
    private long notCounted;
    private long trimmed;

    JobCounts() {}

    void on(Event event) {
        switch (event.kind()) {
            case JOB_SENT -> acknowledged++;
            case JOB_STARTED -> {
                started++;
                startedOverHttp += event.other() >= JobEvents.FIRST_HTTP_WORKER ? 1 : 0;
            }
            case JOB_SETTLED -> notCounted += JobEvents.settlement(event) == Settlement.LEASE_LOST ? 1 : 0;
            case JOB_ATTEMPT -> timedOut += JobEvents.result(event) == Result.TIMED_OUT ? 1 : 0;
            case JOB_STATUS -> states.merge(JobEvents.state(event), 1L, Long::sum);
            case JOB_TRIMMED -> trimmed++;
            default -> {}
        }
    }

    private long count(State state) {
        return states.getOrDefault(state, 0L);
    }

    /** Lists the counts that are too low for the run to have tested the queue. */
    public List<String> missing() {
        List<String> missing = new ArrayList<>();
        Traffic.require(missing, acknowledged, "jobs acknowledged", JOBS_MIN);
        Traffic.require(missing, started - startedOverHttp, "attempts started over gRPC", 1);
        Traffic.require(missing, startedOverHttp, "attempts started over HTTP", 1);
        Traffic.require(missing, count(State.CONFIRMED) + trimmed, "jobs confirmed", 1);
        Traffic.require(missing, count(State.DEAD), "jobs failed", 1);
        Traffic.require(missing, count(State.EXPIRED) + trimmed, "jobs expired", 1);
        return missing;
    }

    @Override
    public String toString() {
        return "queue: " + acknowledged + " jobs acknowledged, " + count(State.CONFIRMED) + " confirmed, "
                + (count(State.DEAD) + count(State.FAILED)) + " failed, " + count(State.EXPIRED) + " expired, "
                + count(State.CANCELLED) + " cancelled, "
                + (trimmed == 0 ? "" : trimmed + " trimmed, ") + started
                + " attempts started (" + startedOverHttp + " over HTTP), " + timedOut + " leases timed out, "
                + notCounted + " results did not count";
    }
}
