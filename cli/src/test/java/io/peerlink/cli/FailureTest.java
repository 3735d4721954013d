package io.peerlink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.error.Failure;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FailureTest {
    @ParameterizedTest
    @CsvSource({
        "UNKNOWN_NAME, 3", "NAME_TAKEN, 4", "GROUP_EXISTS, 4", "UNAVAILABLE, 5", "NOT_LEADER, 5",
        "OUTCOME_UNKNOWN, 6", "WRONG_KEY, 7", "NOT_A_MEMBER, 7", "BAD_NAME, 2", "INTERNAL, 1"
    })
    void refusalsHaveTheirExitCodes(ErrorCode code, int exitCode) {
        Failure failure = Failure.of(new CompletionException(new PeerLinkException(code, "why", "what to do", false)));

        assertThat(failure.exitCode().number()).isEqualTo(exitCode);
        assertThat(failure.code()).isEqualTo(code.name());
        assertThat(failure.hint()).isEqualTo("what to do");
    }
}
