package io.peerlink.cli.bench.load;

import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import java.util.concurrent.CompletableFuture;

/** Sends through a session of the Java SDK. */
record GrpcChannel(PeerLinkClient client, String to) implements SendChannel {
    @Override
    public CompletableFuture<?> send(byte[] body) {
        return client.sendAsync(OutgoingMessage.bytes(to, body, CONTENT_TYPE));
    }

    @Override
    public void close() {
        client.close();
    }
}
