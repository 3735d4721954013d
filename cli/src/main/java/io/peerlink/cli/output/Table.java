package io.peerlink.cli.output;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table of results.
 *
 * @param columns lower-case names, which are also the JSON keys
 * @param rows values in column order: strings, numbers or booleans; for JSON also optional strings and objects, which are omitted if empty
 */
public record Table(List<String> columns, List<List<Object>> rows) {
    /** An unknown value: a dash in text, and null in JSON. */
    public static final Object NOT_KNOWN = new Object() {
        @Override
        public String toString() {
            return "-";
        }
    };

    /** A value with different text and JSON forms. */
    record Cell(String text, JsonElement json) {
        @Override
        public String toString() {
            return text;
        }
    }

    /** Transposes a one-row table, so that each column becomes a row. JSON keeps the single object. */
    public Table asProperties(OutputFormat format) {
        return format == OutputFormat.JSON
                ? this
                : new Table(
                        List.of("what", "value"),
                        IntStream.range(0, columns.size())
                                .mapToObj(i -> List.<Object>of(
                                        columns.get(i), rows.get(0).get(i)))
                                .toList());
    }

    /** Returns a copy with a further column, whose values come from one item per row. */
    <T> Table with(String column, List<T> items, Function<T, Object> value) {
        return new Table(
                Stream.concat(columns.stream(), Stream.of(column)).toList(),
                IntStream.range(0, rows.size())
                        .mapToObj(i -> Stream.concat(rows.get(i).stream(), Stream.of(value.apply(items.get(i))))
                                .toList())
                        .toList());
    }

    /** Adds a column of optional text: always in JSON, in a table if a row has some, and never in plain lines, which scripts split by position. */
    <T> Table withLabel(String column, List<T> items, Function<T, String> label, OutputFormat format) {
        boolean shown = format == OutputFormat.JSON
                || (format == OutputFormat.TABLE && !items.stream().map(label).allMatch(String::isEmpty));
        return shown ? with(column, items, label::apply) : this;
    }

    /** Adds the retention of a group or a queue to its one row. */
    Table withRetention(Optional<Duration> retention) {
        return with("retention_ms", List.of(retention), time -> orNotKnown(time.map(Duration::toMillis)));
    }

    /** Returns the value, or {@link #NOT_KNOWN}. */
    static Object orNotKnown(Optional<?> value) {
        return value.isPresent() ? value.get() : NOT_KNOWN;
    }

    public Table {
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
    }

    /** Formats a row as space-separated values. */
    String plain(List<Object> row) {
        return row.stream().map(Table::text).collect(Collectors.joining(" "));
    }

    /** Formats the header and the rows with aligned columns. */
    List<String> aligned() {
        List<String> lines = new ArrayList<>();
        lines.add(align(columns.stream()
                .map(column -> (Object) column.toUpperCase(java.util.Locale.ROOT))
                .toList()));
        rows.forEach(row -> lines.add(align(row)));
        return lines;
    }

    private String align(List<Object> row) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < row.size(); i++) {
            String text = text(row.get(i));
            line.append(text);
            if (i < row.size() - 1) {
                line.append(" ".repeat(Math.max(0, width(i) - text.length()) + 2));
            }
        }
        return line.toString();
    }

    private int width(int column) {
        int width = columns.get(column).length();
        for (List<Object> row : rows) {
            width = Math.max(width, text(row.get(column)).length());
        }
        return width;
    }

    JsonObject json(List<Object> row) {
        JsonObject object = new JsonObject();
        for (int i = 0; i < columns.size(); i++) {
            Object value = row.get(i);
            if (value == NOT_KNOWN) {
                object.add(columns.get(i), JsonNull.INSTANCE);
            } else if (value instanceof Cell cell) {
                object.add(columns.get(i), cell.json());
            } else if (value instanceof Number number) {
                object.addProperty(columns.get(i), number);
            } else if (value instanceof Boolean bool) {
                object.addProperty(columns.get(i), bool);
            } else if (value instanceof Optional<?> optional) {
                String column = columns.get(i);
                optional.ifPresent(present -> object.add(
                        column,
                        present instanceof JsonObject nested ? nested : new JsonPrimitive(String.valueOf(present))));
            } else {
                object.addProperty(columns.get(i), String.valueOf(value));
            }
        }
        return object;
    }

    private static String text(Object value) {
        return TerminalText.neutralise(String.valueOf(value));
    }
}
