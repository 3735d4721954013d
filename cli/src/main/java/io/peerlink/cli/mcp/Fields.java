package io.peerlink.cli.mcp;

import io.peerlink.client.MessageId;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds a JSON object with its fields in insertion order. */
final class Fields {
    private final Map<String, Object> values = new LinkedHashMap<>();

    /** Adds a field, unless the value is an empty {@link Optional}. Times, ids and enum constants become strings. */
    Fields put(String name, Object value) {
        if (value instanceof Optional<?> optional) {
            optional.ifPresent(present -> put(name, present));
        } else {
            values.put(name, plain(value));
        }
        return this;
    }

    Fields putIf(boolean condition, String name, Object value) {
        return condition ? put(name, value) : this;
    }

    Map<String, Object> toMap() {
        return values;
    }

    private static Object plain(Object value) {
        if (value instanceof Fields fields) {
            return fields.values;
        }
        if (value instanceof List<?> list) {
            return list.stream().map(Fields::plain).toList();
        }
        return value instanceof Instant || value instanceof MessageId || value instanceof Enum<?>
                ? value.toString()
                : value;
    }
}
