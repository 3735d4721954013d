package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.SendMessage;
import io.peerlink.statemachine.ScheduleView.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The schedules of {@link OutboxModelTest}. It checks each release, and passes the message to the {@link OutboxModel}. */
final class ScheduleModel {
    final List<Planned> schedules = new ArrayList<>();
    private final OutboxModel model;

    static final class Planned {
        final String sender;
        final long id;
        private final String to;
        private final String body;
        private final long dueAtMs;
        private final long ttlMs;
        State state = State.SCHEDULED;

        Planned(String sender, long id, SendMessage send, long dueAtMs) {
            this.sender = sender;
            this.id = id;
            this.to = send.getTo();
            this.body = send.getBodies(0).toStringUtf8();
            this.dueAtMs = dueAtMs;
            this.ttlMs = send.getTtlMs();
        }
    }

    private record Release(Planned planned, ScheduleView.Schedule stored) {}

    ScheduleModel(OutboxModel model) {
        this.model = model;
    }

    void cancel(Planned planned, Outcome outcome) {
        if (planned.state == State.SCHEDULED) {
            planned.state = State.CANCELLED;
        } else if (outcome.equals(new Outcome.Refused(Rejection.UNKNOWN_SCHEDULE))) {
            // The history retention has passed since the schedule ended.
            return;
        }
        assertThat(((Outcome.ScheduleEnded) outcome).schedule().state()).isEqualTo(planned.state);
    }

    /** @param caughtUp whether the entry ended with a tick that left no work */
    void compare(StateView view, boolean caughtUp) {
        List<Release> releases = new ArrayList<>();
        for (Planned planned : schedules) {
            if (planned.state != State.SCHEDULED || model.erased.contains(planned.sender)) {
                continue;
            }
            ScheduleView.Schedule stored =
                    view.schedules().schedule(planned.sender, planned.id).orElseThrow();
            planned.state = stored.state();
            if (planned.state == State.SCHEDULED) {
                assertThat(caughtUp && planned.dueAtMs <= view.clockMs())
                        .as("%s is lost", stored)
                        .isFalse();
                continue;
            }
            assertThat(view.clockMs()).as("%s is early", stored).isGreaterThanOrEqualTo(planned.dueAtMs);
            if (planned.state == State.SENT) {
                releases.add(new Release(planned, stored));
            } else {
                assertThat(stored.failure()).isPresent().isEqualTo(expectedFailure(view, planned));
            }
        }
        releases.sort(Comparator.comparingLong((Release release) -> release.planned().dueAtMs)
                .thenComparing(release -> release.planned().sender));
        releases.forEach(release -> model.add(
                release.stored().conversation(),
                release.stored().sequence(),
                release.planned().sender,
                release.planned().body));
    }

    private Optional<Rejection> expectedFailure(StateView view, Planned planned) {
        if (view.clockMs() >= planned.dueAtMs + planned.ttlMs) {
            return Optional.of(Rejection.SCHEDULE_EXPIRED);
        }
        if (planned.to.equals(OutboxModel.GROUP) && !view.isMember(planned.to, planned.sender)) {
            return Optional.of(Rejection.NOT_A_MEMBER);
        }
        return model.erased.contains(planned.to) ? Optional.of(Rejection.UNKNOWN_NAME) : Optional.empty();
    }
}
