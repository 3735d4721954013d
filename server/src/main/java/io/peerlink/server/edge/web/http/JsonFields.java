package io.peerlink.server.edge.web.http;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The fields of a request's JSON body. A field that is null counts as absent, except for {@link #has} and {@link #isNull}. Bad input
 * throws {@link Problem}.
 */
public final class JsonFields {
    private final JsonObject object;

    private JsonFields(JsonObject object) {
        this.object = object;
    }

    /** Parses a body that may have only these fields. An empty body has none. */
    public static JsonFields parse(ByteString body, List<String> known) {
        JsonObject object = body.isEmpty()
                ? new JsonObject()
                : JsonParser.parseString(JsonInput.requireObject(body)).getAsJsonObject();
        return of(object, known);
    }

    private static JsonFields of(JsonObject object, List<String> known) {
        for (String name : object.keySet()) {
            if (!known.contains(name)) {
                throw Problem.badRequest("unknown field " + Problem.quote(name), Parameters.expected(known));
            }
        }
        return new JsonFields(object);
    }

    private Optional<JsonElement> find(String name) {
        return Optional.ofNullable(object.get(name)).filter(value -> !value.isJsonNull());
    }

    public boolean has(String name) {
        return object.has(name);
    }

    public boolean isNull(String name) {
        return object.has(name) && object.get(name).isJsonNull();
    }

    public Optional<String> optionalText(String name) {
        return find(name).map(value -> text(name, value, "a string"));
    }

    public String text(String name) {
        return optionalText(name).orElseThrow(() -> missing(name));
    }

    private static Problem missing(String name) {
        return Problem.badRequest("the field " + name + " is missing", "add it to the JSON body");
    }

    public Optional<List<String>> texts(String name) {
        return find(name).map(value -> {
            if (!value.isJsonArray()) {
                throw wrongType(name, "an array of strings");
            }
            return value.getAsJsonArray().asList().stream()
                    .map(element -> text(name, element, "an array of strings"))
                    .toList();
        });
    }

    /** Reads an array of objects that may have only these fields. An error names the position of its object. */
    public <T> List<T> objects(String name, List<String> known, Function<JsonFields, T> reader) {
        JsonElement array = find(name).orElseThrow(() -> missing(name));
        if (!array.isJsonArray() || !array.getAsJsonArray().asList().stream().allMatch(JsonElement::isJsonObject)) {
            throw wrongType(name, "an array of objects");
        }
        List<T> results = new ArrayList<>();
        for (JsonElement element : array.getAsJsonArray()) {
            try {
                results.add(reader.apply(of(element.getAsJsonObject(), known)));
            } catch (Problem e) {
                throw Problem.of(e.error().toBuilder()
                        .setMessage(name + "[" + results.size() + "]: " + e.getMessage())
                        .build());
            }
        }
        return results;
    }

    /** Reads an object whose values are strings, in its own order. */
    public Map<String, String> textsByName(String name) {
        JsonElement value = find(name).orElseGet(JsonObject::new);
        if (!value.isJsonObject()) {
            throw wrongType(name, "an object of strings");
        }
        Map<String, String> texts = new LinkedHashMap<>();
        value.getAsJsonObject()
                .asMap()
                .forEach((key, text) -> texts.put(key, text(name, text, "an object of strings")));
        return texts;
    }

    public boolean flag(String name) {
        return optionalFlag(name).orElse(false);
    }

    public Optional<Boolean> optionalFlag(String name) {
        return find(name).map(value -> {
            if (value instanceof JsonPrimitive primitive && primitive.isBoolean()) {
                return primitive.getAsBoolean();
            }
            throw wrongType(name, "true or false");
        });
    }

    public Optional<Long> number(String name) {
        return find(name).map(value -> {
            if (value instanceof JsonPrimitive primitive && primitive.isNumber()) {
                return Parameters.parseNumber(name, primitive.getAsString());
            }
            throw wrongType(name, "a number");
        });
    }

    /** Reads a required number that may be 0, the position before the first item. */
    public long position(String name) {
        JsonElement value = find(name).orElseThrow(() -> missing(name));
        return value.toString().equals("0") ? 0 : number(name).orElseThrow();
    }

    /** Reads a number, capped for a 32-bit field of the protocol. */
    public Optional<Integer> count(String name) {
        return number(name).map(value -> (int) Math.min(value, Integer.MAX_VALUE));
    }

    public Optional<Duration> duration(String name) {
        return find(name).map(value -> Parameters.parseDuration(name, text(name, value, "a string such as \"30s\"")));
    }

    /** Reads an ISO 8601 time as epoch milliseconds. */
    public Optional<Long> time(String name) {
        return optionalText(name).map(text -> Parameters.parseTime(name, text));
    }

    public ByteString base64(String name) {
        try {
            return ByteString.copyFrom(Base64.getDecoder().decode(text(name)));
        } catch (IllegalArgumentException e) {
            throw wrongType(name, "base64");
        }
    }

    private static String text(String name, JsonElement value, String expected) {
        if (value instanceof JsonPrimitive primitive && primitive.isString()) {
            return primitive.getAsString();
        }
        throw wrongType(name, expected);
    }

    private static Problem wrongType(String name, String expected) {
        return Problem.badRequest(
                "the field " + name + " must be " + expected,
                "correct its type; /v1/openapi.json describes each field");
    }
}
