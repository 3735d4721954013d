package io.peerlink.server.edge.web.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.ByteString;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/** The parsers of the web port accept input or throw {@link Problem}, and nothing else. */
final class WebInputFuzzTest {
    private static final InetSocketAddress PROXY = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    @FuzzTest
    void isParsedOrRefused(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        List<Consumer<JsonFields>> readers = List.of(
                fields -> fields.text("a"),
                fields -> fields.texts("a"),
                fields -> fields.flag("a"),
                fields -> fields.base64("a"),
                fields -> fields.number("a")
                        .ifPresent(number -> assertThat(number).isPositive()),
                fields -> fields.duration("a")
                        .ifPresent(time -> assertThat(time.toMillis()).isNotNegative()));
        for (Consumer<JsonFields> reader : readers) {
            attempt(() -> reader.accept(JsonFields.parse(ByteString.copyFrom(input), List.of("a"))));
        }
        attempt(() -> assertThat(Parameters.parseDuration("a", text).toMillis()).isNotNegative());

        assertThat(ForwardedFor.client(PROXY, List.of(text), any -> false)).isEqualTo(PROXY);
        assertThat(ForwardedFor.client(PROXY, List.of(text), any -> true).isUnresolved())
                .isFalse();
        // The address that the proxy appended takes precedence over anything that the client sent.
        assertThat(ForwardedFor.client(PROXY, List.of(text, "192.0.2.7:80"), InetAddress::isLoopbackAddress)
                        .getHostString())
                .isEqualTo("192.0.2.7");
    }

    private static void attempt(Runnable parse) {
        try {
            parse.run();
        } catch (Problem refusal) {
            assertThat(refusal.status()).isEqualTo(400);
            assertThat(refusal.error().getMessage()).matches("[ -~]{1,200}");
        }
    }
}
