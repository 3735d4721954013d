package io.peerlink.integration.relay;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.ClusterClient;
import io.peerlink.client.admin.InviteInfo;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.Clusters;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RawSession;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.protocol.v1.WebhookSelection;
import io.peerlink.protocol.v1.WebhooksGrpc;
import io.peerlink.statemachine.Formats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Clients that talk only to a follower. */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(3)
final class RelayIT {

    private static final Identity OPERATOR = Identity.generate("ann");

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree().operatedBy(OPERATOR);

    @TempDir
    private Path directory = Path.of("");

    @Test
    void aClusterServesOnEveryRouterBeforeAllMembersHaveStarted() {
        try (LocalCluster cluster = Clusters.inThisJvm(LocalCluster.prepare(Distribution.home(), directory, 3, ""));
                ClusterClient status = new ClusterClient(PATIENCE)) {
            List<LocalRouter> majority = cluster.routers().subList(0, 2);
            majority.forEach(LocalRouter::start);
            for (LocalRouter router : majority) {
                await().atMost(PATIENCE)
                        .ignoreExceptions()
                        .until(() -> Scrape.get(router, "/readyz").statusCode() == 200);

                assertThat(status.logFormats(router.clientAddress()).inForce()).isEqualTo(Formats.OLDEST_WRITTEN);
                try (RawSession session = RawSession.open(router.clientAddress())) {
                    assertThat(session.attach(Identity.generate("at-" + router.id()))
                                    .getServingRouterId())
                            .isEqualTo(router.id());
                }
            }
        }
    }

    @Test
    void aFrozenLeaderLeavesTheOutcomeOfARelayedWriteUnknown() {
        LocalRouter leader = CLUSTER.leader();
        LocalRouter follower = CLUSTER.follower();
        try (RawSession session = RawSession.open(follower.clientAddress())) {
            Metadata headers = new Metadata();
            headers.put(
                    Metadata.Key.of("peerlink-session", Metadata.ASCII_STRING_MARSHALLER),
                    session.attach(Identity.generate("frozen")).getSessionToken());
            WebhooksGrpc.WebhooksFutureStub webhooks = WebhooksGrpc.newFutureStub(ClientInterceptors.intercept(
                    session.channel(), MetadataUtils.newAttachHeadersInterceptor(headers)));

            CLUSTER.pause(leader);
            Future<?> write = webhooks.removeWebhook(WebhookSelection.getDefaultInstance());
            Future<?> read = webhooks.getWebhook(WebhookSelection.getDefaultInstance());

            assertThat(read).failsWithin(PATIENCE).withThrowableThat().withMessageContaining("NOT_LEADER");
            assertThat(write).failsWithin(PATIENCE).withThrowableThat().withMessageContaining("OUTCOME_UNKNOWN");
        } finally {
            // A resumed leader could still be deposed during the next test.
            CLUSTER.resume(leader);
            CLUSTER.kill(leader);
        }
    }

    @Test
    void operatorsAdministerEveryRouterThroughOneFollower() throws IOException {
        LocalRouter leader = CLUSTER.leader();
        LocalRouter follower = CLUSTER.follower();
        List<String> servers = List.of(follower.clientAddress());
        ClusterAdmin admin = new ClusterAdmin(servers, PATIENCE, CLUSTER.trust(), Optional.of(OPERATOR));
        assertThat(admin.leaderRoute()).isEqualTo(follower.clientAddress() + "/" + leader.id());

        admin.createInvite(Optional.of("guest"), Duration.ofHours(1));
        assertThat(admin.invites())
                .singleElement()
                .extracting(InviteInfo::operator)
                .isEqualTo("ann");
        assertThat(audit(leader)).contains("CreateInvite");
        assertThat(audit(follower)).doesNotContain("CreateInvite");
        assertThatThrownBy(() -> new ClusterAdmin(
                                servers, PATIENCE, CLUSTER.trust(), Optional.of(Identity.generate("eve")))
                        .invites())
                .hasMessageContaining("not among this router's operators");

        assertThat(admin.backup(directory.resolve("leader")).routerId()).isEqualTo(leader.id());
        try (ClusterClient status = new ClusterClient(PATIENCE, CLUSTER.trust(), Optional.of(OPERATOR))) {
            for (LocalRouter router : CLUSTER.routers()) {
                String route = follower.clientAddress() + "/" + router.id();
                assertThat(status.router(route).routerId()).isEqualTo(router.id());
                assertThat(admin.checkpoint(route)).isPositive();
                assertThat(admin.backupOf(route, directory.resolve(router.id())).routerId())
                        .isEqualTo(router.id());
            }
            assertThatThrownBy(() -> status.router(follower.clientAddress() + "/n9"))
                    .hasMessageContaining("no router n9");
        }

        String third = CLUSTER.routers().stream()
                .map(LocalRouter::id)
                .filter(id -> !id.equals(leader.id()) && !id.equals(follower.id()))
                .findFirst()
                .orElseThrow();
        assertThat(admin.transferLeadership(Optional.of(third))).isEqualTo(third);
    }

    private static String audit(LocalRouter router) throws IOException {
        Path file = router.data().resolve("audit.log");
        return Files.exists(file) ? Files.readString(file) : "";
    }
}
