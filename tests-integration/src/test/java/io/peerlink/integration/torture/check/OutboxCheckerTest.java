package io.peerlink.integration.torture.check;

import static io.peerlink.integration.torture.history.OutboxEvents.ended;
import static io.peerlink.integration.torture.history.OutboxEvents.erasureAccepted;
import static io.peerlink.integration.torture.history.OutboxEvents.erasureResult;
import static io.peerlink.integration.torture.history.OutboxEvents.reported;
import static io.peerlink.integration.torture.history.WebhookEvents.ACCEPTED;
import static io.peerlink.integration.torture.history.WebhookEvents.REJECTED;
import static io.peerlink.integration.torture.history.WebhookEvents.UNAVAILABLE;
import static io.peerlink.integration.torture.history.WebhookEvents.posted;
import static io.peerlink.integration.torture.history.WebhookEvents.receipt;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.history.Op;
import io.peerlink.integration.torture.history.OutboxEvents;
import io.peerlink.integration.torture.history.OutboxEvents.Copy;
import io.peerlink.integration.torture.history.OutboxEvents.Erasure;
import io.peerlink.integration.torture.history.OutboxEvents.Result;
import io.peerlink.integration.torture.history.OutboxEvents.Source;
import io.peerlink.integration.torture.history.OutboxEvents.State;
import io.peerlink.integration.torture.history.OutboxEvents.Target;
import io.peerlink.integration.torture.history.WebhookEvents;
import io.peerlink.integration.torture.nemesis.FaultCatalogue;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Synthetic histories of schedules, cancellations, erasures and posts: valid ones, and ones that violate each of their invariants. */
final class OutboxCheckerTest {
    private static final long MESSAGE = 1;
    private static final long SCHEDULE = 7;
    private static final long DUE_AT_MS = 5_000;
    private static final Duration DELAY = Duration.ofSeconds(1);
    private static final Copy COPY = new Copy(Target.GROUP, 3, 0);
    private static final Copy JOB = new Copy(Target.QUEUE, 3, 0);

    /** Checks events that are one {@link #DELAY} apart. */
    private static Verdict check(Event... events) {
        return Checker.check(IntStream.range(0, events.length)
                .mapToObj(i -> events[i].at(i * DELAY.toNanos()))
                .toList());
    }

    private static List<String> violations(Event... events) {
        return check(events).violations().stream()
                .map(violation -> violation.invariant().substring(0, 3))
                .toList();
    }

    /** Checks a message that was scheduled for the group, followed by these events. */
    private static List<String> afterScheduling(Duration delay, Event... events) {
        Stream<Event> start = Stream.of(
                OutboxEvents.invoked(MESSAGE, delay),
                OutboxEvents.accepted(MESSAGE, Target.GROUP, SCHEDULE, DUE_AT_MS));
        return violations(Stream.concat(start, Stream.of(events)).toArray(Event[]::new));
    }

    private static Event received(int recipient, long sequence, long sentAtMs) {
        return OutboxEvents.received(MESSAGE, new Copy(Target.GROUP, sequence, recipient), sentAtMs);
    }

    private static Event[] released(long sentAtMs) {
        return new Event[] {
            received(0, 3, sentAtMs),
            received(0, 3, sentAtMs),
            received(1, 3, sentAtMs),
            ended(SCHEDULE, Result.SENT, 3)
        };
    }

    @Test
    void aReleasedOrCancelledScheduleIsValid() {
        assertThat(afterScheduling(DELAY, released(DUE_AT_MS))).isEmpty();
        assertThat(afterScheduling(DELAY, ended(SCHEDULE, Result.CANCELLED, 0))).isEmpty();
    }

    @Test
    void aMessageMayBeEarlyByNeitherClock() {
        assertThat(afterScheduling(DELAY, released(DUE_AT_MS - 1))).containsExactly("I25");
        assertThat(afterScheduling(DELAY.multipliedBy(3), released(DUE_AT_MS))).containsExactly("I25");
    }

    @Test
    void aJumpOfAllClocksShortensOnlyTheDelaysThatAreRunning() {
        int fault = FaultCatalogue.names().indexOf("clocks-corrected");
        Event jumping = Event.of(Kind.FAULT, Op.NONE, -1, 0, 0).code(fault);
        Event jumped = Event.of(Kind.VERIFIED, Op.NONE, -1, 0, 0).code(fault);
        Event invoked = OutboxEvents.invoked(MESSAGE, Duration.ofMinutes(1));
        Event early = received(0, 3, DUE_AT_MS);
        assertThat(violations(invoked, jumping, jumped, early)).isEmpty();
        assertThat(violations(jumping, invoked, early)).isEmpty();
        assertThat(violations(jumping, jumped, invoked, early)).containsExactly("I25");
    }

