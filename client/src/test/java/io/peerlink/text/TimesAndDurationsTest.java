package io.peerlink.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TimesAndDurationsTest {
    private static final Instant TIME = Instant.parse("2027-04-08T04:00:00Z");
    private static final Optional<ZoneId> BERLIN = Optional.of(ZoneId.of("Europe/Berlin"));

    @ParameterizedTest
    @CsvSource({
        "0, PT0S",
        "500ms, PT0.5S",
        "5m, PT5M",
        "999999999d, P999999999D",
        "1h30m, PT90M",
        "1H 30 min, PT90M",
        "1m5ms, PT60.005S",
        "1.5h, PT90M",
        "10min, PT10M",
        "1w, P7D",
        "2 days, P2D",
        "PT10M, PT10M",
        "P1W, P7D",
        "P1DT0.5S, P1DT0.5S",
        "0:10:00, PT10M",
        "'1 day, 2:03:04.000001', P1DT2H3M4.001S"
    })
    void readsDurations(String text, Duration expected) {
        assertThat(Durations.parse(text)).contains(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "10",
                "s",
                "-1s",
                "1h30",
                "1m1h",
                "1M",
                "P1M",
                "1y",
                "P",
                "PT",
                "PT-1S",
                "10:00",
                "1,500s",
                "999999999999w"
            })
    void refusesAmbiguousAndInvalidDurations(String text) {
        assertThat(Durations.parse(text)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2027-04-08T04:00Z",
                "2027-04-08t04:00:00z",
                "2027-04-08 16:00:00+12:00",
                "2027-04-08T05:00+0100",
                "2027-04-08 05:00:00 +0100",
                "2027-04-08 05:00:00.000+01",
                "2027-04-07T23:30:00,0-0430",
                "2027-04-07 23:00-05",
                "2027-04-08 04:00:00 UTC",
                "2027-04-08T13:00+09:00[Asia/Tokyo]"
            })
    void readsTimesAlsoFromAQuery(String text) {
        assertThat(List.of(Times.parse(text, BERLIN), Times.parseQuery(text), Times.parseQuery(text.replace('+', ' '))))
                .containsOnly(TIME);
    }

    @Test
    void aTimeWithoutAnOffsetIsLocal() {
        assertThat(Times.parse("2027-04-08 06:00", BERLIN)).isEqualTo(TIME);
    }

    @ParameterizedTest
    @CsvSource({
        "2027-04-08 16:00, no offset",
        "2027-02-30T16:00Z, FEBRUARY 30",
        "2027-04-08, not a time",
        "04/08/2027 16:00Z, not a time",
        "2027-04-08 16:00 CST, not a time"
    })
    void namesWhatIsWrongWithATime(String text, String cause) {
        assertThatThrownBy(() -> Times.parseQuery(text)).hasMessageContaining(cause);
    }

    @Test
    void theExamplesOfTheHintsAreAccepted() {
        assertThat(examples(Durations.HINT))
                .allMatch(text -> Durations.parse(text).isPresent());
        assertThat(examples(Times.hint()))
                .allSatisfy(text -> assertThat(Times.parseQuery(text))
                        .isBetween(Instant.now(), Instant.now().plus(Duration.ofDays(365))));
    }

    private static List<String> examples(String hint) {
        return List.of(hint.replace("use for example ", "").split(", | or "));
    }
}
