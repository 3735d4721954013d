package io.peerlink.server.agreement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.raft.RouterStatus;
import io.peerlink.server.raft.RouterStatus.Member;
import io.peerlink.server.raft.RouterStatus.Role;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Effect.StateCompared;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ReplicaAgreementTest {
    private static final ByteString OWN = ByteString.copyFromUtf8("own");
    private static final ByteString THEIRS = ByteString.copyFromUtf8("theirs");

    private static RouterStatus follower() {
        // The listeners share the wrong state, and must not outvote the two healthy voters.
        List<Member> members = Stream.of("n1", "n2", "n3", "l1", "l2")
                .map(id -> new Member(id, id, id, id, id.startsWith("l")))
                .toList();
        return new RouterStatus(Role.FOLLOWER, 1, Optional.of("n2"), Optional.of("n2"), 9, 9, 0, 9, 0, members);
    }

    @Test
    void reportsDivergenceAfterTwoMismatches() {
        Queue<String> reasons = new ConcurrentLinkedQueue<>();
        ReplicaAgreement.Sources sources =
                new ReplicaAgreement.Sources("n1", ReplicaAgreementTest::follower, index -> Optional.of(OWN));
        try (CommandBatcher batcher = new CommandBatcher(
                        batch -> new CompletableFuture<>(),
                        ConfigLoader.load(Optional.empty(), Map.of()).raft(),
                        InstantSource.system());
                ReplicaAgreement agreement = new ReplicaAgreement(
                        sources,
                        batcher,
                        (router, index) ->
                                CompletableFuture.completedFuture(Optional.of(router.listener() ? OWN : THEIRS)),
                        (why, cause) -> reasons.add(why))) {
            agreement.onCompared(new StateCompared(7, THEIRS, Optional.of(OWN)));
            agreement.onCompared(new StateCompared(8, THEIRS, Optional.of(OWN)));
            await().until(() -> !reasons.isEmpty());
            assertThat(reasons).containsExactly("after entry 8 this router's state does not match any majority");
        }
    }
}
