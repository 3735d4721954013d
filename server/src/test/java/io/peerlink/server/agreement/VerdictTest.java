package io.peerlink.server.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the majority vote that identifies a diverged router. */
final class VerdictTest {
    private static final ByteString A = ByteString.copyFromUtf8("a");
    private static final ByteString B = ByteString.copyFromUtf8("b");
    private static final ByteString C = ByteString.copyFromUtf8("c");

    @Test
    void sameStatesAgree() {
        assertThat(Verdict.of(A, List.of(A, A), 3, true)).isEqualTo(Verdict.AGREED);
        assertThat(Verdict.of(A, List.of(), 3, true))
                .as("no other router responds")
                .isEqualTo(Verdict.AGREED);
        assertThat(Verdict.of(A, List.of(), 1, true)).isEqualTo(Verdict.AGREED);
    }

    @Test
    void minorityOfOneHasDiverged() {
        assertThat(Verdict.of(A, List.of(B, B), 3, true)).isEqualTo(Verdict.SELF_DIVERGED);
        assertThat(Verdict.of(B, List.of(B, A), 3, true)).isEqualTo(Verdict.OTHER_DIVERGED);
    }

    @Test
    void tieIsUndecided() {
        assertThat(Verdict.of(A, List.of(B), 3, true))
                .as("the third does not answer")
                .isEqualTo(Verdict.UNDECIDED);

        assertThat(Verdict.of(A, List.of(A, B, B), 5, true)).isEqualTo(Verdict.UNDECIDED);
    }

    @Test
    void everyRouterHasDivergedIfNoMajorityExists() {
        assertThat(Verdict.of(A, List.of(B, C), 3, true)).isEqualTo(Verdict.SELF_DIVERGED);
        assertThat(Verdict.of(A, List.of(B), 2, true)).isEqualTo(Verdict.SELF_DIVERGED);
    }

    @Test
    void aListenersOwnHashIsNoVote() {
        assertThat(Verdict.of(A, List.of(A, B, B), 3, false)).isEqualTo(Verdict.SELF_DIVERGED);
        assertThat(Verdict.of(A, List.of(B), 1, false)).isEqualTo(Verdict.SELF_DIVERGED);
        assertThat(Verdict.of(A, List.of(A, B), 3, false)).isEqualTo(Verdict.UNDECIDED);
    }
}
