package io.peerlink.text;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations for every interface. Months and years are refused, because their length varies. */
public final class Durations {
    /** The hint for text that is not a duration. */
    public static final String HINT = "use for example 500ms, 30s, 10min, 1h30m, 2d, 1w or PT10M";

    private static final int LENGTH_MAX = 100;
    private static final String NUMBER = "(\\d{1,12}(?:\\.\\d{1,9})?)";

    /** Each form has one group for each of these units, or for the first of them. */
    private static final long[] UNIT_MILLIS = {604_800_000, 86_400_000, 3_600_000, 60_000, 1_000, 1};

    private static final List<Pattern> FORMS = List.of(
            // A lone capital M often means months.
            form(part("w|weeks?")
                    + part("d|days?")
                    + part("h|hrs?|hours?")
                    + part("(?-i:m)|mins?|minutes?")
                    + part("s|secs?|seconds?")
                    + part("ms|millis|milliseconds?")),
            // ISO 8601.
            form("P(?=.)" + part("W") + part("D") + "(?:T(?=.)" + part("H") + part("M") + part("S") + ")?"),
            // Python's timedelta as text, such as "1 day, 2:30:00".
            form(part("weeks?,") + part("days?,") + "(\\d{1,2}):([0-5]\\d):([0-5]\\d(?:\\.\\d{1,9})?)"),
            form("0"));

    private Durations() {}

    private static Pattern form(String regex) {
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
    }

    private static String part(String units) {
        return "(?:" + NUMBER + "\\h*(?:" + units + ")\\h*)?";
    }

    /** Returns the duration, rounded up to milliseconds, or empty if the text is not one or its milliseconds exceed a long. */
    public static Optional<Duration> parse(String text) {
        if (text.isBlank() || text.length() > LENGTH_MAX) {
            return Optional.empty();
        }
        return FORMS.stream()
                .map(form -> form.matcher(text.strip()))
                .filter(Matcher::matches)
                .findFirst()
                .map(Durations::millis)
                .filter(millis -> millis.bitLength() < Long.SIZE)
                .map(millis -> Duration.ofMillis(millis.longValue()));
    }

    private static BigInteger millis(Matcher parts) {
        BigDecimal sum = BigDecimal.ZERO;
        for (int unit = 0; unit < parts.groupCount(); unit++) {
            String number = parts.group(unit + 1);
            if (number != null) {
                sum = sum.add(new BigDecimal(number).multiply(BigDecimal.valueOf(UNIT_MILLIS[unit])));
            }
        }
        return sum.setScale(0, RoundingMode.CEILING).toBigInteger();
    }

    /** Formats a duration in the largest unit that divides it evenly. */
    public static String format(Duration duration) {
        if (duration.toMillisPart() != 0) {
            return duration.toMillis() + "ms";
        }
        if (duration.toSecondsPart() != 0 || duration.isZero()) {
            return duration.toSeconds() + "s";
        }
        if (duration.toMinutesPart() != 0) {
            return duration.toMinutes() + "m";
        }
        return duration.toHoursPart() == 0 ? duration.toDays() + "d" : duration.toHours() + "h";
    }
}
