package io.peerlink.integration.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.MessageStatus.State;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.docs.SdkExample;
import io.peerlink.integration.support.InProcessRouter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The quick start's Java example against a real router. */
@Tag("parallel")
final class SdkExampleIT {
    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own();

    @Test
    void readmeExampleWorksOnEveryRun(@TempDir Path keys) {
        String[] servers = ROUTER.servers().toArray(String[]::new);
        SdkExample.run(keys, servers);
        SdkExample.run(keys, servers);

        try (PeerLinkClient alice = PeerLinkClient.builder()
                .servers(servers)
                .identity(Identity.loadOrCreate(keys, "alice"))
                .build()
                .connect()) {
            String conversation = alice.conversation("Bob").join();
            assertThat(conversation).isEqualTo("alice~bob");
            assertThat(alice.history(conversation, 0, 10).join().messages())
                    .hasSize(2)
                    .allSatisfy(message -> assertThat(
                                    alice.status(message.id()).join().recipients())
                            .singleElement()
                            .satisfies(bob -> assertThat(bob.state()).isEqualTo(State.DELIVERED)));
        }
    }
}
