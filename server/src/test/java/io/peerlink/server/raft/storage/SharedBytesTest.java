package io.peerlink.server.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.junit.jupiter.api.Test;

final class SharedBytesTest {
    @Test
    void sharesTheArrayOfASlice() throws IOException {
        byte[] array = {1, 2, 3, 4};

        var shared = SharedBytes.of(UnsafeByteOperations.unsafeWrap(array).substring(1, 3));
        array[2] = 9;

        assertThat(shared.toByteArray()).containsExactly(2, 9);
    }

    @Test
    void joinsTheFragmentsOfARope() throws IOException {
        ByteString rope = ByteString.copyFromUtf8("a".repeat(1_000)).concat(ByteString.copyFromUtf8("b".repeat(1_000)));

        assertThat(SharedBytes.of(rope).toStringUtf8()).isEqualTo(rope.toStringUtf8());
    }
}
