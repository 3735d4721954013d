package io.peerlink.server.edge.notification;

import com.google.crypto.tink.apps.webpush.WebPushHybridEncrypt;
import com.google.crypto.tink.subtle.EllipticCurves;
import com.google.protobuf.ByteString;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.peerlink.state.v1.NotificationKeysRecord;
import io.peerlink.state.v1.PushSubscription;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.interfaces.ECPublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;

/** The cryptography of Web Push: the encryption of RFC 8291, and the sender's proof of RFC 8292. */
final class WebPush {
    private static final EllipticCurves.CurveType CURVE = EllipticCurves.CurveType.NIST_P256;
    private static final EllipticCurves.PointFormatType POINT = EllipticCurves.PointFormatType.UNCOMPRESSED;

    private WebPush() {}

    static NotificationKeysRecord.Builder newKeyPair() {
        try {
            KeyPair pair = EllipticCurves.generateKeyPair(CURVE);
            return NotificationKeysRecord.newBuilder()
                    .setPrivateKey(ByteString.copyFrom(pair.getPrivate().getEncoded()))
                    .setPublicKey(ByteString.copyFrom(
                            EllipticCurves.pointEncode(CURVE, POINT, ((ECPublicKey) pair.getPublic()).getW())));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has P-256", e);
        }
    }

    static String publicKey(NotificationKeysRecord keys) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(keys.getPublicKey().toByteArray());
    }

    /**
     * Returns the header {@code Authorization}.
     *
     * @param service the origin of the push service
     * @param sender the origin of the app
     */
    static String authorization(NotificationKeysRecord keys, String service, String sender, Instant expiry) {
        SignedJWT jwt = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256)
                        .type(JOSEObjectType.JWT)
                        .build(),
                new JWTClaimsSet.Builder()
                        .audience(service)
                        .subject(sender)
                        .expirationTime(Date.from(expiry))
                        .build());
        try {
            jwt.sign(new ECDSASigner(
                    EllipticCurves.getEcPrivateKey(keys.getPrivateKey().toByteArray())));
        } catch (GeneralSecurityException | JOSEException e) {
            throw new IllegalStateException("the stored key is not a P-256 key", e);
        }
        return "vapid t=" + jwt.serialize() + ", k=" + publicKey(keys);
    }

    /** @throws IllegalArgumentException if the subscription's keys are not valid */
    static byte[] encrypt(PushSubscription subscription, String payload) {
        try {
            return new WebPushHybridEncrypt.Builder()
                    .withRecipientPublicKey(subscription.getPublicKey().toByteArray())
                    .withAuthSecret(subscription.getAuthSecret().toByteArray())
                    .build()
                    .encrypt(payload.getBytes(StandardCharsets.UTF_8), null);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
