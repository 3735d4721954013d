package io.peerlink.server.raft.storage;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteOutput;

/** Converts a byte string of Ratis' shaded protobuf into one of ours that shares its array. */
final class SharedBytes extends ByteOutput {
    private ByteString bytes = ByteString.EMPTY;

    private SharedBytes() {}

    static ByteString of(org.apache.ratis.thirdparty.com.google.protobuf.ByteString shaded) throws IOException {
        SharedBytes output = new SharedBytes();
        org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations.unsafeWriteTo(shaded, output);
        return output.bytes;
    }

    @Override
    public void writeLazy(byte[] array, int offset, int length) {
        bytes = bytes.concat(UnsafeByteOperations.unsafeWrap(array, offset, length));
    }

    @Override
    public void writeLazy(ByteBuffer buffer) {
        write(buffer);
    }

    @Override
    public void write(ByteBuffer buffer) {
        bytes = bytes.concat(ByteString.copyFrom(buffer));
    }

    @Override
    public void write(byte[] array, int offset, int length) {
        bytes = bytes.concat(ByteString.copyFrom(array, offset, length));
    }

    @Override
    public void write(byte value) {
        write(new byte[] {value}, 0, 1);
    }
}
