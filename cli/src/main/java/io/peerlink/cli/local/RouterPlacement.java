package io.peerlink.cli.local;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Describes where and how a local router process runs.
 *
 * @param host the address that the router binds and advertises
 * @param prefix a command that wraps the start script, such as {@code ip netns exec n1}; it must exec, to keep the
 *     process id
 * @param environment variables added to this process's environment
 * @param listener true for a router that never votes
 */
public record RouterPlacement(String host, List<String> prefix, Map<String, String> environment, boolean listener) {
    /** On loopback, started directly. */
    public static final RouterPlacement LOOPBACK = new RouterPlacement("127.0.0.1", List.of(), Map.of());

    public RouterPlacement {
        prefix = List.copyOf(prefix);
        environment = Map.copyOf(environment);
    }

    /** Places a voter. */
    public RouterPlacement(String host, List<String> prefix, Map<String, String> environment) {
        this(host, prefix, environment, false);
    }

    public RouterPlacement asListener(boolean isListener) {
        return new RouterPlacement(host, prefix, environment, isListener);
    }

    /** Returns this placement for each router of a cluster, with the voters first. */
    public List<RouterPlacement> times(int voters, int listeners) {
        return IntStream.range(0, voters + listeners)
                .mapToObj(i -> asListener(i >= voters))
                .toList();
    }

    static List<RouterPlacement> loopback(int size) {
        return Collections.nCopies(size, LOOPBACK);
    }
}
