package io.peerlink.server.edge.webhook;

import io.peerlink.server.config.AddressRange;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The URL of a webhook or of a push subscription.
 *
 * @param host in lower case; an IPv6 address has brackets
 * @param target the path and the query
 */
public record Destination(boolean tls, String host, int port, String target) {
    private static final int LENGTH_MAX = 1_024;
    private static final Pattern FORM = Pattern.compile(
            "(?i)(https?)://([a-z0-9._-]{1,253}|\\[[0-9a-f:.]{2,45}])(?::([0-9]{1,5}))?([/?][!-\"$-~]*)?");

    /** Returns empty unless the text is an HTTP or HTTPS URL in printable ASCII, without credentials and a fragment. */
    public static Optional<Destination> parse(String url) {
        Matcher parts = FORM.matcher(url);
        if (url.length() > LENGTH_MAX || !parts.matches()) {
            return Optional.empty();
        }
        boolean tls = parts.group(1).equalsIgnoreCase("https");
        int port = parts.group(3) == null ? defaultPort(tls) : Integer.parseInt(parts.group(3));
        String target = Objects.requireNonNullElse(parts.group(4), "");
        return port < 1 || port > 65_535
                ? Optional.empty()
                : Optional.of(new Destination(
                        tls,
                        parts.group(2).toLowerCase(Locale.ROOT),
                        port,
                        target.startsWith("/") ? target : "/" + target));
    }

    private static int defaultPort(boolean tls) {
        return tls ? 443 : 80;
    }

    public String origin() {
        return (tls ? "https://" : "http://") + authority();
    }

    public String authority() {
        return host + (port == defaultPort(tls) ? "" : ":" + port);
    }

    /** Returns the host without brackets. */
    public String bareHost() {
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    /** Returns the address if the host is one, without a name lookup. */
    Optional<InetAddress> literal() {
        return AddressRange.parseAddress(bareHost());
    }
}
