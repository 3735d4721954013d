package io.peerlink.server.edge.notification;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.QuietHours;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.state.v1.QuietInterval;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;

/** Evaluates quiet hours. The state machine does not, because the zone data of JVMs can differ. */
final class QuietTimes {
    private static final int MINUTES_PER_DAY = 24 * 60;

    private QuietTimes() {}

    static void requireValid(QuietHours hours) {
        int start = hours.getStartMinute();
        int end = hours.getEndMinute();
        if (!ZoneId.getAvailableZoneIds().contains(hours.getZone())) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST, "the time zone is unknown", "use an IANA name, such as Europe/Berlin");
        }
        if (start == end || Math.min(start, end) < 0 || Math.max(start, end) >= MINUTES_PER_DAY) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "quiet hours need two different times of the day",
                    "use minutes from 0 to 1439");
        }
    }

    /** Returns the end of the quiet hours that include this time, or 0. */
    static long endMs(QuietInterval quiet, long nowMs) {
        ZonedDateTime now;
        try {
            now = Instant.ofEpochMilli(nowMs).atZone(ZoneId.of(quiet.getZone()));
        } catch (DateTimeException _) {
            // An earlier leader may have had newer zone data.
            return 0;
        }
        int sinceStart = Math.floorMod(now.get(ChronoField.MINUTE_OF_DAY) - quiet.getStartMinute(), MINUTES_PER_DAY);
        int left = Math.floorMod(quiet.getEndMinute() - quiet.getStartMinute(), MINUTES_PER_DAY) - sinceStart;
        if (left <= 0) {
            return 0;
        }
        // The sum is a time on the wall clock, whose offset may change during the night.
        return ZonedDateTime.ofLocal(
                        now.toLocalDateTime().truncatedTo(ChronoUnit.MINUTES).plusMinutes(left),
                        now.getZone(),
                        now.getOffset())
                .toInstant()
                .toEpochMilli();
    }
}
