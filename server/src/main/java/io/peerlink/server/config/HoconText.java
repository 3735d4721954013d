package io.peerlink.server.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import io.peerlink.text.UserText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text of one configuration file. Refuses the mistakes that HOCON would accept as part of an unquoted value. */
final class HoconText {
    /** The characters that users type as quotes but HOCON does not treat as quotes. */
    static final String WRONG_QUOTES = "'‘’‚“”„«»‹›＂";

    private static final String QUOTED = "\"\"\"(?s:.*?)\"{3,}|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"";
    private static final Pattern STRING_OR_COMMENT = Pattern.compile("(" + QUOTED + ")|(?:#|//)[^\\n]*");
    private static final Pattern PROPERTIES_COMMENT = Pattern.compile("(?m)^\\h*[#!].*");
    /**
     * Matches a wrong quote that opens a key or value (group 1) or closes a string (group 2). It also matches valid strings, to skip them.
     */
    private static final Pattern WRONG_QUOTE = Pattern.compile(QUOTED
            + "|(?:^|[\\n=:,\\[{(]|\\binclude\\h)\\h*+([" + WRONG_QUOTES + "])"
            + "|\"[^\"\\n" + WRONG_QUOTES + "]*+([" + WRONG_QUOTES + "])");

    private final UserText text;
    private final String source;
    private final ConfigSyntax syntax;
    /** The text without comments, on the same lines. */
    private final String code;

    /** @param source the name of the file in messages */
    HoconText(UserText text, String source, ConfigSyntax syntax) {
        this.text = text;
        this.source = source;
        this.syntax = syntax;
        this.code = syntax == ConfigSyntax.PROPERTIES
                ? PROPERTIES_COMMENT.matcher(text.normalized()).replaceAll("")
                : STRING_OR_COMMENT.matcher(text.normalized()).replaceAll("$1");
    }

    /** @throws ConfigException naming the file, the line and the cause */
    Config parse(ConfigIncluder includer) {
        // Malformed bytes in a comment change no value.
        int malformed = code.indexOf(UserText.REPLACEMENT);
        if (text.malformedLine().isPresent() && malformed >= 0) {
            throw refusal(malformed, "the line " + text.notValid() + "; save the file as UTF-8");
        }
        Matcher quote = WRONG_QUOTE.matcher(code);
        while (syntax != ConfigSyntax.PROPERTIES && quote.find()) {
            if (quote.group(1) != null || quote.group(2) != null) {
                int at = quote.end() - 1;
                throw refusal(at, code.charAt(at) + " is not a quote in HOCON; use straight double quotes (\")");
            }
        }
        return ConfigFactory.parseString(
                text.normalized(),
                ConfigParseOptions.defaults()
                        .setSyntax(syntax)
                        .setOriginDescription(source)
                        .setIncluder(includer));
    }

    /** Returns an error at the line of the statement that includes {@code name}. The parser does not report that line. */
    ConfigException includeRefusal(String name, String cause) {
        Matcher statement = Pattern.compile("\\binclude\\b[^\"]*+\"" + Pattern.quote(name) + "\"")
                .matcher(code);
        int at = statement.find() ? statement.start() : Math.max(0, code.indexOf("include"));
        return refusal(at, "cannot include \"" + name + "\": " + cause);
    }

    private ConfigException refusal(int index, String cause) {
        return new ConfigException.Generic(source + ": " + UserText.lineAt(code, index) + ": " + cause);
    }
}
