package io.peerlink.server.edge.webhook;

import io.peerlink.protocol.v1.InboxItem;
import io.peerlink.statemachine.WebhookView;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The adapter that renders and sends posts. Thread-safe, and never blocks. */
public interface WebhookTransport {
    String itemJson(String peer, InboxItem item);

    String unconfirmedJson(String peer, WebhookView.Unconfirmed messages);

    /**
     * Posts a body, which is JSON unless the headers give its type, to the first of the addresses that accepts a connection. It resolves no name and follows no redirect. The future never fails, and completes within the timeout.
     */
    CompletableFuture<PostResult> post(
            Destination destination,
            List<InetAddress> addresses,
            Map<String, String> headers,
            byte[] body,
            Duration timeout);
}
