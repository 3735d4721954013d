package io.peerlink.statemachine.store;

import com.google.protobuf.MessageLite;

/** A key and its decoded value. Immutable; callers must not modify the key array. */
public final class Row<V extends MessageLite> {
    private final byte[] key;
    private final V value;

    public Row(byte[] key, V value) {
        this.key = key;
        this.value = value;
    }

    public byte[] key() {
        return key;
    }

    public V value() {
        return value;
    }

    /** Returns the number at the end of the key. */
    public long lastNumber() {
        return KeyCodec.lastNumber(key);
    }
}
