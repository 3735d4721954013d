package io.peerlink.client.admin;

import com.google.protobuf.ByteString;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * A new invite code. Anyone who has the code can use it, so treat it as a secret.
 *
 * @param code the value for {@link io.peerlink.client.ClientBuilder#inviteCode}
 * @param expiresAt the time at which the code expires
 */
public record InviteCode(String code, Instant expiresAt) {
    /** Lets secret scanners recognize leaked codes. */
    private static final String PREFIX = "plinv_";

    private static final int RANDOM_BYTES = 20;
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

    /** Generates an unguessable code. */
    static String random() {
        byte[] bytes = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(bytes);
        return PREFIX + HexFormat.of().formatHex(bytes);
    }

    /** Returns the hash under which routers store a code. */
    static ByteString hash(String code) {
        return ByteString.copyFrom(OperatorProofs.sha256(code.getBytes(StandardCharsets.UTF_8)));
    }

    static ByteString toCodeHash(String codeOrHash) {
        if (HASH.matcher(codeOrHash).matches()) {
            return ByteString.copyFrom(HexFormat.of().parseHex(codeOrHash));
        }
        if (codeOrHash.startsWith(PREFIX)) {
            return hash(codeOrHash);
        }
        throw new PeerLinkException(
                ErrorCode.BAD_ID,
                "expected an invite code (" + PREFIX + "...) or its SHA-256 in hex",
                "list the hashes with: peerlink admin invites",
                false);
    }

    /** Omits the code, so that the result is safe to log. */
    @Override
    public String toString() {
        return "InviteCode[until " + expiresAt + "]";
    }
}
