package io.peerlink.text;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses points in time for every interface: ISO 8601, and the variants that databases, Python and {@code date} print. */
public final class Times {
    private static final int LENGTH_MAX = 100;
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
        String iso = text.strip()
                .replace(',', '.')
                .replaceFirst("(?<=-\\d\\d-\\d\\d)\\h+", "T")
                .replaceFirst("(?i)\\h*(Z|UTC|GMT)$", "Z")
                .replaceFirst("\\h+(?=[+-])", "")
                .replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2")
                .replaceFirst("(:[\\d.]+[+-]\\d\\d)$", "$1:00");
        try {
            TemporalAccessor time =
                    DateTimeFormatter.ISO_DATE_TIME.withZone(local.orElse(null)).parse(iso);
            if (time.query(TemporalQueries.zone()) == null) {
                throw new IllegalArgumentException("has no offset from UTC");
            }
            return Instant.from(time);
        } catch (DateTimeException e) {
            // A cause names the field that is out of range.
            throw new IllegalArgumentException(
                    "is not a time"
                            + (e.getCause() == null ? "" : ": " + e.getCause().getMessage()),
                    e);
        }
    }

    /** Parses a time with an offset from a URL's query, where a plus sign that was not percent-encoded arrives as a space. */
    public static Instant parseQuery(String text) {
        return parse(DECODED_PLUS.matcher(text).replaceFirst("$1+"), Optional.empty());
    }
}
