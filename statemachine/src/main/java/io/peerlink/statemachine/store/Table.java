package io.peerlink.statemachine.store;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;

/**
 * The column family and value type of a table. Holds no data. Immutable.
 *
 * @param family stores the rows
 * @param parser decodes a stored value
 */
public record Table<V extends MessageLite>(ColumnFamily family, Parser<V> parser) {
    /** Decodes a stored value. Throws {@link StoreException} if it is corrupt. */
    public V decode(byte[] stored) {
        try {
            return parser.parseFrom(stored);
        } catch (InvalidProtocolBufferException e) {
            throw new StoreException("unreadable row in " + family, e);
        }
    }

    /** Casts a value that was put into this table. */
    @SuppressWarnings("unchecked")
    V cast(MessageLite value) {
        return (V) value;
    }
}
