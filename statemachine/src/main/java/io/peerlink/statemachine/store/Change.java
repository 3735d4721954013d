package io.peerlink.statemachine.store;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A put or a deletion of one row. Confined to the apply thread until its entry is committed, and immutable afterwards. */
final class Change {
    private final RowKey key;
    private final @Nullable MessageLite value;
    private boolean isNew;
    private boolean isCold;
    /** The buffer that holds the encoded value, starting at offset {@code at}. */
    private byte[] encoded = {};

    private int at;

    /**
     * @param value null for a deletion
     * @param isNew true if the table certainly lacks the key
     */
    Change(RowKey key, @Nullable MessageLite value, boolean isNew) {
        this.isNew = isNew;
        this.key = key;
        this.value = value;
    }

    /** Returns true if the table certainly lacked the key before this entry. */
    boolean isNew() {
        return isNew;
    }

    /** Records that this change replaces an earlier one of the same entry. */
    void replaces(Change earlier) {
        isNew = earlier.isNew;
    }

    /** Returns true if apply will not read the row soon. */
    boolean isCold() {
        return isCold;
    }

    void markCold() {
        isCold = true;
    }

    RowKey key() {
        return key;
    }

    @Nullable MessageLite value() {
        return value;
    }

    /** Returns the serialized size of the value. */
    int length() {
        return value == null ? 0 : value.getSerializedSize();
    }

    /** Encodes the value into the buffer and keeps a reference to it, because the row may be written together with later entries. */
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
