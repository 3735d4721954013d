package io.peerlink.cli.bench.load;

import java.util.concurrent.CompletableFuture;

/** Carries the messages of one sender to one recipient, in the order of the calls. */
interface SendChannel extends AutoCloseable {
    String CONTENT_TYPE = "application/octet-stream";

    /** Sends without blocking. The future completes when the router has acknowledged the message. Any thread. */
    CompletableFuture<?> send(byte[] body);

    @Override
    void close();
}
