package io.peerlink.integration.torture.check;

import static io.peerlink.integration.torture.history.GoverningEvents.Answer.ACCEPTED;
import static io.peerlink.integration.torture.history.GoverningEvents.Answer.OTHER;
import static io.peerlink.integration.torture.history.GoverningEvents.Answer.SUSPENDED;
import static io.peerlink.integration.torture.history.GoverningEvents.BACK_END;
import static io.peerlink.integration.torture.history.GoverningEvents.answered;
import static io.peerlink.integration.torture.history.GoverningEvents.changed;
import static io.peerlink.integration.torture.history.GoverningEvents.changing;
import static io.peerlink.integration.torture.history.GoverningEvents.invoked;
import static io.peerlink.integration.torture.history.GoverningEvents.joined;
import static io.peerlink.integration.torture.history.GoverningEvents.leaving;
import static io.peerlink.integration.torture.history.GoverningEvents.listed;
import static io.peerlink.integration.torture.history.GoverningEvents.received;
import static io.peerlink.integration.torture.history.GoverningEvents.sending;
import static io.peerlink.integration.torture.history.GoverningEvents.sent;
import static io.peerlink.integration.torture.history.GoverningEvents.stored;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.GoverningEvents;
import io.peerlink.integration.torture.history.GoverningEvents.Answer;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.history.Op;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Synthetic histories of suspensions and of a managed group: valid ones, and ones that violate each of their invariants. */
final class GoverningCheckerTest {
    private static final int ANN = 1;
    private static final int BOB = 2;
    private static final Steps SUSPEND = change(true, true, false);
    private static final Steps RESTORE = change(false, true, false);
    private static final Steps BEGIN = steps(invoked(ANN, 1));
    private static final Steps MEMBERS = steps(joined(ANN), joined(BOB));
    private static final Steps BOB_SENDS = steps(sending(BOB, 7), sent(BOB, 7, 1));
    private static final Steps STORED = steps(stored(7, 1));

    private record Steps(List<Event> events) {}

    private static Steps steps(Event... events) {
        return new Steps(List.of(events));
    }

    private static Steps change(boolean suspended, boolean acknowledged, boolean ambiguous) {
        return steps(changing(ANN), changed(ANN, suspended, acknowledged, ambiguous));
    }

    private static Steps end(Answer answer) {
        return steps(answered(ANN, 1, answer, 1));
    }

    private static Verdict check(Steps... steps) {
        List<Event> events =
                Stream.of(steps).flatMap(step -> step.events().stream()).toList();
        return Checker.check(IntStream.range(0, events.size())
                .mapToObj(i -> events.get(i).at(i))
                .toList());
    }

    private static List<String> violations(Steps... steps) {
        return check(steps).violations().stream()
                .map(violation -> violation.invariant().substring(0, 3))
                .toList();
    }

    @Test
    void suspendedUserMustNotSucceed() {
        assertThat(violations(SUSPEND, BEGIN, end(ACCEPTED))).containsExactly("I37");
        assertThat(violations(SUSPEND, BEGIN, end(SUSPENDED))).isEmpty();
        assertThat(violations(SUSPEND, BEGIN, end(OTHER))).isEmpty();
        assertThat(violations(SUSPEND, steps(invoked(BOB, 1), answered(BOB, 1, ACCEPTED, 1))))
                .isEmpty();
    }

    @Test
    void activeUserMustNotBeRefused() {
        assertThat(violations(BEGIN, end(SUSPENDED))).containsExactly("I37");
        assertThat(violations(SUSPEND, RESTORE, BEGIN, end(SUSPENDED))).containsExactly("I37");
        assertThat(violations(SUSPEND, RESTORE, BEGIN, end(ACCEPTED))).isEmpty();
    }

    @Test
    void requestThatOverlapsAChangeMayEndEitherWay() {
        for (Answer answer : Answer.values()) {
            assertThat(violations(BEGIN, SUSPEND, end(answer))).isEmpty();
            assertThat(violations(BEGIN, SUSPEND, RESTORE, end(answer))).isEmpty();
            assertThat(violations(SUSPEND, BEGIN, steps(changing(ANN)), end(answer)))
                    .isEmpty();
            assertThat(violations(steps(changing(ANN)), BEGIN, steps(changed(ANN, true, true, false)), end(answer)))
                    .isEmpty();
            assertThat(violations(change(true, false, true), BEGIN, end(answer)))
                    .isEmpty();
        }
    }

