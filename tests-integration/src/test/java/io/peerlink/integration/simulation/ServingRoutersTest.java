package io.peerlink.integration.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.client.identity.Identity;
import io.peerlink.integration.torture.history.Names;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Checks the invariants that have a time limit or need a rare order of events. Each scenario must also fail with its planted bug. */
final class ServingRoutersTest {
    private static final long MILLI = 1_000_000;
    private static final int SEEDS = 5;
    private static final Databases DATABASES = new Databases();
    private static final List<Identity> IDENTITIES = IntStream.range(0, 3)
            .mapToObj(peer -> Identity.generate(Names.peer(peer)))
            .toList();

    /** Three routers with one peer each. The first router leads. */
    private static final class Scene {
        private final Scheduler scheduler;
        private final Network network;
        private final Cluster cluster;
        private final List<VirtualPeer> peers = new ArrayList<>();

        Scene(long seed, @Nullable Bug bug) {
            RememberedSignatures.use();
            DATABASES.giveBack();
            scheduler = new Scheduler(seed, new Trace(null));
            network = new Network(scheduler, new Network.Conditions(MILLI, MILLI, 10, bug));
            cluster = new Cluster(
                    new Plan(3, 3, 0, 0, 0, Set.of(), 0, Duration.ofDays(1), network.conditions()),
                    network,
                    DATABASES,
                    bug);
            cluster.raft().setSteady();
            cluster.raft().elect(replica(0));
            pass(2_000);
            VirtualPeer.Habits habits = new VirtualPeer.Habits(200, false, Integer.MAX_VALUE, 30_000, 1_500, 1_000);
            for (int i = 0; i < 3; i++) {
                peers.add(new VirtualPeer(
                        i,
                        IDENTITIES.get(i),
                        new VirtualPeer.World(
                                scheduler, network, List.of(replica(i).address()), event -> {}, habits, bug)));
            }
            peers.forEach(VirtualPeer::arrive);
            pass(1_500 + scheduler.random().nextInt(500));
            assertThat(cluster.routers()).extracting(VirtualRouter::sessions).containsOnly(1);
        }

        Replica replica(int number) {
            return cluster.replicas().get(number);
        }

        void pass(long millis) {
            long until = scheduler.now() + millis * MILLI;
            while (scheduler.step(until)) {
                // Run the next task.
            }
        }
    }

    @AfterAll
    static void closeDatabases() {
        DATABASES.close();
    }

    private static void holdsUnless(Bug bug, String invariant, Consumer<Scene> scenario) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            Scene scene = new Scene(seed, null);
            scenario.accept(scene);
            assertThat(scene.scheduler.trace().complaint()).isEmpty();
        }
        assertThatThrownBy(() -> {
                    for (int seed = 1; seed <= SEEDS; seed++) {
                        scenario.accept(new Scene(seed, bug));
                    }
                })
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(invariant);
    }

    @Test
    void electionUnderTwoSecondsEndsNoStream() {
        holdsUnless(Bug.NO_HOLDING, "I32", scene -> {
            scene.cluster.raft().deposeIfLeader(scene.replica(0));
            scene.peers.forEach(peer -> peer.send(Names.direct(peer.number(), 0), Names.peer(0), 40, 0, 0));
            scene.pass(1_400);
            scene.replica(0).lag(550 * MILLI, false);
            scene.cluster.raft().elect(scene.replica(1));
            scene.pass(6_000);

            assertThat(scene.peers)
                    .extracting(VirtualPeer::losses)
                    .as("I32 seamless elections")
                    .containsOnly(0);
            assertThat(scene.peers).allMatch(VirtualPeer::isSettled);
        });
    }

    @Test
    void routerThatIsCutOffEndsItsSessionsAndPresenceConverges() {
        holdsUnless(Bug.NEVER_STALE, "I33", scene -> {
            scene.peers.get(2).pause(15_000 * MILLI);
            scene.cluster.isolate(scene.replica(2), 12_000 * MILLI);
            scene.pass(3_250);
            assertThat(scene.cluster.routers())
                    .extracting(VirtualRouter::sessions)
                    .as("I33 stale routers")
                    .containsExactly(1, 1, 0);

            scene.pass(6_000);
            assertThat(scene.cluster.routers()).noneMatch(router -> router.seesOnline(Names.peer(2)));
            scene.pass(10_000);
            assertThat(scene.cluster.routers())
                    .allMatch(router -> router.seesOnline(Names.peer(2)) && router.seesOnline(Names.peer(0)));
        });
    }

    @Test
    void abandonedAttachThatCommitsLateDoesNotRefuseTheClient() {
        holdsUnless(Bug.LATE_ATTACH_IS_FATAL, VirtualPeer.NO_FALSE_REFUSAL, scene -> {
            scene.network.tunnels().silence("n3", "n1", 2_400 * MILLI);
            scene.network.reset(1);
            scene.pass(30_000);

            assertThat(scene.scheduler.trace().complaint()).isEmpty();
            assertThat(scene.peers).allMatch(VirtualPeer::isSettled);
        });
    }
}
