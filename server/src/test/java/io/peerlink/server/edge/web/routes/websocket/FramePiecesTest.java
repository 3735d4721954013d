package io.peerlink.server.edge.web.routes.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class FramePiecesTest {
    @Test
    void shortFrameIsUnchangedExceptForAttached() {
        assertThat(FramePieces.split("{}", false)).containsExactly("{}");
        assertThat(FramePieces.split("{}", true)).containsExactly(".{}");
    }

    @Test
    void eachPieceIsValidTextOnItsOwn() {
        String frame = "{" + "🙂".repeat(5_000) + "}";

        List<String> pieces = FramePieces.split(frame, false);

        assertThat(pieces).map(piece -> piece.charAt(0)).containsExactly('+', '+', '.');
        assertThat(pieces).allMatch(piece -> StandardCharsets.UTF_8.newEncoder().canEncode(piece));
        assertThat(pieces.stream().map(piece -> piece.substring(1)).collect(Collectors.joining()))
                .isEqualTo(frame);
    }
}
