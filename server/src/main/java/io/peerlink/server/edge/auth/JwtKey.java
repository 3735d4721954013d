package io.peerlink.server.edge.auth;

import com.google.protobuf.ByteString;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyOperation;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.jwk.RSAKey;
import io.peerlink.server.config.JwtAlgorithm;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.text.ParseException;
import java.util.Map;
import java.util.Optional;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;

/**
 * A key that verifies an issuer's JWTs.
 *
 * @param id the key's {@code kid}; null matches any
 * @param alg the only algorithm that the key is for; null for any that accepts it
 */
record JwtKey(Key key, @Nullable String id, @Nullable String alg) {
    /** The start of an Ed25519 SubjectPublicKeyInfo, which the 32 bytes of the key follow (RFC 8410). */
    private static final ByteString ED25519_PREFIX = ByteString.fromHex("302a300506032b6570032100");

    /** Converts a member of a key set. Empty unless it is a supported public key for signatures. */
    static Optional<JwtKey> of(Map<String, Object> member) {
        try {
            JWK jwk = JWK.parse(member);
            if ((jwk.getKeyUse() != null && !jwk.getKeyUse().equals(KeyUse.SIGNATURE))
                    || (jwk.getKeyOperations() != null
                            && !jwk.getKeyOperations().contains(KeyOperation.VERIFY))) {
                return Optional.empty();
            }
            String alg = jwk.getAlgorithm() == null ? null : jwk.getAlgorithm().getName();
            return Optional.ofNullable(publicKey(jwk)).map(key -> new JwtKey(key, jwk.getKeyID(), alg));
        } catch (ParseException | JOSEException | GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    private static @Nullable Key publicKey(JWK jwk) throws JOSEException, GeneralSecurityException {
        if (jwk instanceof RSAKey rsa) {
            return rsa.toRSAPublicKey();
        }
        if (jwk instanceof ECKey ec) {
            return ec.toECPublicKey();
        }
        if (jwk instanceof OctetKeyPair pair && pair.getCurve().equals(Curve.Ed25519)) {
            byte[] encoded = ED25519_PREFIX
                    .concat(ByteString.copyFrom(pair.getDecodedX()))
                    .toByteArray();
            return KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(encoded));
        }
        return null;
    }

    /** Returns true if a JWT with this header can have been signed with this key. */
    boolean matches(JWSHeader header, JwtAlgorithm algorithm) {
        return algorithm.accepts(key)
                && (alg == null || alg.equals(algorithm.alg()))
                && (id == null || header.getKeyID() == null || id.equals(header.getKeyID()));
    }

    /** Checks the signature of a JWT whose header {@link #matches}. */
    boolean verifies(JWSObject jwt) {
        try {
            if (key instanceof SecretKey secret) {
                return jwt.verify(new MACVerifier(secret.getEncoded()));
            }
            if (key instanceof RSAPublicKey rsa) {
                return jwt.verify(new RSASSAVerifier(rsa));
            }
            if (key instanceof ECPublicKey ec) {
                return jwt.verify(new ECDSAVerifier(ec));
            }
        } catch (JOSEException e) {
            return false;
        }
        ByteString signature = ByteString.copyFrom(jwt.getSignature().decode());
        return Signatures.fault(ByteString.copyFrom(key.getEncoded()), jwt.getSigningInput(), signature)
                .isEmpty();
    }

    @Override
    public String toString() {
        return key.getAlgorithm() + " key";
    }
}
