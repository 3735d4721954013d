package io.peerlink.server.edge.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.client.identity.Identity;
import io.peerlink.protocol.v1.ErrorCode;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The SDK signs with the JDK's provider, and the router verifies with Tink. */
final class SignaturesTest {
    private static final int PREFIX_BYTES = 12;

    private final Identity signer = Identity.generate("alice");
    private final byte[] message = {1, 2, 3};
    private final ByteString key = ByteString.copyFrom(signer.publicKey());
    private final ByteString signature = ByteString.copyFrom(signer.sign(message));
    private final Random random = new Random(1);

    @Test
    void acceptsOnlyTheSignedMessage() {
        assertThat(Signatures.fault(key, message, signature)).isEmpty();
        assertThat(Signatures.fault(key, new byte[] {1, 2}, signature)).contains(ErrorCode.BAD_SIGNATURE);
    }

    @Test
    void refusesAChangeInAnyByteOfTheKey() {
        for (int i = 0; i < key.size(); i++) {
            assertThat(Signatures.fault(flipBit(key, i), message, signature))
                    .contains(i < PREFIX_BYTES ? ErrorCode.BAD_KEY : ErrorCode.BAD_SIGNATURE);
        }
    }

    @Test
    void refusesAChangeInAnyByteOfTheSignature() {
        for (int i = 0; i < signature.size(); i++) {
            assertThat(Signatures.fault(key, message, flipBit(signature, i))).contains(ErrorCode.BAD_SIGNATURE);
        }
    }

    @Test
    void refusesOtherLengths() {
        ByteString zero = ByteString.copyFrom(new byte[1]);

        assertThat(Signatures.fault(ByteString.EMPTY, message, signature)).contains(ErrorCode.BAD_KEY);
        assertThat(Signatures.fault(key.concat(zero), message, signature)).contains(ErrorCode.BAD_KEY);
        assertThat(Signatures.fault(key, message, ByteString.EMPTY)).contains(ErrorCode.BAD_SIGNATURE);
        assertThat(Signatures.fault(key, message, signature.concat(zero))).contains(ErrorCode.BAD_SIGNATURE);
    }

    private ByteString flipBit(ByteString bytes, int index) {
        byte[] changed = bytes.toByteArray();
        changed[index] = (byte) (changed[index] ^ (1 << random.nextInt(Byte.SIZE)));
        return ByteString.copyFrom(changed);
    }
}
