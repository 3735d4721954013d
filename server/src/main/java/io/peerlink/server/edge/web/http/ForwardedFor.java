package io.peerlink.server.edge.web.http;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds a client's address behind trusted proxies. */
final class ForwardedFor {
    private static final Pattern WITH_PORT = Pattern.compile("\\[(.*)](?::[0-9]+)?|([0-9.]+):[0-9]+");

    private ForwardedFor() {}

    /**
     * Returns the last address in {@code X-Forwarded-For} that a trusted proxy reported and that is not itself one.
     * Anything to its left comes from the client, which can forge it. This method never resolves a name.
     */
    static InetSocketAddress client(InetSocketAddress remote, List<String> headers, Predicate<InetAddress> trusted) {
        InetSocketAddress client = remote;
        String[] hops = String.join(",", headers).split(",", -1);
        for (int i = hops.length - 1; i >= 0 && trusted.test(client.getAddress()); i--) {
            InetAddress hop = parse(hops[i].strip());
            if (hop == null) {
                break;
            }
            client = new InetSocketAddress(hop, 0);
        }
        return client;
    }

    private static @Nullable InetAddress parse(String hop) {
        Matcher withPort = WITH_PORT.matcher(hop);
        String address = withPort.matches() ? Objects.requireNonNullElse(withPort.group(1), withPort.group(2)) : hop;
        // A zone would name one of this machine's interfaces.
        return address.indexOf('%') >= 0 ? null : NetUtil.createInetAddressFromIpAddressString(address);
    }
}
