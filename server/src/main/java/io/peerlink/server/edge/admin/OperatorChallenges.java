package io.peerlink.server.edge.admin;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Issues and verifies single-use challenges for operator authentication.
 *
 * <p>Like a SYN cookie, a challenge carries its creation time under a MAC with a per-process key. Nothing is stored
 * until a challenge is used successfully, so an unauthenticated caller can neither consume memory nor evict other
 * challenges. Thread-safe.
 */
final class OperatorChallenges {
    /** A challenge consists of 8 bytes of time, 8 random bytes and 16 bytes of MAC. */
    private static final int MAC_AT = 16;

    private static final int BYTES = 32;
    private static final Duration LIFETIME = Duration.ofSeconds(30);
    private static final String ALGORITHM = "HmacSHA256";

    private final RandomGenerator random;
    private final LongSupplier nanoTime;
    private final SecretKeySpec secret;
    /** The redeemed challenges. Only authenticated operators can add entries. */
    private final Cache<ByteString, Boolean> used =
            Caffeine.newBuilder().expireAfterWrite(LIFETIME.multipliedBy(2)).build();

    /** @param random must be thread-safe and cryptographically secure, because it also generates the MAC key */
    OperatorChallenges(RandomGenerator random, LongSupplier nanoTime) {
        this.random = random;
        this.nanoTime = nanoTime;
        byte[] key = new byte[BYTES];
        random.nextBytes(key);
        this.secret = new SecretKeySpec(key, ALGORITHM);
    }

    ByteString issue() {
        ByteBuffer challenge = ByteBuffer.allocate(BYTES);
        challenge.putLong(nanoTime.getAsLong()).putLong(random.nextLong());
        challenge.put(mac(challenge.array()), 0, BYTES - MAC_AT);
        return ByteString.copyFrom(challenge.array());
    }

    /** Returns true if this router issued the challenge and it is neither expired nor used. */
    boolean isValid(ByteString challenge) {
        if (challenge.size() != BYTES) {
            return false;
        }
        byte[] bytes = challenge.toByteArray();
        boolean ours = MessageDigest.isEqual(
                Arrays.copyOfRange(bytes, MAC_AT, BYTES), Arrays.copyOf(mac(bytes), BYTES - MAC_AT));
        long age = nanoTime.getAsLong() - ByteBuffer.wrap(bytes).getLong();
        return ours && age <= LIFETIME.toNanos() && used.getIfPresent(challenge) == null;
    }

    /** Marks the challenge as used. Returns false if another call used it first. */
    boolean use(ByteString challenge) {
        return used.asMap().putIfAbsent(challenge, true) == null;
    }

    /** Computes the MAC of a challenge's time and random bytes. */
    private byte[] mac(byte[] challenge) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(secret);
            mac.update(challenge, 0, MAC_AT);
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support " + ALGORITHM, e);
        }
    }
}
