package io.peerlink.server.edge.grpc.http2;

import io.peerlink.server.config.AddressRange;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a {@link ProxyHeader}. */
final class ProxyHeaderParser {
    private static final byte[] V1_PREFIX = "PROXY ".getBytes(StandardCharsets.US_ASCII);
    private static final int V1_BYTES_MAX = 107;
    private static final Pattern V1_TCP = Pattern.compile("PROXY TCP([46]) (\\S+) (\\S+) ([0-9]{1,5}) ([0-9]{1,5})");
    private static final int PORT_MAX = 65_535;

    private static final byte[] V2_PREFIX = "\r\n\r\n\0\r\nQUIT\n".getBytes(StandardCharsets.US_ASCII);
    private static final int V2_FIXED_BYTES = 16;
    private static final int V2_LOCAL = 0x20;
    private static final int V2_PROXY = 0x21;
    private static final int V2_TCP4 = 0x11;
    private static final int V2_TCP6 = 0x21;

    private ProxyHeaderParser() {}

    /** @param bytes the first bytes of a connection */
    static ProxyHeader parse(byte[] bytes) {
        if (mayStartWith(bytes, V1_PREFIX)) {
            return parseText(bytes);
        }
        return mayStartWith(bytes, V2_PREFIX) ? parseBinary(bytes) : new ProxyHeader.Absent();
    }

    private static boolean mayStartWith(byte[] bytes, byte[] prefix) {
        int length = Math.min(bytes.length, prefix.length);
        return Arrays.equals(bytes, 0, length, prefix, 0, length);
    }

    private static ProxyHeader parseText(byte[] bytes) {
        String text = new String(bytes, 0, Math.min(bytes.length, V1_BYTES_MAX), StandardCharsets.ISO_8859_1);
        int end = text.indexOf("\r\n");
        if (end < 0) {
            return text.length() < V1_BYTES_MAX ? new ProxyHeader.Incomplete() : new ProxyHeader.Invalid();
        }
        String line = text.substring(0, end);
        if (line.equals("PROXY UNKNOWN") || line.startsWith("PROXY UNKNOWN ")) {
            return new ProxyHeader.Complete(end + 2, Optional.empty());
        }
        Matcher fields = V1_TCP.matcher(line);
        if (!fields.matches()) {
            return new ProxyHeader.Invalid();
        }
        Optional<InetAddress> source = AddressRange.parseAddress(fields.group(2));
        int port = Integer.parseInt(fields.group(4));
        if (source.isEmpty()
                || fields.group(2).contains(":") != fields.group(1).equals("6")
                || AddressRange.parseAddress(fields.group(3)).isEmpty()
                || Math.max(port, Integer.parseInt(fields.group(5))) > PORT_MAX) {
            return new ProxyHeader.Invalid();
        }
        return new ProxyHeader.Complete(end + 2, Optional.of(new InetSocketAddress(source.get(), port)));
    }

    private static ProxyHeader parseBinary(byte[] bytes) {
        if (bytes.length < V2_FIXED_BYTES) {
            return new ProxyHeader.Incomplete();
        }
        ByteBuffer header = ByteBuffer.wrap(bytes).position(V2_PREFIX.length);
        int command = Byte.toUnsignedInt(header.get());
        int family = Byte.toUnsignedInt(header.get());
        int length = V2_FIXED_BYTES + Short.toUnsignedInt(header.getShort());
        if ((command != V2_LOCAL && command != V2_PROXY) || length > ProxyHeader.BYTES_MAX) {
            return new ProxyHeader.Invalid();
        }
        if (bytes.length < length) {
            return new ProxyHeader.Incomplete();
        }
        if (command == V2_LOCAL || (family != V2_TCP4 && family != V2_TCP6)) {
            return new ProxyHeader.Complete(length, Optional.empty());
        }
        // The source and destination addresses, then the two ports.
        byte[] source = new byte[family == V2_TCP4 ? 4 : 16];
        int portAt = V2_FIXED_BYTES + 2 * source.length;
        if (length < portAt + 2 * Short.BYTES) {
            return new ProxyHeader.Invalid();
        }
        header.get(source);
        try {
            InetSocketAddress client = new InetSocketAddress(
                    InetAddress.getByAddress(source), Short.toUnsignedInt(header.getShort(portAt)));
            return new ProxyHeader.Complete(length, Optional.of(client));
        } catch (UnknownHostException e) {
            throw new IllegalStateException("invalid address length", e);
        }
    }
}
