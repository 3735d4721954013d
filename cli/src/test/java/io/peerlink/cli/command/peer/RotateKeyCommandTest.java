package io.peerlink.cli.command.peer;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import org.junit.jupiter.api.Test;

final class RotateKeyCommandTest {
    private final PeerLinkException unknown = error(ErrorCode.OUTCOME_UNKNOWN);
    private final PeerLinkException wrongKey = error(ErrorCode.WRONG_KEY);
    private final PeerLinkException unavailable = error(ErrorCode.UNAVAILABLE);

    @Test
    void rotationSucceedsIfTheNewKeyAttaches() {
        assertThatCode(() -> RotateKeyCommand.requireDone(unknown, () -> {})).doesNotThrowAnyException();
        assertThatCode(() -> RotateKeyCommand.requireDone(wrongKey, () -> {})).doesNotThrowAnyException();
    }

    @Test
    void reportsTheMostAccurateErrorIfTheNewKeyCannotAttach() {
        assertThatThrownBy(() -> RotateKeyCommand.requireDone(unknown, () -> fail(wrongKey)))
                .isSameAs(unknown);
        assertThatThrownBy(() -> RotateKeyCommand.requireDone(unknown, () -> fail(unavailable)))
                .isSameAs(unknown);
        assertThatThrownBy(() -> RotateKeyCommand.requireDone(wrongKey, () -> fail(unavailable)))
                .isSameAs(unavailable);
        assertThatThrownBy(() -> RotateKeyCommand.requireDone(unavailable, () -> fail(wrongKey)))
                .isSameAs(unavailable);
    }

    private static void fail(PeerLinkException error) {
        throw error;
    }

    private static PeerLinkException error(ErrorCode code) {
        return new PeerLinkException(code, "on purpose", "", false);
    }
}
