package io.peerlink.statemachine.store;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** What becomes of one row. Apply thread only, until its entry is committed: then nothing changes any more. */
final class Change {
    private final RowKey key;
    private final @Nullable MessageLite value;
    /** Where the value lies as bytes, once it was encoded. */
    private byte[] encoded = {};

    private int at;

    /**
     * @param value null: the row is deleted
     */
    Change(RowKey key, @Nullable MessageLite value) {
        this.key = key;
        this.value = value;
    }

    RowKey key() {
        return key;
    }

    @Nullable MessageLite value() {
        return value;
    }

    /** Of the value, as bytes. */
    int length() {
        return value == null ? 0 : value.getSerializedSize();
    }

    /** Encodes the value into an array that is kept: it may be written with later entries. */
    void encode(byte[] into, CodedOutputStream output) throws IOException {
        encoded = into;
        at = output.getTotalBytesWritten();
        if (value != null) {
            value.writeTo(output);
        }
    }

    void copyTo(CodedOutputStream output) throws IOException {
        output.write(encoded, at, length());
    }
}
