package io.peerlink.server.edge.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.edge.protocol.RouterException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A cursor is refused with {@code BAD_ID}, or survives a round trip and names no negative position. */
final class InboxCursorFuzzTest {
    private static final String OWN =
            InboxCursor.start("alice", false, 0).toString().replaceFirst("-.*", "-");

    @FuzzTest
    void isParsedOrRefused(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        for (String candidate : List.of(text, OWN + text)) {
            try {
                InboxCursor cursor = InboxCursor.parse("alice", candidate);
                assertThat(cursor.sequence()).isNotNegative();
                assertThat(InboxCursor.parse("alice", cursor.toString())).isEqualTo(cursor);
            } catch (RouterException refusal) {
                assertThat(refusal.error().getCode()).isEqualTo(ErrorCode.BAD_ID);
            }
        }
    }
}
