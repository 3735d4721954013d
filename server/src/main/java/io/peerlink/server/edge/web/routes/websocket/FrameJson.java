package io.peerlink.server.edge.web.routes.websocket;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.web.http.JsonInput;
import io.peerlink.server.edge.web.http.Problem;

/** Session frames in the canonical JSON form of Protocol Buffers, with the field names of the {@code .proto} files. */
final class FrameJson {
    private static final JsonFormat.Parser PARSER = JsonFormat.parser();
    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

    private FrameJson() {}

    /** Throws {@link Problem} if the bytes are not a client frame. */
    static ClientFrame parse(ByteString json) {
        ClientFrame.Builder frame = ClientFrame.newBuilder();
        try {
            PARSER.merge(JsonInput.requireObject(json), frame);
        } catch (InvalidProtocolBufferException e) {
            // The parser quotes the value, which may be a token.
            String cause = String.valueOf(e.getMessage()).replaceAll("(?s)[\"{\\[].*", "...");
            throw Problem.badRequest(
                    "the frame does not match ClientFrame: " + ErrorMapper.printable(cause),
                    "see ClientFrame in session.proto");
        }
        return frame.build();
    }

    static String print(RouterFrame frame) {
        try {
            return PRINTER.print(frame);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("cannot print a frame", e);
        }
    }
}
