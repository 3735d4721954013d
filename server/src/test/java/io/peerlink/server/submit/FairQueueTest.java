package io.peerlink.server.submit;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.AdvanceCursor;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.SessionRequests;
import io.peerlink.server.submit.FairQueue.Pending;
import io.peerlink.statemachine.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class FairQueueTest {
    private static final int LIMIT = 1 << 20;
    private static final int MANY = 1_000_000;
    private static final int TURN = FairQueue.QUANTUM_BYTES;

    private final AtomicLong nowMs = new AtomicLong(FairQueue.SOLE_SOURCE_MS);
    private final FairQueue queue = new FairQueue(LIMIT, () -> Instant.ofEpochMilli(nowMs.get()));

    @Test
    void servesSourcesRoundRobinInFifoOrder() {
        add("flood", TURN);
        add("flood", TURN);
        add("flood", TURN);
        add("a", 100);
        add("b", 100);
        add("a", 101);
        becomeSoleSource();

        assertThat(take(MANY, MANY))
                .containsExactly("flood " + TURN, "a 100", "a 101", "b 100", "flood " + TURN, "flood " + TURN);
        assertThat(queue.waiting()).isZero();
        assertThat(queue.waitingBytes()).isZero();
    }

    @Test
    void newSourceGetsIntoNextEntry() {
        for (int i = 0; i < 40; i++) {
            add("flood", TURN / 4);
        }
        becomeSoleSource();
        assertThat(take(2 * TURN, MANY)).hasSize(8);
        add("late", 100);
        becomeSoleSource();

        assertThat(take(2 * TURN, MANY)).hasSize(9).contains("late 100");
    }

    @Test
    void deficitCarriesOverToLaterTurns() {
        add("large", 3 * TURN);
        add("large", 10);
        for (int i = 0; i < 8; i++) {
            add("small", TURN / 2);
        }
        becomeSoleSource();

        assertThat(take(MANY, MANY).indexOf("large 10"))
                .as("after three turns of the other")
                .isEqualTo(7);
    }

    @Test
    void groupedCommandsShareAnEntry() {
        queue.add(pending("a", TURN, true));
        queue.add(pending("a", TURN, true));
        queue.add(pending("a", TURN, false));
        add("b", 100);

        assertThat(take(1, 1)).hasSize(3);
        assertThat(take(1, 1)).containsExactly("b 100");
    }

    @Test
    void competingSourceIsHeldWhileItsShareIsInFlight() {
        for (int i = 0; i < 4; i++) {
            add("flood", TURN);
        }
        add("other", 100);
        List<Pending> entry = queue.take(MANY, MANY);
        assertThat(names(entry)).containsExactly("flood " + TURN, "other 100", "flood " + TURN);
        assertThat(queue.waiting()).as("all that is left is held").isZero();
        add("flood", 1);
        add("other", 50);
        assertThat(queue.waitingBytes()).isEqualTo(50);
        assertThat(take(MANY, MANY)).containsExactly("other 50");

        queue.completed(entry);

        assertThat(queue.waiting()).isEqualTo(3);
        assertThat(queue.waitingBytes()).isEqualTo(2 * TURN + 1);
        becomeSoleSource();
        assertThat(take(MANY, MANY)).hasSize(3);
    }

    @Test
    void commandsOfHeldLaneDoNotCountAsWaiting() {
        add("other", 100);
        add("flood", FairQueue.SHARE_BYTES);
        List<Pending> entry = queue.take(MANY, MANY);
        assertThat(entry).hasSize(2);
        queue.settled(entry);

        add("flood", TURN);
        assertThat(queue.waiting())
                .as("a held lane must not trigger an empty entry")
                .isZero();

        queue.completed(entry);
        assertThat(take(MANY, MANY)).containsExactly("flood " + TURN);
    }

    @Test
    void confirmationsDoNotCountAsCompetingSources() {
        for (int i = 0; i < 4; i++) {
            add("flood", TURN);
        }
        becomeSoleSource();
        confirm("other");
        assertThat(take(MANY, MANY)).hasSize(5);
    }

    @Test
    void countsEachSourceWithQueuedRequestsOnce() {
        add("a", 10);
        add("a", 10);
        add("b", 10);
        confirm("c");
        assertThat(queue.senders()).isEqualTo(2);

        assertThat(take(MANY, 1)).containsExactly("a 10");
        assertThat(queue.senders()).isEqualTo(2);
        assertThat(take(MANY, MANY)).hasSize(3);
        assertThat(queue.senders()).isZero();

        add("a", 10);
        queue.takeAll();
        assertThat(queue.senders()).isZero();
    }

    @Test
    void takeAllIncludesHeldLanes() {
        add("other", 100);
        for (int i = 0; i < 4; i++) {
            add("flood", TURN);
        }
        List<Pending> entry = queue.take(MANY, MANY);
        List<Pending> rest = queue.takeAll();
        assertThat(rest).hasSize(2);
        queue.settled(rest);
        queue.completed(entry);
        queue.settled(entry);
        assertThat(queue.isSettled()).isTrue();
        assertThat(queue.waitingBytes()).isZero();
        assertThat(queue.waiting()).isZero();
    }

    @Test
    void sourceIsLimitedToRemainingFreeBytes() {
        assertThat(queue.hasRoom("flood")).isTrue();
        add("flood", LIMIT / 2);
        assertThat(queue.hasRoom("flood")).isFalse();
        assertThat(queue.hasRoom("other")).isTrue();
        add("other", LIMIT / 4);
        assertThat(queue.hasRoom("other")).isFalse();
        assertThat(queue.hasRoom("third")).isTrue();

        List<Pending> entry = queue.takeAll();
        assertThat(queue.hasRoom("flood"))
                .as("dequeued commands are still unsettled")
                .isFalse();
        queue.settled(entry);
        assertThat(queue.hasRoom("flood")).isTrue();
        assertThat(queue.isSettled()).isTrue();
    }

    private void add(String source, int bytes) {
        queue.add(pending(source, bytes, false));
    }

    private void confirm(String source) {
        Command ack = Command.newBuilder()
                .setAdvanceCursor(AdvanceCursor.getDefaultInstance())
                .build();
        queue.add(new Pending(source, new Submission(ack, new IgnoredOutcome()), 10, false));
    }

    private static Pending pending(String source, int bytes, boolean withNext) {
        Command command = Command.newBuilder()
                .setSessionRequests(SessionRequests.getDefaultInstance())
                .build();
        return new Pending(source, new Submission(command, new IgnoredOutcome()), bytes, withNext);
    }

    /** Advances the clock until the flooding source counts as the sole source. */
    private void becomeSoleSource() {
        nowMs.addAndGet(FairQueue.SOLE_SOURCE_MS);
    }

    private List<String> take(int bytes, int commands) {
        return names(queue.take(bytes, commands));
    }

    private static List<String> names(List<Pending> entry) {
        return entry.stream()
                .map(pending -> pending.source() + " " + pending.bytes())
                .toList();
    }

    private static final class IgnoredOutcome implements OutcomeCallback {
        @Override
        public void onOutcome(Outcome outcome) {}

        @Override
        public void onUnknown(String reason, Optional<String> leaderAddress) {}
    }
}
