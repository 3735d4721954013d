package io.peerlink.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.peerlink.protocol.v1.IntroduceResponse;
import io.peerlink.protocol.v1.RouterIdentity;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.identity.DataDirectory.Owner;
import io.peerlink.server.identity.StartRefusedException;
import io.peerlink.server.raft.RouterStatus;
import io.peerlink.server.raft.Stubs;
import io.peerlink.statemachine.Formats;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

final class RouterIdentityVerifierTest {
    private static final int OTHERS = 2;
    private static final OptionalLong EPOCH = OptionalLong.of(1_000);

    @TempDir
    private Path directory;

    private ServerConfig config;
    private DataDirectory data;
    private RouterIdentityVerifier identityVerifier;

    @BeforeEach
    void open() throws Exception {
        Path file = directory.resolve("n1.conf");
        Files.writeString(file, """
                peerlink {
                  cluster-id = acme
                  router-id = n1
                  data-dir = "%s/data"
                  routers = [
                    { id = n1, client = "127.0.0.1:1", raft = "127.0.0.1:11" }
                    { id = n2, client = "127.0.0.1:2", raft = "127.0.0.1:12" }
                    { id = n3, client = "127.0.0.1:3", raft = "127.0.0.1:13" }
                  ]
                }
                """.formatted(directory));
        config = ConfigLoader.load(Optional.of(file), Map.of());
        data = DataDirectory.open(config.dataDir(), "acme", "n1", false);
        data.claim();
        identityVerifier = new RouterIdentityVerifier(config, data, new RouterClient(Optional.empty()));
    }

    @Test
    void oneStaleRouterDoesNotStopAHealthyOne() {
        verifyBothOthers();
        assertThat(onResponse("n2", "acme", "another")).isEmpty();
        assertThat(onResponse("n2", "acme", "another"))
                .as("a repeated rejection counts once")
                .isEmpty();
    }

    @Test
    void majorityOfRejectionsStopsRouter() {
        verifyBothOthers();
        assertThat(onResponse("n2", "acme", "another")).isEmpty();
        assertThat(onResponse("n3", "acme", "another")).isPresent();
    }

    @Test
    void listenersDoNotOutvoteAHealthyRouter() {
        verifyBothOthers();
        assertThat(onResponse("l4", "acme", "another")).isEmpty();
        assertThat(onResponse("l5", "acme", "another")).isEmpty();
        assertThat(onResponse("n2", "acme", "another")).isEmpty();
    }

    @Test
    void aListenerStopsNoVoter() {
        assertThat(onResponse("l4", "acme", "another")).isEmpty();
    }

    @Test
    void onlyAMajorityOfOldVotersStopsARestoredRouter() throws IOException {
        DataDirectory.claimRestored(
                config.dataDir(), new Owner("acme", "n1", "restored", Owner.restoredUpTo(7, "digest")));
        Files.createDirectories(config.dataDir().resolve("raft/group/current/raft-meta"));
        data = DataDirectory.open(config.dataDir(), "acme", "n1", false);
        identityVerifier = new RouterIdentityVerifier(config, data, new RouterClient(Optional.empty()));

        assertThat(onResponse("n3", "acme", "another")).isEmpty();
        assertThat(data.knownRaftIds())
                .as("routers whose Raft requests it answers")
                .isEmpty();
        assertThat(onResponse("n2", "acme", "another")).isPresent();
    }

    @Test
    void aMajorityOfAnotherHistoryStopsTheRouter() {
        verifyBothOthers();
        assertThat(inNextEpoch("n2", "new disk")).isEmpty();
        assertThat(inNextEpoch("n3", "new disk").orElseThrow()).hasMessageContaining("n3 holds another history");
    }

    @Test
    void aRouterThatJoinsARestoredClusterMayHaveTheEpochOfTheBackup() {
        verifyBothOthers();
        assertThat(inNextEpoch("n2", "of-n2")).isEmpty();
        assertThat(inNextEpoch("n3", "of-n3")).isEmpty();
    }

    private Optional<StartRefusedException> inNextEpoch(String id, String incarnation) {
        IntroduceResponse.Builder response =
                response(id, "acme", "").toBuilder().setEpoch(EPOCH.getAsLong() + 1);
        response.getSelfBuilder().setIncarnation(incarnation);
        return identityVerifier.onResponse("127.0.0.1:" + id.substring(1), response.build(), status(""), EPOCH, OTHERS);
    }

    @Test
    void withdrawnRejectionDoesNotCount() {
        verifyBothOthers();
        assertThat(onResponse("n2", "acme", "another")).isEmpty();
        assertThat(onResponse("n2", "acme", data.owner().directoryId())).isEmpty();
        assertThat(onResponse("n3", "acme", "another")).isEmpty();
    }

    @Test
    void rejectionByLeaderStopsRouter() {
        verifyBothOthers();
        assertThat(identityVerifier.onResponse(
                        "127.0.0.1:2", response("n2", "acme", "another"), status("n2"), EPOCH, OTHERS))
                .isPresent();
    }

