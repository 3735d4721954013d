package io.peerlink.server.edge.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class OperatorChallengesTest {
    private final AtomicLong now = new AtomicLong(-5);
    private final OperatorChallenges challenges = new OperatorChallenges(new Random(1), now::get);

    @Test
    void challengeIsSingleUseAndExpires() {
        ByteString challenge = challenges.issue();
        now.addAndGet(TimeUnit.SECONDS.toNanos(29));
        assertThat(challenges.isValid(challenge)).isTrue();
        assertThat(challenges.use(challenge)).isTrue();
        assertThat(challenges.isValid(challenge)).isFalse();
        assertThat(challenges.use(challenge)).isFalse();

        ByteString late = challenges.issue();
        now.addAndGet(TimeUnit.SECONDS.toNanos(31));
        assertThat(challenges.isValid(late)).isFalse();
    }

    @Test
    void challengeCannotBeForged() {
        ByteString challenge = challenges.issue();
        for (int i = 0; i < challenge.size(); i++) {
            byte[] changed = challenge.toByteArray();
            changed[i] ^= 1;
            assertThat(challenges.isValid(ByteString.copyFrom(changed))).isFalse();
        }
        assertThat(challenges.isValid(challenge.substring(1))).isFalse();
        assertThat(challenges.isValid(new OperatorChallenges(new Random(2), now::get).issue()))
                .as("issued by another router, or before a restart")
                .isFalse();
    }

    @Test
    void floodDoesNotEvictValidChallenges() {
        ByteString operators = challenges.issue();
        for (int i = 0; i < 100_000; i++) {
            challenges.issue();
        }
        assertThat(challenges.isValid(operators)).isTrue();
    }
}
