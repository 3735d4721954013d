package io.peerlink.cli.connect;

import java.util.Optional;

/** Reads tokens from the environment. They have no options, because {@code ps} would show those. */
public final class Secrets {
    private Secrets() {}

    /** Returns the API token or JWT in {@code PEERLINK_TOKEN}. */
    public static Optional<String> peerToken() {
        return read("PEERLINK_TOKEN");
    }

    static Optional<String> operatorToken() {
        return read("PEERLINK_OPERATOR_TOKEN");
    }

    private static Optional<String> read(String variable) {
        return Optional.ofNullable(System.getenv(variable)).map(String::strip).filter(text -> !text.isEmpty());
    }
}
