package io.peerlink.server.edge.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.edge.webhook.Rejections.Kind;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RejectionsTest {
    private static final int NEVER = 0;

    private final Rejections rejections = new Rejections();
    private final PeerTask task = new PeerTask("bob", 0);
    private boolean blocksMessage = true;
    private int posts;

    private boolean settles(String id, Kind kind, int status) {
        return rejections.settles(
                kind, PostResult.response(status, Duration.ZERO), task.count(id, status), blocksMessage);
    }

    /** Returns the attempts after which a new post is settled. */
    private int attempts(Kind kind, int status) {
        String id = "post" + posts++;
        return IntStream.rangeClosed(1, 100)
                .filter(attempt -> settles(id, kind, status))
                .findFirst()
                .orElse(NEVER);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # status, message, receipt or notice, notification; 0 is never
            204, 1, 1, 1
            422, 1, 1, 1
            413, 3, 3, 3
            400, 0, 3, 3
            415, 0, 3, 3
            404, 0, 9, 0
            500, 0, 9, 0
            0,   0, 0, 0
            307, 0, 0, 0
            401, 0, 0, 0
            410, 0, 0, 0
            429, 0, 0, 0
            503, 0, 0, 0
            """)
    void theStatusAndTheKindDecideTheAttempts(int status, int message, int incidental, int notification) {
        assertThat(Stream.of(Kind.values()).map(kind -> attempts(kind, status)))
                .containsExactly(message, incidental, incidental, notification);
    }

    @Test
    void onlyTheRefusalsOfTheSameMessageCount() {
        assertThat(Stream.of(413, 413).map(status -> settles("cancelled", Kind.MESSAGE, status)))
                .containsOnly(false);

        assertThat(Stream.of(413, 503, 413, 413).map(status -> settles("next", Kind.MESSAGE, status)))
                .containsExactly(false, false, false, true);
        assertThat(task.attempts()).isEqualTo(4);
        assertThat(attempts(Kind.MESSAGE, 413)).isEqualTo(3);
    }

    @Test
    void furtherReceiptsAreNotRetriedUntilOneIsAccepted() {
        assertThat(Stream.of(400, 400, 503, 204, 400).map(status -> attempts(Kind.RECEIPT, status)))
                .containsExactly(3, 1, NEVER, 1, 3);
    }

    @Test
    void aPossibleOutageCostsNoReceiptThatBlocksNothing() {
        blocksMessage = false;

        assertThat(attempts(Kind.RECEIPT, 500)).isEqualTo(NEVER);
    }

    @Test
    void receiptsNeitherHideNorInflateTheRejectedMessages() {
        attempts(Kind.MESSAGE, 422);
        attempts(Kind.RECEIPT, 204);
        attempts(Kind.MESSAGE, 413);
        attempts(Kind.RECEIPT, 422);
        assertThat(rejections.count()).isEqualTo(2);

        attempts(Kind.MESSAGE, 204);
        assertThat(rejections.count()).isZero();
    }
}