    @Test
    void ignoresRejectionsFromAnotherCluster() {
        assertThat(onResponse("n2", "other", "another")).isEmpty();
        assertThat(onResponse("n3", "other", "another")).isEmpty();
        assertThat(identityVerifier.onResponse(
                        "127.0.0.1:2", response("n2", "other", "another"), status("n2"), EPOCH, OTHERS))
                .isEmpty();
    }

    @Test
    void anOutdatedRouterStopsThisOneOnlyUntilTheClusterIsUpgraded() {
        IntroduceResponse old = response("n2", "acme", "");

        assertThat(identityVerifier.onOutdated("127.0.0.1:2", old, Formats.VERSION_0_7))
                .hasValueSatisfying(refusal -> assertThat(refusal.hint()).contains("stop all routers"));
        assertThat(identityVerifier.onOutdated("127.0.0.1:2", old, Formats.OLDEST_WRITTEN))
                .isEmpty();
    }

    @Test
    void firstRejectionStopsWipedRouter() {
        assertThat(onResponse("n2", "acme", "another")).isPresent();
    }

    /** This happens when a machine with data from an earlier cluster is switched on. */
    @Test
    void singleRejectionDoesNotStopRouterThatKnowsAMajority() {
        assertThat(onResponse("n2", "acme", data.owner().directoryId())).isEmpty();
        assertThat(onResponse("n3", "acme", "another")).isEmpty();
    }

    @Test
    void verifiesReplacementAtKnownAddress() {
        verifyBothOthers();
        assertThat(identityVerifier.isVerified("127.0.0.1:2", status("", "n2"))).isTrue();
        assertThat(identityVerifier.isVerified("127.0.0.1:2", status("", "n4"))).isFalse();

        IntroduceResponse successor = response("n4", "acme", data.owner().directoryId());
        assertThat(identityVerifier.onResponse("127.0.0.1:2", successor, status("", "n4"), EPOCH, OTHERS))
                .isEmpty();

        assertThat(identityVerifier.isVerified("127.0.0.1:2", status("", "n4"))).isTrue();
    }

    /** Otherwise the router would trust its own clock, and use it if it became leader right after joining. */
    @Test
    void joiningRouterIsNotTreatedAsSoleClock() {
        assertThat(identityVerifier.clocks(status(""), Stubs.history("n1")))
                .singleElement()
                .matches(CompletableFuture::isCompletedExceptionally);
        assertThat(identityVerifier.clocks(status("", "n1"), Stubs.history("n1")))
                .isEmpty();
    }

    @Test
    void warnsOnceOfAHostNameThatDoesNotResolve() {
        Logger logger = (Logger) LoggerFactory.getLogger(RouterIdentityVerifier.class);
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        logger.addAppender(events);
        try {
            identityVerifier.onFailure("n2:7401", new IOException(new UnknownHostException("n2")));
            identityVerifier.onFailure("n2:7401", new IOException(new UnknownHostException("n2")));
            identityVerifier.onFailure("n3:7401", new IOException("connection refused"));
        } finally {
            logger.detachAppender(events);
        }

        assertThat(events.list)
                .extracting(event -> event.getLevel() + " " + event.getFormattedMessage())
                .containsExactly("WARN at n2:7401: cannot resolve the host name");
    }

    private void verifyBothOthers() {
        assertThat(onResponse("n2", "acme", data.owner().directoryId())).isEmpty();
        assertThat(onResponse("n3", "acme", data.owner().directoryId())).isEmpty();
    }

    private Optional<?> onResponse(String id, String cluster, String known) {
        return identityVerifier.onResponse(
                "127.0.0.1:" + id.substring(1), response(id, cluster, known), status(""), EPOCH, OTHERS);
    }

    private static IntroduceResponse response(String id, String cluster, String known) {
        return IntroduceResponse.newBuilder()
                .setSelf(RouterIdentity.newBuilder()
                        .setClusterId(cluster)
                        .setRouterId(id)
                        .setRaftId(id)
                        .setIncarnation("of-" + id)
                        .setOrigin("new")
                        .setListener(id.startsWith("l"))
                        .setClientAddress("127.0.0.1:" + id.substring(1)))
                .setKnownIncarnation(known)
                .setMember(true)
                .build();
    }

    private static RouterStatus status(String leader) {
        return status(leader, "n2");
    }

    /** Returns a status in which {@code second} is the member at n2's address. */
    private static RouterStatus status(String leader, String second) {
        Optional<String> id = Optional.of(leader).filter(name -> !name.isEmpty());
        return new RouterStatus(
                RouterStatus.Role.FOLLOWER,
                1,
                id,
                id.map(name -> "127.0.0.1:" + name.substring(1)),
                1,
                1,
                0,
                1,
                0,
                List.of(new RouterStatus.Member(second, "127.0.0.1:2", "127.0.0.1:12")));
    }
}
