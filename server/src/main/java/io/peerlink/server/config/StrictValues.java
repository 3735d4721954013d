package io.peerlink.server.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.peerlink.text.UserText;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the values that the library would silently turn into something other than what their author meant. */
final class StrictValues {
    /** Matches "1.000", which means one thousand in many locales but one in HOCON. */
    private static final Pattern DOT_AS_THOUSANDS_SEPARATOR = Pattern.compile("[1-9][0-9]{0,2}\\.000");

    private static final Pattern WITHOUT_UNIT = Pattern.compile("[-+0-9.\\s]+");
    /** Matches a blank or an invisible character at the start, or a control character anywhere. */
    private static final Pattern INVISIBLE = Pattern.compile("^[\\p{Z}\\p{Cf}]|\\p{Cc}");

    private StrictValues() {}

    /** Reads an integer and rejects fractions. The library would truncate 0.5 to 0, which disables a limit. */
    static long wholeNumber(Config config, String key) {
        long truncated = config.getLong(key);
        String text = config.getString(key).strip();
        try {
            if (!DOT_AS_THOUSANDS_SEPARATOR.matcher(text).matches()
                    && new BigDecimal(text).stripTrailingZeros().scale() <= 0) {
                return truncated;
            }
        } catch (NumberFormatException | ArithmeticException e) {
            // Java's parser for doubles also accepts NaN and the suffixes d and f.
            throw notWhole(config, key);
        }
        throw notWhole(config, key);
    }

    /** Reads a size. A fractional size needs a unit, and must amount to at least one byte. */
    static long bytes(Config config, String key) {
        long bytes = config.getBytes(key);
        String text = config.getString(key);
        if (WITHOUT_UNIT.matcher(text).matches()) {
            return wholeNumber(config, key);
        }
        if (bytes == 0 && text.chars().anyMatch(digit -> digit >= '1' && digit <= '9')) {
            throw notWhole(config, key);
        }
        return bytes;
    }

    private static ConfigException notWhole(Config config, String key) {
        return new ConfigException.BadValue(
                config.getValue(key).origin(),
                key,
                "'" + config.getString(key) + "' is not a whole number in plain digits");
    }

    /** Accepts any letter case. */
    static boolean flag(Config config, String key) {
        return switch (config.getString(key).toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> true;
            case "false", "no", "off" -> false;
            default -> config.getBoolean(key);
        };
    }

    /** Returns a problem if a path would refer to a different file than it appears to, typically one below the working directory. */
    static Optional<String> pathFault(String path) {
        Matcher invisible = INVISIBLE.matcher(path);
        if (invisible.find()) {
            return Optional.of(
                    "contains the invisible character U+%04X".formatted(path.codePointAt(invisible.start())));
        }
        if (path.indexOf(UserText.REPLACEMENT) >= 0) {
            return Optional.of("\"" + path + "\" is not valid UTF-8");
        }
        if (path.startsWith("~")) {
            return Optional.of("\"" + path + "\": ~ is not expanded; write the full path");
        }
        if (!path.isEmpty() && (HoconText.WRONG_QUOTES + '"').indexOf(path.charAt(0)) >= 0) {
            return Optional.of(
                    "starts with the quote character " + path.charAt(0) + ", which would become part of the path");
        }
        return Optional.empty();
    }
}
