package io.peerlink.server.edge.webhook;

import io.peerlink.server.config.AddressRange;
import io.peerlink.server.config.ServerConfig;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/** Decides which origins a webhook or a push service may have, and to which addresses the router may connect for it. Resolves no name. Immutable. */
final class DestinationPolicy {
    /** The special-purpose ranges of the IANA registries, multicast, and the IPv6 ranges that embed an IPv4 address. */
    private static final List<AddressRange> NOT_PUBLIC = Stream.of(
                    "0.0.0.0/8",
                    "10.0.0.0/8",
                    "100.64.0.0/10",
                    "127.0.0.0/8",
                    "169.254.0.0/16",
                    "172.16.0.0/12",
                    "192.0.0.0/24",
                    "192.0.2.0/24",
                    "192.88.99.0/24",
                    "192.168.0.0/16",
                    "198.18.0.0/15",
                    "198.51.100.0/24",
                    "203.0.113.0/24",
                    "224.0.0.0/3",
                    "2001::/23",
                    "2001:db8::/32",
                    "2002::/16",
                    "3fff::/20")
            .map(DestinationPolicy::range)
            .toList();

    private static final AddressRange GLOBAL_IPV6 = range("2000::/3");

    private final List<Destination> listed;
    private final List<String> suffixes;
    private final boolean anyPublic;
    private final List<AddressRange> privateNetworks;

    DestinationPolicy(List<String> allow, List<AddressRange> privateNetworks) {
        this.listed = allow.stream()
                .flatMap(origin -> Destination.parse(origin).stream())
                .toList();
        this.suffixes = allow.stream()
                .filter(origin -> origin.startsWith(ServerConfig.Webhooks.ANY_PUBLIC + "."))
                .map(origin -> origin.substring(ServerConfig.Webhooks.ANY_PUBLIC.length()))
                .toList();
        this.anyPublic = allow.contains(ServerConfig.Webhooks.ANY_PUBLIC);
        this.privateNetworks = privateNetworks;
    }

    private static AddressRange range(String text) {
        return AddressRange.parse(text).orElseThrow();
    }

    /** Returns false if no address of this destination can be allowed. */
    boolean allows(Destination destination) {
        return isListed(destination)
                || (destination.tls() && suffixes.stream().anyMatch(destination.authority()::endsWith))
                || (anyPublic
                        && destination.tls()
                        && destination
                                .literal()
                                .map(DestinationPolicy::isPublic)
                                .orElse(true));
    }

    /** Returns true if the router may connect to this address of the destination. */
    boolean allows(Destination destination, InetAddress address) {
        if (!allows(destination)) {
            return false;
        }
        boolean listedAddress = listed.stream()
                .anyMatch(other -> other.tls() == destination.tls()
                        && other.port() == destination.port()
                        && other.literal().filter(address::equals).isPresent());
        boolean trustedNetwork = privateNetworks.stream().anyMatch(network -> network.contains(address))
                || (destination.host().equals("localhost") && address.isLoopbackAddress());
        return isPublic(address) || listedAddress || (isListed(destination) && trustedNetwork);
    }

    private boolean isListed(Destination destination) {
        return listed.stream().anyMatch(other -> other.origin().equals(destination.origin()));
    }

    private static boolean isPublic(InetAddress address) {
        return (address instanceof Inet4Address || GLOBAL_IPV6.contains(address))
                && NOT_PUBLIC.stream().noneMatch(range -> range.contains(address));
    }
}
