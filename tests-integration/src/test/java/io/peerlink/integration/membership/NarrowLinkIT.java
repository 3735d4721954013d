package io.peerlink.integration.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.integration.support.Incompressible;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;
import io.peerlink.integration.support.ThrottledLink;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A follower restarts behind a narrow link, and catches up from the log while a load takes half of that link. */
@Tag("parallel")
@Tag("extended")
final class NarrowLinkIT {
    private static final int LOAD_PERIOD_MS = 200;

    @RegisterExtension
    static final TestCluster CLUSTER =
            TestCluster.ofThree().with("bind-host = \"127.0.0.1\"").with("limits.body-bytes = 1 MiB");

    private final AtomicLong written = new AtomicLong();

    /** In the second case, one entry alone takes longer than Ratis' timeout of 3 s. */
    @ParameterizedTest
    @CsvSource({"1000000, 48, 250000", "200000, 1, 1000000"})
    void theLinkCarriesEachEntryOnce(int bytesPerSecond, int missed, int bodyBytes) throws IOException {
        LocalRouter slow = CLUSTER.follower();
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try (ThrottledLink link = new ThrottledLink(slow.raftAddress(), bytesPerSecond, 0, Duration.ZERO)) {
            CLUSTER.routers().forEach(LocalRouter::stop);
            route(slow.raftAddress(), link.address());
            CLUSTER.routers().stream().filter(router -> !router.equals(slow)).forEach(LocalRouter::start);
            LocalRouter leader = CLUSTER.leader();
            try (TestPeer writer = CLUSTER.peer("writer" + missed);
                    TestPeer absent = CLUSTER.peer("absent" + missed)) {
                absent.leave();
                long beforeBodies = CLUSTER.info(leader).log().committed();
                for (int i = 0; i < missed; i++) {
                    send(writer, absent, bodyBytes);
                }
                long term = CLUSTER.info(leader).term();
                int logged = Files.readString(slow.log()).length();
                long carriedAtStart = link.forwardedBytes();
                slow.start();
                // Until the leader has found the end of the follower's log, the follower can reject entries.
                await("the follower accepts entries").until(() -> applied(slow) >= beforeBodies);
                long carriedBefore = link.forwardedBytes();
                int loadBytes = bytesPerSecond / 2 * LOAD_PERIOD_MS / 1_000;
                timer.scheduleWithFixedDelay(
                        () -> send(writer, absent, loadBytes), 0, LOAD_PERIOD_MS, TimeUnit.MILLISECONDS);

                AtomicLong committed = new AtomicLong(Long.MAX_VALUE);
                await("the follower is less than a second behind")
                        .pollInterval(Duration.ofSeconds(1))
                        .until(() -> applied(slow)
                                >= committed.getAndSet(
                                        CLUSTER.info(leader).log().committed()));

                assertThat(link.forwardedBytes() - carriedBefore).isLessThan(written.get() * 12 / 10);
                assertThat(link.forwardedBytes() - carriedAtStart)
                        .as("all bytes, which may include one rejected entry")
                        .isLessThan((written.get() + bodyBytes) * 12 / 10);
                assertThat(CLUSTER.info(leader).term()).isEqualTo(term);
                assertThat(Files.readString(slow.log()).substring(logged)).doesNotContain("starting an election");
                timer.shutdown();
                CLUSTER.awaitEqualContent();
            } finally {
                timer.shutdownNow();
                CLUSTER.routers().forEach(LocalRouter::stop);
                route(link.address(), slow.raftAddress());
            }
        }
    }

    private static long applied(LocalRouter router) {
        return CLUSTER.find(router).map(info -> info.log().applied()).orElse(0L);
    }

    private void send(TestPeer from, TestPeer to, int bytes) {
        written.addAndGet(bytes);
        from.client().send(OutgoingMessage.bytes(to.name(), Incompressible.bytes(bytes), "application/octet-stream"));
    }

    private static void route(String address, String replacement) throws IOException {
        for (LocalRouter router : CLUSTER.routers()) {
            Files.writeString(router.config(), Files.readString(router.config()).replace(address, replacement));
        }
    }
}
