package io.peerlink.server.edge.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.config.AddressRange;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only evaluates the policy. It opens no connection and resolves no name. */
final class DestinationPolicyTest {
    private static final DestinationPolicy POLICY = new DestinationPolicy(
            List.of("https://*", "http://backend:9000", "http://127.0.0.1:9000", "http://localhost:8000"),
            List.of(AddressRange.parse("10.0.0.0/8").orElseThrow()));

    private static boolean allows(String url, String address) {
        return POLICY.allows(
                Destination.parse(url).orElseThrow(),
                AddressRange.parseAddress(address).orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.0.0.0",
                "10.1.2.3",
                "100.64.0.1",
                "127.0.0.1",
                "169.254.0.1",
                "172.31.0.1",
                "192.168.0.1",
                "224.0.0.1",
                "255.255.255.255",
                "::",
                "::1",
                "::ffff:127.0.0.1",
                "::127.0.0.1",
                "64:ff9b::7f00:1",
                "2002:7f00:1::",
                "2001::1",
                "fc00::1",
                "fe80::1",
                "ff02::1"
            })
    void theWildcardReachesNoSpecialAddress(String address) {
        assertThat(allows("https://hooks.example.com", address)).isFalse();
        assertThat(POLICY.allows(Destination.parse("https://" + (address.contains(":") ? "[" + address + "]" : address))
                        .orElseThrow()))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "https://hooks.example.com:8443/a?b, 11.0.0.1, true",
        "https://hooks.example.com, 2600::1, true",
        "http://hooks.example.com, 11.0.0.1, false",
        "HTTP://Backend:9000, 10.1.2.3, true",
        "http://backend:9000, 192.168.0.1, false",
        "http://backend:9001, 10.1.2.3, false",
        "http://backend.example.com:9000, 10.1.2.3, false",
        "http://127.0.0.1:9000/x, 127.0.0.1, true",
        "http://127.0.0.1:9001, 127.0.0.1, false",
        "https://127.0.0.1:9000, 127.0.0.1, false",
        "https://2130706433, 127.0.0.1, false",
        "http://localhost:8000, ::1, true"
    })
    void theOriginAndTheAddressMustBothBeAllowed(String url, String address, boolean allowed) {
        assertThat(allows(url, address)).isEqualTo(allowed);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "backend:9000",
                "ftp://backend",
                "http://backend:9000@other",
                "http://user:password@backend:9000",
                "http://backend:9000#@other",
                "http://backend:9000\\@other",
                "http://backend:0",
                "http://backend:65536",
                "http://backend/a b",
                "http://backend/\r\nHost: other",
                "http://backend/\u00e9",
                "http://"
            })
    void anAmbiguousUrlIsRefused(String url) {
        assertThat(Destination.parse(url)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "https://web.push.apple.com/x, 17.0.0.1, true",
        "https://a.b.push.apple.com, 17.0.0.1, true",
        "https://web.push.apple.com, 10.0.0.1, false",
        "https://web.push.apple.com, 127.0.0.1, false",
        "http://web.push.apple.com, 17.0.0.1, false",
        "https://web.push.apple.com:8443, 17.0.0.1, false",
        "https://push.apple.com, 17.0.0.1, false",
        "https://webpush.apple.com, 17.0.0.1, false",
        "https://web.push.apple.com.example.com, 17.0.0.1, false",
        "https://example.com/.push.apple.com, 17.0.0.1, false"
    })
    void aWildcardCoversOnlyPublicHostsBelowItsName(String url, String address, boolean allowed) {
        DestinationPolicy policy = new DestinationPolicy(List.of("https://*.push.apple.com"), List.of());

        assertThat(policy.allows(
                        Destination.parse(url).orElseThrow(),
                        AddressRange.parseAddress(address).orElseThrow()))
                .isEqualTo(allowed);
    }
}
