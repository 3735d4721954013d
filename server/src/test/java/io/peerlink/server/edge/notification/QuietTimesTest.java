package io.peerlink.server.edge.notification;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.state.v1.QuietInterval;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QuietTimesTest {
    @ParameterizedTest
    @CsvSource({
        "22:00, 07:00, 2027-01-08T21:59+01:00, ",
        "22:00, 07:00, 2027-01-08T22:00+01:00, 2027-01-09T07:00+01:00",
        "22:00, 07:00, 2027-01-09T06:59:30+01:00, 2027-01-09T07:00+01:00",
        "22:00, 07:00, 2027-01-09T07:00+01:00, ",
        "12:00, 14:00, 2027-01-09T13:00+01:00, 2027-01-09T14:00+01:00",
        "12:00, 14:00, 2027-01-09T03:00+01:00, ",
        "22:00, 07:00, 2027-03-27T23:00+01:00, 2027-03-28T07:00+02:00",
        "22:00, 07:00, 2027-10-30T23:00+02:00, 2027-10-31T07:00+01:00",
        "22:00, 02:30, 2027-10-31T02:10+01:00, 2027-10-31T02:30+01:00"
    })
    void quietHoursFollowTheWallClockOfTheirZone(
            LocalTime start, LocalTime end, OffsetDateTime now, @Nullable OffsetDateTime until) {
        QuietInterval quiet = QuietInterval.newBuilder()
                .setZone("Europe/Berlin")
                .setStartMinute(start.toSecondOfDay() / 60)
                .setEndMinute(end.toSecondOfDay() / 60)
                .build();

        assertThat(QuietTimes.endMs(quiet, now.toInstant().toEpochMilli()))
                .isEqualTo(until == null ? 0 : until.toInstant().toEpochMilli());
    }
}
