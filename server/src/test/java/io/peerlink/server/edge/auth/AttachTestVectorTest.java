package io.peerlink.server.edge.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.Attach;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The router accepts the test vector in the comments of session.proto. */
final class AttachTestVectorTest {
    private final String proto = Files.readString(Path.of("../client/src/main/proto/peerlink/v1/session.proto"));

    AttachTestVectorTest() throws IOException {}

    @Test
    void acceptsVectorWithoutTls() throws GeneralSecurityException {
        check("without_tls", ByteString.EMPTY);
    }

    @Test
    void acceptsVectorWithTls() throws GeneralSecurityException {
        check("with_tls", bytes("certificate_sha256"));
    }

    private void check(String variant, ByteString certificate) throws GeneralSecurityException {
        AttachProof proof = new AttachProof(text("cluster_id"), text("name"), bytes("nonce"), certificate);
        byte[] signed = bytes("signed_" + variant).toByteArray();
        Attach attach = Attach.newBuilder()
                .setPublicKey(bytes("public_key"))
                .setSignature(bytes("signature_" + variant))
                .build();
        Signature signer = Signature.getInstance("Ed25519");
        signer.initSign(KeyFactory.getInstance("Ed25519")
                .generatePrivate(new EdECPrivateKeySpec(
                        NamedParameterSpec.ED25519, bytes("private_key_seed").toByteArray())));
        signer.update(signed);

        assertThat(proof.signedBytes(attach.getPublicKey())).isEqualTo(signed);
        assertThat(proof.verify(attach)).isEmpty();
        assertThat(signer.sign()).isEqualTo(attach.getSignature().toByteArray());
    }

    private ByteString bytes(String label) {
        return ByteString.fromHex(text(label));
    }

    /** A value can continue on further, indented lines. */
    private String text(String label) {
        Matcher value = Pattern.compile("// {3}" + label + ": +(\\w+(\\R +// {20,}\\w+)*)")
                .matcher(proto);
        assertThat(value.find()).as(label).isTrue();
        return value.group(1).replaceAll("[\\s/]", "");
    }
}
