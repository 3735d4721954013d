package io.peerlink.client.identity;

import java.nio.ByteBuffer;

/**
 * <b>Internal:</b> not part of the SDK's API. Encodes fields for signing. Each field is prefixed with its length, so
 * that different lists of fields never produce the same bytes.
 */
public final class SignedFields {
    private SignedFields() {}

    /** Returns the bytes to sign. */
    public static byte[] of(byte[]... fields) {
        int length = 0;
        for (byte[] field : fields) {
            length += Integer.BYTES + field.length;
        }
        ByteBuffer buffer = ByteBuffer.allocate(length);
        for (byte[] field : fields) {
            buffer.putInt(field.length).put(field);
        }
        return buffer.array();
    }
}
