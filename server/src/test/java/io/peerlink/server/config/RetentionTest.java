package io.peerlink.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.text.Durations;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RetentionTest {
    private static Map<String, String> pairs(String text) {
        Map<String, String> values = new HashMap<>();
        for (String pair : text.split(" ", -1)) {
            if (!pair.isEmpty()) {
                values.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
            }
        }
        return values;
    }

    @ParameterizedTest(name = "set: {0}; recorded: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            ''             | ''                       | 7d    | 7d    | 7d
            ''             | history=3650d            | 3650d | 3650d | 3650d
            ''             | history=1h               | 7d    | 7d    | 7d
            history=7d     | history=3650d            | 7d    | 7d    | 7d
            history=1d     | history=3650d max=365d   | 1d    | 1d    | 365d
            max= jobs=     | max=365d jobs=30d        | 7d    | 30d   | 365d
            jobs=1d        | history=3650d jobs=3650d | 3650d | 1d    | 3650d
            """)
    void onlyASettingShortensARetention(String set, String recorded, String history, String jobs, String max) {
        Map<String, String> variables = new HashMap<>();
        pairs(set).forEach((key, value) -> variables.put("PEERLINK_RETENTION_" + key.toUpperCase(Locale.ROOT), value));

        assertInForce(variables, recorded, history, jobs, max);
    }

    private static void assertInForce(
            Map<String, String> variables, String recorded, String history, String jobs, String max) {
        Retention inForce = ConfigLoader.load(Optional.empty(), variables)
                .retention()
                .inForce(key -> Optional.ofNullable(pairs(recorded).get(key.replace("retention.", "")))
                        .flatMap(Durations::parse)
                        .orElse(Duration.ZERO)
                        .toMillis());

        assertThat(inForce)
                .extracting(Retention::history, Retention::jobs, Retention::max)
                .map(time -> Durations.format((Duration) time))
                .containsExactly(history, jobs, max);
    }

    @ParameterizedTest(name = "issuer: {0}; set: {1}; recorded: {2}")
    @CsvSource(delimiter = '|', textBlock = """
            true  | ''          | ''                    | 36500d | 7d  | 36500d
            true  | history=    | history=30d           | 36500d | 30d | 36500d
            true  | jobs=1d     | ''                    | 36500d | 1d  | 36500d
            true  | history=30d | access.issuers=36500d | 30d    | 30d | 30d
            false | ''          | access.issuers=36500d | 36500d | 7d  | 36500d
            """)
    void anIssuerKeepsConversationsForGoodByDefault(
            boolean issuer, String set, String recorded, String history, String jobs, String max) {
        Map<String, String> variables = new HashMap<>();
        pairs(set).forEach((key, value) -> variables.put("PEERLINK_RETENTION_" + key.toUpperCase(Locale.ROOT), value));
        variables.put("PEERLINK_ACCESS_ISSUERS", issuer ? "[{ name = club, sign-in {} }]" : "[]");

        assertInForce(variables, recorded, history, jobs, max);
    }

    @Test
    void everyRetentionOfTheConfigurationIsRecorded() {
        assertThat(ConfigLoader.settings(Optional.empty(), Map.of()))
                .map(setting -> setting.key().replace("peerlink.", ""))
                .filteredOn(key -> key.startsWith("retention.") && !key.equals("retention.purge-delay"))
                .containsExactlyInAnyOrderElementsOf(ConfigLoader.load(Optional.empty(), Map.of())
                        .retention()
                        .byKey()
                        .keySet());
    }
}
