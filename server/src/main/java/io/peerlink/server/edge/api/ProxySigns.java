package io.peerlink.server.edge.api;

import io.peerlink.server.config.ServerConfig;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;

/** Recognizes the requests that have passed a proxy. A proxy on the router's host connects from loopback, so its address shows nothing. */
public final class ProxySigns {
    private static final Set<String> HEADERS =
            Set.of("forwarded", "via", "x-real-ip", "x-client-ip", "true-client-ip", "cf-connecting-ip");

    private ProxySigns() {}

    /** Returns true if one of these headers is of the kind that proxies add. */
    public static boolean inHeaders(Collection<String> names) {
        return names.stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .anyMatch(name ->
                        HEADERS.contains(name) || name.startsWith("x-forwarded-") || name.startsWith("x-envoy-"));
    }

    /** Returns true if the client has dialled a host that is neither on loopback nor a router's. */
    public static boolean inAuthority(ServerConfig config, String authority) {
        String host = authority.toLowerCase(Locale.ROOT).replaceFirst(":[0-9]*$", "");
        return !ServerConfig.Web.isLoopbackName(host)
                && config.routers().stream()
                        .noneMatch(router -> router.client().host().equalsIgnoreCase(host));
    }
}
