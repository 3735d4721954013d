package io.peerlink.server.edge.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CursorAcksTest {
    private final List<String> log = new ArrayList<>();
    private final CursorAcks acks = new CursorAcks(new CursorAcks.Log() {
        @Override
        public void submit(long sequence, boolean mayWait) {
            log.add("ack " + sequence);
        }

        @Override
        public void release() {}
    });

    /** A leader change can lose an ack that is in flight. A mark that committed without it would skip the ack's messages. */
    @Test
    void readMarkWaitsUntilEveryEarlierAckIsCommitted() {
        acks.add(1, true);
        acks.add(2, true);
        acks.runAfterAcks(() -> log.add("mark"));
        assertThat(log).doesNotContain("mark");

        acks.advanced(1, 1);
        assertThat(log).containsExactly("ack 1", "ack 2");

        acks.advanced(2, 2);
        assertThat(log).containsExactly("ack 1", "ack 2", "mark");
    }

    @Test
    void readMarkRunsAtOnceWithoutAnAckInFlight() {
        acks.add(1, true);
        acks.advanced(1, 1);
        acks.runAfterAcks(() -> log.add("mark"));

        assertThat(log).containsExactly("ack 1", "mark");
    }

    /** The cursor of a receipts-only session stops before an unconfirmed message. */
    @Test
    void ackEndsWhenCursorStopsAdvancing() {
        acks.add(5, true);
        acks.advanced(5, 3);
        acks.advanced(5, 3);
        assertThat(log).containsExactly("ack 5", "ack 5");

        acks.add(7, true);
        assertThat(log).containsExactly("ack 5", "ack 5", "ack 7");
    }
}
