package io.peerlink.server.edge.webhook;

import java.time.Duration;

/**
 * How a post ended.
 *
 * @param status the HTTP status; 0 if there was no response
 * @param error one of a few fixed texts, without anything that the endpoint sent; empty after a 2xx response
 * @param retryAfter the delay that the endpoint asked for; zero if none
 */
public record PostResult(int status, String error, Duration retryAfter) {
    public static PostResult response(int status, Duration retryAfter) {
        return new PostResult(status, status / 100 == 2 ? "" : "HTTP " + status, retryAfter);
    }

    public static PostResult failure(String error) {
        return new PostResult(0, error, Duration.ZERO);
    }

    public boolean succeeded() {
        return error.isEmpty();
    }

    boolean gone() {
        return status == 410;
    }
}
