package io.peerlink.server.edge.web.routes.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.server.edge.web.http.Problem;

/** A WebSocket message becomes a valid frame or a {@link Problem} with a short, printable message. */
final class FrameJsonFuzzTest {
    @FuzzTest
    void isParsedOrRefused(byte[] input) throws InvalidProtocolBufferException {
        try {
            ClientFrame frame = FrameJson.parse(ByteString.copyFrom(input));
            assertThat(ClientFrame.parseFrom(frame.toByteString())).isEqualTo(frame);
        } catch (Problem refusal) {
            assertThat(refusal.error().getMessage()).matches("[ -~]{1,200}");
        }
    }
}
