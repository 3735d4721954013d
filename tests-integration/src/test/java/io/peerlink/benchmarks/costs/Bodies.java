package io.peerlink.benchmarks.costs;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Cuts message bodies from a sample at random offsets. Not thread-safe. */
final class Bodies {
    private static final int SAMPLE_BYTES_MAX = 8 << 20;

    private final SplittableRandom random = new SplittableRandom(2);
    private final byte[] sample;
    private final int size;

    /** @param file null for random bytes, which do not compress */
    Bodies(@Nullable Path file, int size) throws IOException {
        if (file == null) {
            sample = new byte[SAMPLE_BYTES_MAX];
            random.nextBytes(sample);
        } else {
            try (InputStream in = Files.newInputStream(file)) {
                sample = in.readNBytes(SAMPLE_BYTES_MAX);
            }
        }
        if (size < 0 || size > sample.length) {
            throw new IllegalArgumentException(
                    "--size must be from 0 to " + sample.length + ", the size of the sample");
        }
        this.size = size;
    }

    ByteString next() {
        return ByteString.copyFrom(sample, random.nextInt(sample.length - size + 1), size);
    }
}
