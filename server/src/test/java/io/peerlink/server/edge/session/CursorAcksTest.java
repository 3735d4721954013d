package io.peerlink.server.edge.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

final class CursorAcksTest {
    private static final Duration JOIN_TIMEOUT = Duration.ofMillis(200);

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final CursorAcks acks = new CursorAcks(this::append);
    private final Thread mark = new Thread(() -> acks.runAfterAcks(() -> log.add("mark")), "mark");

    private void append(CursorAcks.Ack ack) {
        if (ack.sequence() == 2) {
            // Send a read mark just as the replies thread is about to submit the confirmation that it depends on.
            mark.start();
            try {
                mark.join(JOIN_TIMEOUT.toMillis());
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
        log.add("ack " + ack.sequence());
    }

    /** If the mark overtook the confirmation, it would be refused with NOT_DELIVERED. The torture test found this with seed 77. */
    @Test
    void aReadMarkDoesNotOvertakeTheConfirmationBeforeIt() throws InterruptedException {
        acks.add(1, true);
        acks.add(2, true);
        acks.advanced(new CursorAcks.Ack(1, false), 1);
        mark.join();

        assertThat(log).containsExactly("ack 1", "ack 2", "mark");
    }

    /** The cursor of a receipts-only session stops before an unconfirmed message. */
    @Test
    void ackEndsWhenCursorStopsAdvancing() {
        acks.add(5, true);
        acks.advanced(new CursorAcks.Ack(5, false), 3);
        acks.advanced(new CursorAcks.Ack(5, false), 3);
        assertThat(log).containsExactly("ack 5", "ack 5");

        acks.add(7, true);
        assertThat(log).containsExactly("ack 5", "ack 5", "ack 7");
    }
}