    @Test
    void delayedAttemptExcusesOnlyItsOwnEffect() {
        Steps retriedSuspend = change(true, true, true);
        assertThat(violations(retriedSuspend, RESTORE, SUSPEND, RESTORE, BEGIN, end(SUSPENDED)))
                .isEmpty();
        assertThat(violations(retriedSuspend, BEGIN, end(ACCEPTED))).containsExactly("I37");

        Steps retriedRestore = change(false, true, true);
        assertThat(violations(SUSPEND, retriedRestore, SUSPEND, BEGIN, end(ACCEPTED)))
                .isEmpty();
        assertThat(violations(SUSPEND, retriedRestore, BEGIN, end(SUSPENDED))).containsExactly("I37");
    }

    @Test
    void messageMustReachEveryOtherMemberEvenIfSuspended() {
        assertThat(violations(MEMBERS, SUSPEND, BOB_SENDS, RESTORE, steps(received(ANN, 7, 1)), STORED))
                .isEmpty();
        assertThat(violations(MEMBERS, SUSPEND, BOB_SENDS, RESTORE, STORED)).containsExactly("I38");
        assertThat(violations(MEMBERS, BOB_SENDS, steps(leaving(ANN)), STORED)).containsExactly("I38");
        assertThat(violations(MEMBERS, BOB_SENDS, steps(received(ANN, 8, 1)), STORED))
                .containsExactly("I38");
    }

    @Test
    void messageIsNotOwedWithoutAnAcknowledgementOrAStableMembership() {
        assertThat(violations(MEMBERS, steps(sending(BOB, 7)))).isEmpty();
        assertThat(violations(steps(sending(BOB, 7), joined(ANN), sent(BOB, 7, 1)), STORED))
                .isEmpty();
        assertThat(violations(MEMBERS, steps(sending(BOB, 7), leaving(ANN), sent(BOB, 7, 1)), STORED))
                .isEmpty();
    }

    @Test
    void messageMustBeInTheHistoryUnlessRoutersTrim() {
        assertThat(violations(BOB_SENDS)).containsExactly("I38");
        assertThat(violations(BOB_SENDS, steps(stored(7, 2)))).containsExactly("I38");
        assertThat(violations(steps(Event.of(Kind.RETENTION, Op.NONE, -1, 0, 0).extra(1)), BOB_SENDS))
                .isEmpty();
    }

    @Test
    void backEndMustNeitherReceiveNorBeListed() {
        assertThat(violations(steps(received(BACK_END, 7, 1)))).containsExactly("I39");
        assertThat(violations(steps(listed(BACK_END)))).containsExactly("I39");
        assertThat(violations(steps(listed(ANN)))).isEmpty();
    }

    @Test
    void aCopyMustEqualItsRoom() {
        Steps original = steps(GoverningEvents.roomItem(Kind.ROOM_STORED, 1, 1, "new"));
        Steps copy = steps(GoverningEvents.roomItem(Kind.ROOM_COPIED, 1, 1, "new"));
        assertThat(violations(original, copy)).isEmpty();
        assertThat(violations(original)).containsExactly("I40");
        assertThat(violations(copy)).containsExactly("I40");
        assertThat(violations(original, steps(GoverningEvents.roomItem(Kind.ROOM_COPIED, 1, 1, "old"))))
                .containsExactly("I40");
    }

    @Test
    void onlyRequestsInACertainStateCountAsCoverage() {
        String none = "0 refused requests of suspended users on router 1 (of at least 1)";
        assertThat(check(BEGIN, SUSPEND, end(SUSPENDED)).governing().missing(1)).contains(none);
        assertThat(check(SUSPEND, BEGIN, end(SUSPENDED)).governing().missing(1))
                .doesNotContain(none)
                .contains("1 suspensions (of at least 3)");
    }
}
