package io.peerlink.server.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LeadershipProofTest {
    private final AtomicLong nanos = new AtomicLong();
    private final LeadershipProof proof = new LeadershipProof(others -> others.size() >= 2, nanos::get);
    private final FakeFollower n2 = new FakeFollower();
    private final FakeFollower n3 = new FakeFollower();
    private final FakeFollower n4 = new FakeFollower();

    /** A follower that only assigns request ids. */
    private static final class FakeFollower implements LeadershipProof.Follower {
        private long next;

        @Override
        public long ask() {
            return next;
        }

        /** Returns the id of a new request. */
        private long build() {
            return next++;
        }
    }

    @BeforeEach
    void fiveRouters() {
        proof.add("n2", n2);
        proof.add("n3", n3);
        proof.add("n4", n4);
    }

    @Test
    void needsMajorityForRequestsBuiltAfterCheckBegan() {
        long early = n2.build();
        CompletableFuture<Void> check = proof.ask();

        proof.accepted("n2", n2, early);
        proof.accepted("n3", n3, n3.build());
        assertThat(check).isNotDone();
        proof.accepted("n3", n3, n3.build());
        assertThat(check).as("one follower twice").isNotDone();
        proof.accepted("n4", n4, n4.build());

        assertThat(check).isCompleted();
    }

    @Test
    void earlierProofIsNotReused() {
        CompletableFuture<Void> first = proof.ask();
        acceptAll();
        assertThat(first).isCompleted();

        assertThat(proof.ask()).isNotDone();
    }

    @Test
    void checksDuringARoundWaitForNextRound() {
        CompletableFuture<Void> first = proof.ask();
        long early2 = n2.build();
        long early3 = n3.build();
        CompletableFuture<Void> second = proof.ask();
        CompletableFuture<Void> third = proof.ask();

        proof.accepted("n2", n2, early2);
        proof.accepted("n3", n3, early3);
        assertThat(first).isCompleted();
        assertThat(second).isNotDone();
        acceptAll();

        assertThat(second).isCompleted();
        assertThat(third).isCompleted();
    }

    @Test
    void ignoresRepliesToReplacedAppender() {
        long early = 0;
        for (int i = 0; i < 5; i++) {
            early = n2.build();
        }
        CompletableFuture<Void> check = proof.ask();
        proof.accepted("n3", n3, n3.build());
        FakeFollower again = new FakeFollower();
        proof.add("n2", again);

        proof.accepted("n2", n2, early + 1);
        assertThat(check).isNotDone();
        proof.accepted("n2", again, again.build());

        assertThat(check).isCompleted();
    }

    /** A round never finishes if its followers were removed. */
    @Test
    void timedOutRoundDoesNotBlockLaterChecks() {
        CompletableFuture<Void> first = proof.ask();
        CompletableFuture<Void> second = proof.ask();
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(LeadershipProof.LIMIT_MS));

        CompletableFuture<Void> third = proof.ask();
        acceptAll();

        assertThat(first).isNotDone();
        assertThat(second).isCompleted();
        assertThat(third).isCompleted();
    }

    @Test
    void singleRouterIsProvenImmediately() {
        assertThat(new LeadershipProof(others -> true, nanos::get).ask()).isCompleted();
    }

    private void acceptAll() {
        proof.accepted("n2", n2, n2.build());
        proof.accepted("n3", n3, n3.build());
        proof.accepted("n4", n4, n4.build());
    }

    @Test
    void roundsOverlapIfTheMajorityIsDistant() {
        CompletableFuture<Void> measured = proof.ask();
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(80));
        acceptAll();
        assertThat(measured).isCompleted();

        CompletableFuture<Void> first = proof.ask();
        long early2 = n2.build();
        long early3 = n3.build();
        CompletableFuture<Void> second = proof.ask();
        long late2 = n2.build();
        long late3 = n3.build();

        proof.accepted("n2", n2, early2);
        proof.accepted("n3", n3, early3);
        assertThat(first).isCompleted();
        assertThat(second).isNotDone();
        proof.accepted("n2", n2, late2);
        proof.accepted("n3", n3, late3);
        assertThat(second).isCompleted();
    }
}
