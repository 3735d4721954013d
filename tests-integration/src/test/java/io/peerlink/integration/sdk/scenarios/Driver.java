package io.peerlink.integration.sdk.scenarios;

import com.google.gson.JsonObject;
import java.util.concurrent.CompletableFuture;

/** Makes the calls of a scenario with one SDK. It keeps one client for each token. */
interface Driver extends AutoCloseable {
    /** Starts a step. The result of a failure is "!" and the error's category. */
    CompletableFuture<String> start(JsonObject step);

    @Override
    void close();
}
