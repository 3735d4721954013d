package io.peerlink.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ExposureWarningTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PEERLINK_CONNECTIONS_TRUSTED_PROXIES | ["127.0.0.1"]
            PEERLINK_CONNECTIONS_PROXY_PROTOCOL  | true
            PEERLINK_WEB_HOSTS                   | ["chat.example.com"]
            PEERLINK_WEB_URLS                    | ["http://localhost:7421", "https://chat.example.com"]
            """)
    void aDeclaredProxyNeedsAnOperatorEvenInDevelopmentMode(String variable, String value) {
        ServerConfig config = load(Map.of(variable, value, "PEERLINK_DEVELOPMENT", "true", "PEERLINK_WEB_PORT", "1"));

        assertThat(config.needsOperator()).isTrue();
        assertThat(config.registration()).isEqualTo(ServerConfig.Registration.INVITE);
        assertThat(problems(config)).singleElement().asString().contains("needs an operator");
    }

    @Test
    void openRegistrationBehindAProxyIsReported() {
        assertThat(problems(load(Map.of("PEERLINK_WEB_HOSTS", "[chat]", "PEERLINK_ACCESS_REGISTRATION", "open"))))
                .anyMatch(problem -> problem.contains("registration is open"));
    }

    @Test
    void loopbackUrlsDeclareNoProxy() {
        ServerConfig config = load(Map.of("PEERLINK_WEB_URLS", "[\"http://127.0.0.1:7421\", \"http://[::1]:7422\"]"));

        assertThat(config.needsOperator()).isFalse();
        assertThat(problems(config)).isEmpty();
    }

    @Test
    void aProxyWithOperatorsAndInvitesIsSafe() {
        assertThat(problems(load(Map.of(
                        "PEERLINK_WEB_HOSTS", "[chat]",
                        "PEERLINK_ACCESS_REGISTRATION", "invite",
                        "PEERLINK_ACCESS_OPERATORS_FILE", "operators.conf"))))
                .isEmpty();
    }

    @Test
    void developmentModeMustNotBeExposed() {
        assertThat(problems(load(Map.of("PEERLINK_DEVELOPMENT", "true", "PEERLINK_WEB_PORT", "7421"))))
                .singleElement()
                .asString()
                .contains("development mode", "do not expose");
    }

    private static ServerConfig load(Map<String, String> environment) {
        return ConfigLoader.load(Optional.empty(), environment);
    }

    private static List<String> problems(ServerConfig config) {
        return ExposureWarning.of(config).stream().map(ExposureWarning::line).toList();
    }
}
