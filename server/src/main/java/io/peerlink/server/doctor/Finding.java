package io.peerlink.server.doctor;

import java.util.Locale;

/**
 * The result of one check.
 *
 * @param what the subject of the check
 * @param advice the recommended action; empty if none is needed
 */
public record Finding(Level level, String what, String detail, String advice) {
    /** The severity of a finding. */
    public enum Level {
        OK,
        /** The router can start, but may perform poorly or need to recover first. */
        WARN,
        /** The router cannot start, or must not. */
        FAIL
    }

    static Finding ok(String what, String detail) {
        return new Finding(Level.OK, what, detail, "");
    }

    /** Formats the level, subject, detail and advice as one line. */
    public String line() {
        return String.format(Locale.ROOT, "%-4s  %-12s  %s", level.name().toLowerCase(Locale.ROOT), what, detail)
                + (advice.isEmpty() ? "" : "  -> " + advice);
    }
}