    @Test
    void aLostScheduleIsDetected() {
        assertThat(afterScheduling(DELAY)).containsExactly("I25");
        assertThat(afterScheduling(DELAY, ended(SCHEDULE, Result.FAILED, 0))).containsExactly("I25");
        assertThat(afterScheduling(DELAY, received(0, 3, DUE_AT_MS), ended(SCHEDULE, Result.SENT, 3)))
                .containsExactly("I25");
    }

    @Test
    void aSecondReleaseOrOneAfterACancellationIsDetected() {
        Event cancelled = ended(SCHEDULE, Result.CANCELLED, 0);
        Event sent = ended(SCHEDULE, Result.SENT, 3);

        assertThat(afterScheduling(
                        DELAY, received(0, 3, DUE_AT_MS), received(1, 3, DUE_AT_MS), received(1, 4, DUE_AT_MS), sent))
                .containsExactly("I25");
        assertThat(afterScheduling(DELAY, cancelled, received(0, 3, DUE_AT_MS))).containsExactly("I25");
        assertThat(afterScheduling(DELAY, cancelled, sent)).containsExactly("I25");
    }

    @Test
    void aRecipientIsNeverBothCancelledAndDelivered() {
        Event cancelled = reported(COPY, State.CANCELLED, Source.CANCEL);

        assertThat(violations(cancelled, reported(new Copy(Target.GROUP, 3, 1), State.DELIVERED, Source.RECEIPT)))
                .isEmpty();
        assertThat(violations(cancelled, reported(COPY, State.DELIVERED, Source.RECEIPT)))
                .containsExactly("I26");
        assertThat(violations(reported(COPY, State.DELIVERED, Source.RECEIPT), cancelled))
                .containsExactly("I26");
    }

    @Test
    void onlyALeasedJobStaysPendingAfterACancellation() {
        Event leased = reported(JOB, State.SENT, Source.CANCEL);

        assertThat(violations(leased, reported(JOB, State.DELIVERED, Source.CONFIRM)))
                .isEmpty();
        assertThat(violations(leased, reported(JOB, State.SENT, Source.STATUS))).containsExactly("I26");
        assertThat(violations(reported(COPY, State.SENT, Source.RETRACT))).containsExactly("I26");
    }

    @Test
    void anErasureMustReachItsGoalAndLeaveNoBody() {
        Event accepted = erasureAccepted(1, Erasure.PURGED);

        assertThat(violations(erasureAccepted(1, Erasure.DELETED), erasureResult(1, Erasure.PURGED, 0)))
                .isEmpty();
        assertThat(violations(accepted)).containsExactly("I27");
        assertThat(violations(accepted, erasureResult(1, Erasure.DELETED, 0))).containsExactly("I27");
        assertThat(violations(accepted, erasureResult(1, Erasure.PURGED, 2))).containsExactly("I27");
    }

    @Test
    void aWebhookMessageNeedsAPostAndATrueReceipt() {
        Event sent = WebhookEvents.sent(0, 1);
        Event accepted = posted(0, 1, 7, ACCEPTED);
        Event delivered = receipt(1, "delivered");

        assertThat(violations(sent, posted(0, 1, 7, UNAVAILABLE), accepted, delivered))
                .isEmpty();
        assertThat(violations(sent)).containsExactly("I28");
        assertThat(violations(sent, accepted)).containsExactly("I28");
        assertThat(violations(sent, delivered, accepted)).containsExactly("I28");
        assertThat(violations(sent, accepted, receipt(1, "failed"))).containsExactly("I28");
        assertThat(violations(sent, posted(5, 1, 7, ACCEPTED), delivered)).containsExactly("I28");
    }

    @Test
    void postsKeepTheirOrderAndTheirIds() {
        Event first = posted(0, 1, 7, REJECTED);
        Event second = posted(1, 2, 8, ACCEPTED);

        assertThat(violations(first, second, first)).isEmpty();
        assertThat(violations(posted(0, 1, 7, UNAVAILABLE), second)).containsExactly("I28");
        assertThat(violations(first, posted(0, 1, 9, REJECTED))).containsExactly("I28");
        assertThat(violations(first, posted(1, 2, 7, ACCEPTED))).containsExactly("I28");
        assertThat(violations(first, posted(0, 2, 8, ACCEPTED))).containsExactly("I28");
    }

    @Test
    void aRunMustSeeEveryResult() {
        assertThat(check().outbox().missing()).hasSize(10);
        assertThat(check(
                                posted(0, 1, 7, UNAVAILABLE),
                                posted(0, 1, 7, ACCEPTED),
                                posted(1, 2, 8, REJECTED),
                                ended(1, Result.SENT, 3),
                                ended(2, Result.CANCELLED, 0),
                                reported(COPY, State.CANCELLED, Source.RETRACT),
                                reported(new Copy(Target.DIRECT, 3, 0), State.DELIVERED, Source.RECEIPT),
                                reported(JOB, State.CANCELLED, Source.CANCEL),
                                erasureAccepted(1, Erasure.DELETED))
                        .outbox()
                        .missing())
                .containsExactly("0 recipients that had confirmed before a cancellation (of at least 1)");
    }
}
