package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.torture.plant.Rules;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Reads the inbox of a router that responds to each command well before it has written the command's effect. */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(1)
final class InboxConsistencyIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne()
            .withWeb()
            .in(Map.of(
                    "PEERLINK_JAVA_OPTS", String.join(" ", Rules.jvmOption(List.of(Rules.script("slow-apply.btm"))))));

    @Test
    void aPollAfterAnAcknowledgementOmitsTheConfirmedMessage() {
        WebClient web = WebClient.of(CLUSTER.leader());
        WebClient alice = web.register("alice");
        WebClient bob = web.register("bob");

        for (String wait : List.of("0s", "1s", "0s", "1s")) {
            alice.send("bob", "hello").expect(201);
            assertThat(bob.take().column("items", "text")).containsExactly("hello");

            assertThat(bob.get("/v1/inbox?wait=" + wait).expect(200).objects("items"))
                    .isEmpty();
        }
    }
}
