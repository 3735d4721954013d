package io.peerlink.integration.compatibility.answers;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The values that the generator tries for one input. */
final class EdgeValues {
    /** In a URL, this lone surrogate stands for the byte E9, which is not UTF-8. */
    private static final String INVALID = "\udce9";

    /** As long as the name that replaces it. It makes a text unique, so that no request depends on another. */
    private static final String UNUSED = "@unused@";

    private static final List<String> NAMES =
            List.of("@me@", "@peer@", "@PEER@", "@stranger@", "@group@", "@GROUP@", "@queue@", "@direct@", UNUSED);

    private static final List<String> DURATIONS = List.of(
            "0", "0s", "1ms", "1s", "30s", "PT10M", "1h30m", "12h", "365d", "36500d", "-1s", "1.5s", "default", "");

    /** A longer wait would hold up the test. */
    private static final List<String> WAITS = List.of("0", "0s", "1ms", "PT0.05S", "1s", "-1s", "");

    private static final List<String> TIMES = List.of(
            "1969-12-31T23:59:59Z",
            "1970-01-01T00:00:00Z",
            "2001-02-03T04:05:06.789+05:30",
            "2001-02-03",
            "@soon@",
            "9999-12-31T23:59:59Z",
            "");

    /** Joiners, direction marks, a byte order mark, a soft hyphen, a selector, a filler, a tag, U+FFFD, white space and delimiters. */
    private static final String SPECIAL =
            "\u200d\u200c\u200f\u202e\ufeff\u00ad\ufe0f\u3164\udb40\udc61\ufffd\uffff \u00a0\t\r\0./%";

    /** Malayalam with a final joiner, Persian with a non-joiner before digits, a joined emoji, and text that NFC shortens or lengthens. */
    private static final List<String> WORDS = List.of(
            "\u0d05\u0d35\u0d28\u0d4d\u200d",
            "\u0646\u0627\u0645\u0647\u200c12",
            "👩🏽\u200d💻",
            "cafe\u0301",
            "\u0958".repeat(21),
            "\u0958".repeat(42),
            "caf" + INVALID);

    private static final Map<Integer, List<Integer>> BY_CATEGORY = IntStream.range(0x80, 0x20000)
            .filter(codePoint -> Character.getType(codePoint) != Character.SURROGATE)
            .boxed()
            .collect(Collectors.groupingBy(Character::getType, TreeMap::new, Collectors.toList()));

    private static final Set<String> REFERENCES = Set.of("name", "conversation", "owner", "peers", "presence");
    private static final int TEXTS_PER_REFERENCE = 4;

    private final Random random;

    EdgeValues(long seed) {
        this.random = new Random(seed);
    }

    /** @param plain a valid value */
    List<JsonElement> of(String name, JsonObject schema, JsonElement plain) {
        List<JsonElement> values = new ArrayList<>(List.of(plain));
        switch (schema.get("type").getAsString()) {
            case "boolean" -> Stream.of(true, false).map(JsonPrimitive::new).forEach(values::add);
            case "integer" -> numbers(schema).map(JsonPrimitive::new).forEach(values::add);
            case "array" ->
                values.addAll(arrays(name, schema, plain.getAsJsonArray().get(0)));
            case "object" -> values.addAll(objects(schema, plain.getAsJsonObject()));
            default -> strings(name, schema).map(JsonPrimitive::new).forEach(values::add);
        }
        values.add(new JsonPrimitive(""));
        return values.stream().distinct().toList();
    }

    static boolean isDuration(String name, JsonObject schema) {
        return name.equals("retention")
                || String.valueOf(schema.get("examples")).contains("30s");
    }

    private static Stream<Long> numbers(JsonObject schema) {
        long max = schema.has("maximum") ? schema.get("maximum").getAsLong() : 1_000;
        return Stream.of(-1L, 0L, 1L, 2L, max, max + 1, 1L << 31, Long.MAX_VALUE);
    }

    private List<JsonElement> arrays(String name, JsonObject schema, JsonElement item) {
        int max = schema.has("maxItems") ? schema.get("maxItems").getAsInt() : 16;
        return Stream.concat(
                        Stream.of(0, 2, max).map(size -> Collections.nCopies(size, item)),
                        of(name, schema.getAsJsonObject("items"), item).stream().map(List::of))
                .<JsonElement>map(items -> {
                    JsonArray array = new JsonArray();
                    items.forEach(array::add);
                    return array;
                })
                .toList();
    }

    /** Varies each field that the plain object has. */
    private List<JsonElement> objects(JsonObject schema, JsonObject plain) {
        List<JsonElement> objects = new ArrayList<>();
        plain.asMap().forEach((field, value) -> {
            for (JsonElement edge :
                    of(field, schema.getAsJsonObject("properties").getAsJsonObject(field), value)) {
                JsonObject varied = plain.deepCopy();
                varied.add(field, edge);
                objects.add(varied);
            }
        });
        return objects;
    }

    private Stream<String> strings(String name, JsonObject schema) {
        if (schema.has("enum")) {
            return schema.getAsJsonArray("enum").asList().stream().map(JsonElement::getAsString);
        }
        if (isDuration(name, schema)) {
            return (name.equals("wait") || name.equals("timeout") ? WAITS : DURATIONS).stream();
        }
        if (schema.has("format")) {
            return TIMES.stream();
        }
        if (name.equals("url")) {
            // Every URL stays within the scene's own endpoint.
            return Stream.concat(Stream.of("", "?a=%20", "#a", "x".repeat(990)), someTexts())
                    .map(path -> "@origin@/" + path);
        }
        if (schema.has("pattern") || REFERENCES.contains(name) || Scene.PLAIN.containsKey(name)) {
            return Stream.of(NAMES.stream(), Stream.of(ofLength(64), ofLength(65)), someTexts())
                    .flatMap(values -> values);
        }
        return Stream.concat(longest(schema), texts().stream());
    }

    private static Stream<String> longest(JsonObject schema) {
        if (!schema.has("maxLength")) {
            return Stream.of(64, 128, 255, 1_000).map(EdgeValues::ofLength);
        }
        int max = schema.get("maxLength").getAsInt();
        return Stream.of(ofLength(max), ofLength(max + 1), "é".repeat(max), "👍".repeat(max));
    }

    private static String ofLength(int length) {
        return UNUSED + "x".repeat(length - UNUSED.length());
    }

    /** Each special character alone and at both ends of a text, and a random character of each Unicode category. */
    private List<String> texts() {
        List<String> texts = new ArrayList<>(WORDS);
        SPECIAL.codePoints()
                .mapToObj(Character::toString)
                .forEach(special -> texts.addAll(List.of(special, special + UNUSED, UNUSED + special)));
        for (List<Integer> category : BY_CATEGORY.values()) {
            String character = Character.toString(category.get(random.nextInt(category.size())));
            texts.add(random.nextBoolean() ? character : UNUSED + character);
        }
        return texts;
    }

    private Stream<String> someTexts() {
        List<String> texts = texts();
        Collections.shuffle(texts, random);
        return texts.stream().limit(TEXTS_PER_REFERENCE);
    }
}
