package io.peerlink.server.edge.grpc.http2;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.Arrays;

/** The first bytes of a connection from a trusted proxy. */
final class ProxyHeaderFuzzTest {
    @FuzzTest
    void decidesTheSameHoweverTheBytesArrive(byte[] input) {
        ProxyHeader whole = ProxyHeaderParser.parse(input);

        int needed = 0;
        while (needed < input.length
                && ProxyHeaderParser.parse(Arrays.copyOf(input, needed)) instanceof ProxyHeader.Incomplete) {
            needed++;
        }
        assertThat(needed).isLessThanOrEqualTo(ProxyHeader.BYTES_MAX);
        assertThat(ProxyHeaderParser.parse(Arrays.copyOf(input, needed))).isEqualTo(whole);
        if (whole instanceof ProxyHeader.Complete complete) {
            assertThat(complete.length())
                    .as("no byte after the header is consumed")
                    .isEqualTo(needed);
            complete.client()
                    .ifPresent(client -> assertThat(client.isUnresolved()).isFalse());
        }
    }
}
