package io.peerlink.cli.local;

import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Describes where and how a local router process runs.
 *
 * @param host the address that the router binds and advertises
 * @param prefix a command that wraps the start script, such as {@code ip netns exec n1}; it must exec, to keep the
 *     process id
 * @param environment variables added to this process's environment
 */
public record RouterPlacement(String host, List<String> prefix, Map<String, String> environment) {
    /** On loopback, started directly. */
    public static final RouterPlacement LOOPBACK = new RouterPlacement("127.0.0.1", List.of(), Map.of());

    public RouterPlacement {
        prefix = List.copyOf(prefix);
        environment = Map.copyOf(environment);
    }

    static List<RouterPlacement> loopback(int size) {
        return Collections.nCopies(size, LOOPBACK);
    }
}
