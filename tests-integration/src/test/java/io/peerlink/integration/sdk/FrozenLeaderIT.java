package io.peerlink.integration.sdk;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.QueueOptions;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.SdkFixture;
import io.peerlink.integration.support.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Long polls follow the session when the leader freezes. */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(1)
final class FrozenLeaderIT extends SdkFixture {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree();

    FrozenLeaderIT() {
        super(CLUSTER);
    }

    @Test
    void waitingCallsMoveToTheNewLeader() {
        PeerLinkClient client = connect("frozen-client");
        client.queue("frozen").create(QueueOptions.defaults()).join();
        client.queue("frozen").work(job -> job.reply("done " + job.text()));
        assertThat(client.request(OutgoingMessage.text("frozen", "1"), PATIENCE).text())
                .isEqualTo("done 1");
        var leader = CLUSTER.leader();

        CLUSTER.pause(leader);
        try {
            // This timeout is shorter than the worker's long poll at the paused leader.
            assertThat(client.request(OutgoingMessage.text("frozen", "2"), Duration.ofSeconds(15))
                            .text())
                    .isEqualTo("done 2");
        } finally {
            CLUSTER.resume(leader);
        }
    }
}
