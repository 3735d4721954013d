package io.peerlink.server.edge.notification;

import io.peerlink.state.v1.NotificationKeysRecord;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** The codes in mails. Each is a MAC, so the routers store none. */
final class MailCodes {
    private static final long WINDOW_MS = Duration.ofMinutes(15).toMillis();
    private static final Pattern UNSUBSCRIBE = Pattern.compile("([a-z0-9][a-z0-9._-]{0,63})_[0-9a-f]{32}");

    private MailCodes() {}

    /** Returns eight digits that prove this user's access to a mailbox. They stay valid for 15 to 30 minutes. */
    static String confirmation(NotificationKeysRecord keys, String peer, String address, long nowMs) {
        long mac = Keys.mac(keys, "confirm", peer, address, Long.toString(nowMs / WINDOW_MS))
                .asLong();
        return String.format(Locale.ROOT, "%08d", Long.remainderUnsigned(mac, 100_000_000));
    }

    static boolean confirms(NotificationKeysRecord keys, String peer, String address, String typed, long nowMs) {
        String code = Notices.oneLine(typed).replace(" ", "");
        return LongStream.of(nowMs, nowMs - WINDOW_MS)
                .anyMatch(atMs -> isEqual(code, confirmation(keys, peer, address, atMs)));
    }

    /** The code ends when the user changes its address. */
    static String unsubscribe(NotificationKeysRecord keys, String peer, String address) {
        return peer + "_"
                + Keys.mac(keys, "unsubscribe", peer, address).toString().substring(0, 32);
    }

    /** Returns the user that a code to unsubscribe claims to be for. */
    static Optional<String> userOf(String code) {
        return Optional.of(UNSUBSCRIBE.matcher(code)).filter(Matcher::matches).map(parts -> parts.group(1));
    }

    static boolean isEqual(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }
}
