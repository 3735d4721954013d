package io.peerlink.server.config;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;

/** An IPv4 or IPv6 network: the addresses that share the first {@code prefixBits} bits of {@code address}. */
public record AddressRange(InetAddress address, int prefixBits) {
    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F]{0,4}:[0-9a-fA-F:.]{1,43}");
    private static final Pattern PREFIX = Pattern.compile("[0-9]{1,3}");

    /** Parses an IP address or a CIDR range. Never resolves a host name. */
    public static Optional<AddressRange> parse(String text) {
        int slash = text.indexOf('/');
        return parseAddress(slash < 0 ? text : text.substring(0, slash)).flatMap(address -> {
            int bits = address.getAddress().length * Byte.SIZE;
            String prefix = slash < 0 ? String.valueOf(bits) : text.substring(slash + 1);
            return PREFIX.matcher(prefix).matches() && Integer.parseInt(prefix) <= bits
                    ? Optional.of(new AddressRange(address, Integer.parseInt(prefix)))
                    : Optional.empty();
        });
    }

    /** Parses an IP address without brackets. Never resolves a host name. */
    @SuppressWarnings("AddressSelection") // A literal has only one address.
    public static Optional<InetAddress> parseAddress(String text) {
        try {
            if (IPV4.matcher(text).matches()) {
                return Optional.of(InetAddress.getByName(text));
            }
            // With brackets, the JDK accepts only a literal.
            return IPV6.matcher(text).matches()
                    ? Optional.of(InetAddress.getByName("[" + text + "]"))
                    : Optional.empty();
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    public boolean contains(InetAddress other) {
        byte[] ours = address.getAddress();
        byte[] theirs = other.getAddress();
        int hostBits = ours.length * Byte.SIZE - prefixBits;
        return ours.length == theirs.length
                && new BigInteger(1, ours).xor(new BigInteger(1, theirs)).bitLength() <= hostBits;
    }
}
