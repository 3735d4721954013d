package io.peerlink.integration.failover;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.DeliveryLedger;
import io.peerlink.integration.support.TestPeer;
import io.peerlink.integration.support.web.EventReader;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebSocketClient;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One stream of every kind on one router. None of them reconnects unnoticed. Not thread-safe. */
final class OpenStreams implements AutoCloseable {
    private final String name;
    private final WebClient web;
    private final TestPeer sdk;
    private final WebSocketClient socket;
    private final EventReader events;
    private final EventReader signals;
    private final CompletableFuture<WebResponse> poll;

    OpenStreams(LocalRouter router, String prefix) {
        name = prefix + "-" + router.id();
        web = WebClient.of(router).register(name);
        poll = web.register(name + "-poll").getLater("/v1/inbox?wait=55s");
        sdk = new TestPeer(name + "-grpc", List.of(router.clientAddress()), new DeliveryLedger());
        socket = web.register(name + "-ws").attach(name + "-ws");
        socket.expect("attached");
        events = web.events("");
        signals = web.signals("");
    }

    /** Passes a message through each stream. Call it only once, because it completes the poll. */
    void assertUninterrupted() throws IOException {
        assertThat(poll).as("the long poll").isNotDone();
        socket.send("{'requests':{'first_sequence':1,'requests':[{'send':{'to':'" + name + "','bodies':['aGk=']}}]}}");
        socket.expect("outcomes");
        assertThat(events.next("text")).isEqualTo("hi");

        sdk.sent(name + "-poll");
        assertThat(poll.join().expect(200).column("items", "text")).containsExactly("0");

        web.send(sdk.name(), "0").expect(201);
        await().atMost(PATIENCE).until(() -> sdk.messages().size() == 1);
        assertThat(sdk.losses()).as("disconnections of " + sdk.name()).isZero();
        assertThat(sdk.troubles()).isEmpty();

        // A lost link to another router may repeat "watching".
        String signal;
        do {
            signal = signals.next("type", "text");
        } while (signal.equals("watching"));
        assertThat(signal).isEqualTo("sent 0");
    }

    @Override
    public void close() throws IOException {
        sdk.close();
        socket.close();
        events.close();
        signals.close();
    }
}
