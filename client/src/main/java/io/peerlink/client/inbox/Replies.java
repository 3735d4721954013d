package io.peerlink.client.inbox;

import io.peerlink.client.SendReceipt;
import io.peerlink.protocol.v1.Messages;
import java.util.concurrent.CompletableFuture;

/** The request/reply operations that received messages and jobs use. Thread-safe. */
public interface Replies {
    /** Sends a reply to the message at offset {@code offset} in the run, and blocks until the routers accept it. */
    SendReceipt send(Messages request, int offset, byte[] body, String contentType);

    /** Returns true if the messages answer a pending or recent request of this client. */
    boolean claims(Messages run);

    /** Completes when each request made so far has its id or has failed. Dependent stages must not block. */
    CompletableFuture<Void> requestsIdentified();
}
