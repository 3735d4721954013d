package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.OutboxEvents;
import io.peerlink.integration.torture.history.OutboxEvents.Copy;
import io.peerlink.integration.torture.history.OutboxEvents.Result;
import io.peerlink.integration.torture.history.OutboxEvents.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** I25: a scheduled message is never early, lost or doubled, and is not sent after a successful cancellation. */
final class PunctualSchedules extends Invariant {
    /** The cluster clock counts whole milliseconds and follows the routers' wall clocks, which may differ from the monotonic clock. */
    private static final long TOLERANCE_NANOS = Duration.ofMillis(100).toNanos();

    private final Map<Long, Scheduled> byMessage = new TreeMap<>();
    /** The first reported end of each schedule, by its id. It may precede the response that has the id. */
    private final Map<Long, Event> ends = new TreeMap<>();

    private static final class Scheduled {
        private final Event invoked;
        private final List<Event> receptions = new ArrayList<>();
        private @Nullable Event accepted;

        private Scheduled(Event invoked) {
            this.invoked = invoked;
        }

        @Override
        public String toString() {
            return "scheduled message " + invoked.number();
        }
    }

    PunctualSchedules() {
        super("I25 punctual schedules", Column.OTHER);
    }

    @Override
    boolean needsFinishedRun() {
        return true;
    }

    @Override
    void on(Event event, Ledger before) {
        switch (event.kind()) {
            case SCHEDULE_INVOKED -> byMessage.put(event.number(), new Scheduled(event));
            case SCHEDULE_ACCEPTED -> Objects.requireNonNull(byMessage.get(event.number())).accepted = event;
            case SCHEDULE_ENDED -> {
                Event first = ends.putIfAbsent(event.extra(), event);
                if (first != null && (first.code() != event.code() || first.place() != event.place())) {
                    violated(() -> "schedule " + event.extra() + " ended in two ways: " + first + " and " + event);
                }
            }
            case OUTBOX_RECEIVED -> {
                Scheduled message = byMessage.get(event.number());
                if (message != null) {
                    received(message, event, before.clockJumps());
                }
            }
            default -> {}
        }
    }

    private void received(Scheduled message, Event event, ClockJumps jumps) {
        long earlyNanos = jumps.earliestEnd(message.invoked.nanos(), message.invoked.extra()) - event.nanos();
        if (earlyNanos > TOLERANCE_NANOS) {
            violated(() -> message + " arrived " + Duration.ofNanos(earlyNanos).toMillis() + " ms early");
        }
        if (!message.receptions.isEmpty() && message.receptions.get(0).place() != event.place()) {
            violated(() -> message + " is at " + message.receptions.get(0).place() + " and at " + event.place());
        }
        message.receptions.add(event);
    }

    @Override
    void atEnd(Ledger ledger) {
        for (Scheduled message : byMessage.values()) {
            if (message.accepted != null) {
                check(message, message.accepted, ends.get(message.accepted.extra()));
            }
        }
    }

    private void check(Scheduled message, Event accepted, @Nullable Event end) {
        if (message.receptions.stream().anyMatch(reception -> reception.hash() < accepted.hash())) {
            violated(() -> message + " was sent before its due time by the cluster clock");
        }
        if (end == null) {
            violated(() -> message + " never ended");
            return;
        }
        Result result = OutboxEvents.result(end);
        if (result == Result.FAILED) {
            violated(() -> message + " failed, although its sender kept every permission");
        } else if (result == Result.CANCELLED && !message.receptions.isEmpty()) {
            violated(() -> message + " arrived although its schedule was cancelled");
        } else if (result == Result.SENT) {
            Target target = OutboxEvents.target(accepted);
            List<Copy> received =
                    message.receptions.stream().map(OutboxEvents::copy).toList();
            IntStream.range(0, target.recipients())
                    .mapToObj(recipient -> new Copy(target, end.place(), recipient))
                    .filter(copy -> !received.contains(copy))
                    .forEach(copy -> violated(() -> message + " never arrived as " + copy));
        }
    }
}
