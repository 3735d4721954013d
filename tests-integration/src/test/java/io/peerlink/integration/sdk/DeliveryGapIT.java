package io.peerlink.integration.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.MessageId;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.SdkFixture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A session that lags longer than the routers keep confirmed entries. */
@Tag("parallel")
final class DeliveryGapIT extends SdkFixture {
    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own("retention.history = 1s");

    DeliveryGapIT() {
        super(ROUTER);
    }

    @Test
    void laggingSessionGetsAGapNoticeAndContinues() {
        PeerLinkClient sender = connect("alice");
        Identity bob = Identity.generate("bob");
        PeerLinkClient slow = connect(builder(bob).credit(1));
        PausedHandler handler = new PausedHandler();
        slow.subscribe(handler);
        send(sender, slow, "first");
        await().until(() -> handler.texts().size() == 1);
        PeerLinkClient fast = connect(builder(bob));
        fast.subscribe(message -> {});
        MessageId last = sendMany(sender, slow, 10);
        await().until(() ->
                sender.status(last).handle((status, trimmed) -> trimmed != null).join());
        fast.close();
        send(sender, slow, "after the gap");

        handler.resume();

        await().untilAsserted(() -> assertThat(handler.texts()).containsExactly("first", "after the gap"));
        assertThat(errors).singleElement().satisfies(gap -> assertThat(gap).hasMessageContaining("entries 2 to 11"));
    }
}
