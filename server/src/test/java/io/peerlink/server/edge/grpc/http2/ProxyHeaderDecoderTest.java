package io.peerlink.server.edge.grpc.http2;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.peerlink.server.edge.ConnectionCloseReason;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ProxyHeaderDecoderTest {
    private static final String V2 = "0d0a0d0a000d0a515549540a";
    private static final String PREFACE = "PRI * HTTP/2.0";

    private final List<String> clients = new ArrayList<>();
    private final List<ConnectionCloseReason> refusals = new ArrayList<>();
    private Optional<ConnectionCloseReason> verdict = Optional.empty();

    @ParameterizedTest
    @CsvSource({
        "PROXY TCP4 192.0.2.7 10.0.0.1 4711 7401, /192.0.2.7:4711",
        "PROXY TCP6 2001:db8::7 ::1 65535 7401, /[2001:db8:0:0:0:0:0:7]:65535",
        "PROXY UNKNOWN, ''",
        "2111000cc00002070a00000112671ce9, /192.0.2.7:4711",
        "21110010c00002070a00000112671ce904000100, /192.0.2.7:4711",
        "2121002420010db800000000000000000000000700000000000000000000000000000001ffff1ce9, /[2001:db8:0:0:0:0:0:7]:65535",
        "20000000, ''"
    })
    void reportsTheClientAndPassesOnTheRest(String header, String client) {
        assertThat(feedByteByByte(encode(header))).isEqualTo(PREFACE);
        assertThat(String.join("", clients)).isEqualTo(client);
        assertThat(refusals).isEmpty();
    }

    @Test
    void passesThroughConnectionWithoutHeader() {
        assertThat(feedByteByByte(new byte[0])).isEqualTo(PREFACE);
        assertThat(clients).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PROXY TCP4 localhost 10.0.0.1 4711 7401",
                "PROXY TCP4 ::1 ::1 4711 7401",
                "PROXY TCP4 192.0.2.7 10.0.0.1 65536 7401",
                "PROXY TCP4 192.0.2.7",
                "3111000cc00002070a00000112671ce9",
                "21110004c0000207",
                "2111ffff"
            })
    void closesTheConnectionAfterAMalformedHeader(String header) {
        assertThat(feedByteByByte(encode(header))).isEmpty();
        assertThat(refusals).containsExactly(ConnectionCloseReason.PROTOCOL_ERROR);
    }

    @Test
    void closesConnectionOfClientOverItsLimit() {
        verdict = Optional.of(ConnectionCloseReason.TOO_MANY);
        assertThat(feedByteByByte(encode("PROXY TCP4 192.0.2.7 10.0.0.1 4711 7401")))
                .isEmpty();
        assertThat(refusals).containsExactly(ConnectionCloseReason.TOO_MANY);
    }

    private static byte[] encode(String header) {
        return header.startsWith("PROXY")
                ? (header + "\r\n").getBytes(StandardCharsets.US_ASCII)
                : HexFormat.of().parseHex(V2 + header);
    }

    /** Sends the header and HTTP/2's preface, and returns what the decoder passed on. */
    private String feedByteByByte(byte[] header) {
        EmbeddedChannel channel = new EmbeddedChannel(new ProxyHeaderDecoder(
                client -> {
                    clients.add(client.toString());
                    return verdict;
                },
                refusals::add));
        ByteBuf input = Unpooled.wrappedBuffer(header, PREFACE.getBytes(StandardCharsets.US_ASCII));
        while (input.isReadable() && channel.isOpen()) {
            channel.writeInbound(Unpooled.buffer().writeByte(input.readByte()));
        }
        assertThat(channel.isOpen()).isEqualTo(refusals.isEmpty());
        StringBuilder passed = new StringBuilder();
        for (ByteBuf bytes = channel.readInbound(); bytes != null; bytes = channel.readInbound()) {
            passed.append(bytes.toString(StandardCharsets.US_ASCII));
            bytes.release();
        }
        return passed.toString();
    }
}
