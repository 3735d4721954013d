package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.JobEvents;
import io.peerlink.integration.torture.history.Kind;

/**
 * I23: no job is leased to two workers at once. Handlers may overlap in real time, because a paused worker continues after its lease has
 * ended. The check therefore uses attempt numbers and the cluster clock. The routers may reuse an attempt number only if its job was
 * prefetched.
 */
final class ExclusiveLeases extends Invariant {
    ExclusiveLeases() {
        super("I23 exclusive leases", Column.OTHER);
    }

    @Override
    void on(Event event, Ledger before) {
        if (event.kind() == Kind.JOB_STARTED && !JobEvents.isPrefetched(event)) {
            before.job(event).starts.stream()
                    .filter(earlier -> earlier.number() == event.number() && !JobEvents.isPrefetched(earlier))
                    .findFirst()
                    .ifPresent(earlier ->
                            violated(() -> JobRecords.describe(event) + " had already started at w" + earlier.other()));
        } else if (event.kind() == Kind.JOB_ATTEMPT) {
            before.job(event).attempts.stream()
                    .filter(earlier -> earlier.extra() > event.hash())
                    .findFirst()
                    .ifPresent(earlier -> violated(
                            () -> JobRecords.describe(event) + " began before the end of attempt " + earlier.number()));
            before.job(event).starts.stream()
                    .filter(start -> start.number() == event.number()
                            && start.other() != event.other()
                            && !JobEvents.isPrefetched(start))
                    .findFirst()
                    .ifPresent(start ->
                            violated(() -> JobRecords.describe(event) + " had already started at w" + start.other()));
        }
    }
}
