package io.peerlink.text;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses points in time for every interface: ISO 8601, and the variants that databases, Python and {@code date} print. */
public final class Times {
    private static final int LENGTH_MAX = 100;
    private static final Pattern RFC_3339 = Pattern.compile(
            "(\\d{4})-(\\d\\d)-(\\d\\d)[Tt ]([01]\\d|2[0-3]):([0-5]\\d):([0-5]\\d|60)(?:\\.(\\d+))?(?:[Zz]|([+-])([01]\\d|2[0-3]):([0-5]\\d))");
    private static final Pattern DECODED_PLUS = Pattern.compile("(:\\d\\d(?:[.,]\\d{0,9})?) {1,2}(?=\\d\\d)");

    private Times() {}

    /** Returns the hint for text that is not a time. Its examples are in the near future, so a schedule accepts them. */
    public static String hint() {
        LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(1);
        return "use for example " + day + "T09:00:00Z or " + day + "T09:00:00+01:00";
    }

    /**
     * Parses a time.
     *
     * @param local the zone of a time without an offset; if empty, such a time is refused
     * @throws IllegalArgumentException whose message gives the cause without quoting the text, such as "has no offset from UTC"
     */
    public static Instant parse(String text, Optional<ZoneId> local) {
        if (text.length() > LENGTH_MAX) {
            throw new IllegalArgumentException("is too long for a time");
        }
        Matcher rfc3339 = RFC_3339.matcher(text);
        try {
            return rfc3339.matches() ? fromRfc3339(rfc3339) : fromVariant(text, local);
        } catch (DateTimeException e) {
            // The innermost error names the field that is out of range.
            Throwable range = e instanceof DateTimeParseException ? e.getCause() : e;
            throw new IllegalArgumentException("is not a time" + (range == null ? "" : ": " + range.getMessage()), e);
        }
    }

    /** RFC 3339 permits what java.time refuses: a leap second, a fraction of any length, and an offset of up to 23:59. */
    private static Instant fromRfc3339(Matcher parts) {
        IntUnaryOperator number = group -> Integer.parseInt(parts.group(group));
        int second = number.applyAsInt(6);
        String fraction = second == 60 ? "999999999" : Objects.requireNonNullElse(parts.group(7), "") + "000000000";
        Instant utc = LocalDateTime.of(
                        number.applyAsInt(1),
                        number.applyAsInt(2),
                        number.applyAsInt(3),
                        number.applyAsInt(4),
                        number.applyAsInt(5),
                        Math.min(second, 59),
                        Integer.parseInt(fraction.substring(0, 9)))
                .toInstant(ZoneOffset.UTC);
        if (parts.group(8) == null) {
            return utc;
        }
        Duration offset = Duration.ofHours(number.applyAsInt(9)).plusMinutes(number.applyAsInt(10));
        return parts.group(8).equals("+") ? utc.minus(offset) : utc.plus(offset);
    }

    private static Instant fromVariant(String text, Optional<ZoneId> local) {
        String iso = text.strip()
                .replace(',', '.')
                .replaceFirst("(?<=-\\d\\d-\\d\\d)\\h+", "T")
                .replaceFirst("(?i)\\h*(Z|UTC|GMT)$", "Z")
                .replaceFirst("\\h+(?=[+-])", "")
                .replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2")
                .replaceFirst("(:[\\d.]+[+-]\\d\\d)$", "$1:00");
        TemporalAccessor time =
                DateTimeFormatter.ISO_DATE_TIME.withZone(local.orElse(null)).parse(iso);
        if (time.query(TemporalQueries.zone()) == null) {
            throw new IllegalArgumentException("has no offset from UTC");
        }
        return Instant.from(time);
    }

    /** Parses a time with an offset from a URL's query, where a plus sign that was not percent-encoded arrives as a space. */
    public static Instant parseQuery(String text) {
        return parse(DECODED_PLUS.matcher(text).replaceFirst("$1+"), Optional.empty());
    }
}
