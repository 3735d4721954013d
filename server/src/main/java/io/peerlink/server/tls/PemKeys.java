package io.peerlink.server.tls;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses RSA and EC private keys. The JDK reads only PKCS#8 (RFC 5208), so PKCS#1 and SEC1 keys are wrapped in it. Stateless. */
final class PemKeys {
    static final String NO_KEY = "contains no unencrypted RSA or EC key in PKCS#8, PKCS#1 or SEC1 form";

    private static final Pattern BLOCK = Pattern.compile("-----BEGIN (RSA |EC |)PRIVATE KEY-----([A-Za-z0-9+/=\\s]*+)");
    private static final byte OCTET_STRING = 0x04;
    private static final byte SEQUENCE = 0x30;
    private static final byte EC_PARAMETERS = (byte) 0xa0;
    private static final byte[] VERSION_0 = HexFormat.of().parseHex("020100");
    /** The object identifier rsaEncryption, with null parameters. */
    private static final byte[] RSA = HexFormat.of().parseHex("06092a864886f70d0101010500");
    /** The object identifier id-ecPublicKey. */
    private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");

    private PemKeys() {}

    /** Returns the first private key in the text. */
    static PrivateKey parse(String pem) throws GeneralSecurityException {
        Matcher block = BLOCK.matcher(pem);
        if (!block.find()) {
            throw new InvalidKeySpecException("no private key block");
        }
        try {
            byte[] key = Base64.getMimeDecoder().decode(block.group(2));
            return fromPkcs8(
                    switch (block.group(1)) {
                        case "RSA " -> wrap(der(SEQUENCE, RSA), key);
                        case "EC " -> wrap(der(SEQUENCE, EC, curve(key)), key);
                        default -> key;
                    });
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            throw new InvalidKeySpecException("malformed private key", e);
        }
    }

    private static PrivateKey fromPkcs8(byte[] key) throws GeneralSecurityException {
        try {
            return KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(key));
        } catch (InvalidKeySpecException notRsa) {
            return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key));
        }
    }

    private static byte[] wrap(byte[] algorithm, byte[] key) {
        return der(SEQUENCE, VERSION_0, algorithm, der(OCTET_STRING, key));
    }

    /** Returns the parameters of an ECPrivateKey (RFC 5915). */
    private static byte[] curve(byte[] key) {
        return contents(EC_PARAMETERS, contents(SEQUENCE, key));
    }

    /** Returns the contents of the first DER element with the tag. */
    private static byte[] contents(byte tag, byte[] elements) {
        ByteBuffer input = ByteBuffer.wrap(elements);
        while (true) {
            byte found = input.get();
            int length = Byte.toUnsignedInt(input.get());
            if (length > 0x81) {
                throw new IllegalArgumentException("too long for a key on a named curve");
            }
            byte[] contents = new byte[length == 0x81 ? Byte.toUnsignedInt(input.get()) : length];
            input.get(contents);
            if (found == tag) {
                return contents;
            }
        }
    }

    private static byte[] der(byte tag, byte[]... parts) {
        ByteArrayOutputStream contents = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            contents.writeBytes(part);
        }
        int length = contents.size();
        int lengthBytes = Integer.BYTES - Integer.numberOfLeadingZeros(length | 1) / Byte.SIZE;
        ByteArrayOutputStream element = new ByteArrayOutputStream();
        element.write(tag);
        if (length >= 0x80) {
            element.write(0x80 | lengthBytes);
        }
        for (int i = lengthBytes - 1; i >= 0; i--) {
            element.write(length >> (i * Byte.SIZE));
        }
        element.writeBytes(contents.toByteArray());
        return element.toByteArray();
    }
}
