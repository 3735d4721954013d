package io.peerlink.client.session;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/**
 * A router's network address.
 *
 * @param host a host name or an IP address, without brackets
 * @param port from 1 to 65535
 */
public record Endpoint(String host, int port) {
    private static final int PORT_MAX = 65_535;

    /**
     * Parses {@code host:port}. An IPv6 address must be in brackets.
     *
     * @throws IllegalArgumentException if the text is not a valid address
     */
    public static Endpoint of(String text) {
        return find(text)
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not host:port with a port from 1 to "
                        + PORT_MAX + (text.indexOf('_') < 0 ? "" : "; a host name cannot contain an underscore")));
    }

    /**
     * Like {@link #of}, but returns empty for an invalid address. This includes hosts that gRPC rejects, such as one with an underscore.
     */
    static Optional<Endpoint> find(String text) {
        URI uri;
        try {
            uri = new URI("//" + text);
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
        String host = uri.getHost();
        int port = uri.getPort();
        if (host == null || port < 1 || port > PORT_MAX || !text.equals(host + ":" + port)) {
            return Optional.empty();
        }
        return Optional.of(new Endpoint(host.startsWith("[") ? host.substring(1, host.length() - 1) : host, port));
    }
}
