package io.peerlink.server.edge.web.routes.common;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Builds response objects. Field names and value formats follow the command line's JSON output. */
public final class Json {
    private Json() {}

    /** Builds an object from alternating names and values. An empty {@link Optional} omits its field. */
    public static JsonObject object(Object... namesAndValues) {
        JsonObject object = new JsonObject();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            String name = (String) namesAndValues[i];
            Object value = namesAndValues[i + 1];
            if (value instanceof Optional<?> optional) {
                optional.ifPresent(present -> object.add(name, element(present)));
            } else {
                object.add(name, element(value));
            }
        }
        return object;
    }

    /** Returns one object with the fields of all parts. */
    public static JsonObject merge(JsonObject... parts) {
        JsonObject merged = new JsonObject();
        for (JsonObject part : parts) {
            part.asMap().forEach(merged::add);
        }
        return merged;
    }

    /** Returns a page of a list that continues at an opaque cursor, which is empty on the last page. */
    public static JsonObject page(String name, JsonArray entries, String cursor) {
        return object(name, entries, "more", !cursor.isEmpty(), "cursor", ifNotEmpty(cursor));
    }

    private static JsonElement element(Object value) {
        if (value instanceof JsonElement element) {
            return element;
        }
        if (value instanceof Number number) {
            return new JsonPrimitive(number);
        }
        return value instanceof Boolean flag ? new JsonPrimitive(flag) : new JsonPrimitive((String) value);
    }

    public static <T> JsonArray array(List<T> values, Function<T, Object> toJson) {
        JsonArray array = new JsonArray(values.size());
        values.forEach(value -> array.add(element(toJson.apply(value))));
        return array;
    }

    /** Returns an ISO 8601 time, or null for 0. */
    public static JsonElement time(long epochMs) {
        return epochMs == 0
                ? JsonNull.INSTANCE
                : new JsonPrimitive(Instant.ofEpochMilli(epochMs).toString());
    }

    public static JsonElement orNull(String text) {
        return text.isEmpty() ? JsonNull.INSTANCE : new JsonPrimitive(text);
    }

    public static Optional<Boolean> ifTrue(boolean flag) {
        return flag ? Optional.of(true) : Optional.empty();
    }

    public static Optional<Long> ifNotZero(long number) {
        return number == 0 ? Optional.empty() : Optional.of(number);
    }

    public static Optional<String> ifNotEmpty(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    public static String base64(ByteString bytes) {
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    public static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
