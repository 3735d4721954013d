package io.peerlink.cli.mcp;

import io.peerlink.text.Durations;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A parameter of a tool. The factories keep its JSON schema and its validation in agreement.
 *
 * @param expected describes the valid values in an error message
 */
record Parameter(
        String name, boolean required, Map<String, Object> schema, String expected, Predicate<Object> accepts) {
    private static final int LIST_MAX = 100;
    private static final int WAIT_SECONDS_MAX = 50;
    private static final int WORD_LENGTH_MAX = 1_000;

    /** Text whose size the routers limit. */
    static Parameter text(String name, String description) {
        return of(name, type("string", description), "a string", String.class::isInstance);
    }

    /** A name, an id, a cursor or other short text. */
    static Parameter word(String name, String description) {
        return of(
                name,
                type("string", description).put("maxLength", WORD_LENGTH_MAX),
                "a string of up to " + WORD_LENGTH_MAX + " characters",
                Parameter::isWord);
    }

    static Parameter words(String name, String description) {
        return of(
                name,
                type("array", description)
                        .put("items", Map.of("type", "string"))
                        .put("maxItems", LIST_MAX),
                "an array of up to " + LIST_MAX + " short strings",
                value -> value instanceof List<?> list
                        && list.size() <= LIST_MAX
                        && list.stream().allMatch(Parameter::isWord));
    }

    static Parameter choice(String name, String description, String... choices) {
        List<String> values = List.of(choices);
        return of(name, type("string", description).put("enum", values), "one of " + values, values::contains);
    }

    static Parameter flag(String name, String description) {
        return of(name, type("boolean", description), "true or false", Boolean.class::isInstance)
                .optional();
    }

    /** An optional integer. */
    static Parameter integer(String name, String description, long min, long max) {
        return of(
                        name,
                        type("integer", description).put("minimum", min).put("maximum", max),
                        "an integer from " + min + " to " + max,
                        value -> value instanceof Number number
                                && number.doubleValue() == Math.rint(number.doubleValue())
                                && number.doubleValue() >= (double) min
                                && number.doubleValue() <= (double) max)
                .optional();
    }

    /** An optional number of seconds. Agents also send text such as "10m", which counts although the schema does not offer it. */
    static Parameter seconds(String name, String description, long min, long max) {
        Parameter number = integer(name, description, min, max);
        return new Parameter(
                name,
                false,
                number.schema,
                number.expected + ", or a duration in that range such as \"30s\"",
                value -> value instanceof String text
                        ? Durations.parse(text)
                                .filter(time -> number.accepts.test(time.toMillis() / 1000.0))
                                .isPresent()
                        : number.accepts.test(value));
    }

    /** See {@link ToolCall#waitLeft}. The maximum is below the 60 seconds after which MCP clients give up. */
    static Parameter waitSeconds() {
        return seconds(
                "wait_seconds",
                "How long to wait. Default: " + ToolCall.WAIT_SECONDS_DEFAULT + ".",
                0,
                WAIT_SECONDS_MAX);
    }

    Parameter optional() {
        return new Parameter(name, false, schema, expected, accepts);
    }

    private static boolean isWord(@Nullable Object value) {
        return value instanceof String text && text.codePointCount(0, text.length()) <= WORD_LENGTH_MAX;
    }

    private static Parameter of(String name, Fields schema, String expected, Predicate<Object> accepts) {
        return new Parameter(name, true, schema.toMap(), expected, accepts);
    }

    private static Fields type(String type, String description) {
        return new Fields().put("type", type).put("description", description);
    }
}
