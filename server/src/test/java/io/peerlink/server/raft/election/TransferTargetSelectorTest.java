package io.peerlink.server.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;

final class TransferTargetSelectorTest {
    private static final RaftPeerId N1 = RaftPeerId.valueOf("n1");
    private static final RaftPeerId N2 = RaftPeerId.valueOf("n2");
    private static final RaftPeerId N3 = RaftPeerId.valueOf("n3");

    private final TransferTargetSelector followers = new TransferTargetSelector();

    @Test
    void followerThatFellOutOfSyncRanksLower() {
        followers.sample(Set.of(N1, N2, N3));
        followers.sample(Set.of(N1, N3));
        followers.sample(Set.of(N1, N2, N3));

        assertThat(followers.ranked(List.of(N2, N3))).containsExactly(N3, N2);
    }

    @Test
    void forgetsSamplesFromEarlierTerm() {
        followers.sample(Set.of(N1, N3));
        followers.sample(Set.of(N1));
        followers.sample(Set.of(N1, N2));

        assertThat(followers.ranked(List.of(N3, N2))).containsExactly(N2, N3);
    }

    @Test
    void tiesKeepTheirOrder() {
        assertThat(followers.ranked(List.of(N2, N1, N3))).containsExactly(N2, N1, N3);
    }
}
