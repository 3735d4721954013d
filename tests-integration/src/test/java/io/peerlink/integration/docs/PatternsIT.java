package io.peerlink.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.SdkFixture;
import io.peerlink.integration.support.TestCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the examples of {@code docs/java-sdk.md}, and kills the leader when an example prints its first line. */
@Tag("parallel")
@Tag("extended")
final class PatternsIT extends SdkFixture {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree();

    PatternsIT() {
        super(CLUSTER);
    }

    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final Map<String, Identity> identities = new HashMap<>();
    private final AtomicBoolean killed = new AtomicBoolean();

    private PeerLinkClient device(String name) {
        return connect(builder(identities.computeIfAbsent(name, Identity::generate)));
    }

    private void print(String line) {
        if (killed.compareAndSet(false, true)) {
            CLUSTER.kill(CLUSTER.leader());
        }
        lines.add(line);
    }

    @Test
    @RouterProcesses(1)
    void eachJobRunsOnceAndTheDispatcherLearnsItsOutcome() {
        JobsExample.run(this::device, this::print);

        assertThat(lines)
                .filteredOn(line -> line.contains("squared"))
                .hasSize(8)
                .doesNotHaveDuplicates();
        assertThat(lines)
                .filteredOn(line -> line.matches("squares/[1-8] done by worker-[123]"))
                .hasSize(8);
        assertThat(lines)
                .last()
                .asString()
                .matches(".*MESSAGE_FAILED squares/9 failed at worker-. on attempt 2: .*nine.*");
    }

    @Test
    @RouterProcesses(1)
    void eachRequestGetsItsReplyOrTheReason() {
        RequestExample.run(this::device, this::print);

        assertThat(lines)
                .containsExactly(
                        "serving hello",
                        "HELLO",
                        "serving world",
                        "WORLD",
                        "caller~shouter/5 failed at shouter on attempt 1: nothing to shout");
    }

    @Test
    @RouterProcesses(1)
    void theSecondDeviceFollowsTheChat() {
        ChatExample.run(this::device, this::print);

        await().untilAsserted(() -> assertThat(lines)
                .startsWith("ben (1 unread): Lunch?")
                .contains("ben is ONLINE", "ben (0 unread): Yes!"));
    }
}
