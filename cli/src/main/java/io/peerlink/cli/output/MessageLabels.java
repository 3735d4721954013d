package io.peerlink.cli.output;

import com.google.gson.JsonObject;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.IncomingMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A message's thread and mentions. A number is 0 if it does not apply.
 *
 * @param thread for a reply, the sequence of its root
 * @param replies for a root, the number of its replies
 */
public record MessageLabels(long thread, List<String> mentions, long replies, long lastReply) {
    public static final MessageLabels NONE = new MessageLabels(0, List.of(), 0, 0);
    static final List<String> NAMES = List.of("thread", "mentions", "replies", "last_reply");

    public static MessageLabels of(HistoryMessage message) {
        return new MessageLabels(
                message.thread().orElse(0),
                message.mentions(),
                message.replies(),
                message.lastReply().orElse(0));
    }

    public static MessageLabels of(IncomingMessage message) {
        return new MessageLabels(message.thread().orElse(0), message.mentions(), 0, 0);
    }

    /** Returns the values that apply, under the names that the HTTP API uses. */
    public Map<String, Object> fields() {
        List<Object> values = List.of(thread, mentions, replies, lastReply);
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < NAMES.size(); i++) {
            if (!values.get(i).equals(0L) && !values.get(i).equals(List.of())) {
                fields.put(NAMES.get(i), values.get(i));
            }
        }
        return fields;
    }

    void addTo(JsonObject message) {
        fields().forEach((name, value) -> message.add(name, Printer.tree(value)));
    }

    Optional<Table.Cell> cell(String name) {
        return Optional.ofNullable(fields().get(name))
                .map(value -> new Table.Cell(
                        value instanceof List ? String.join(",", mentions) : value.toString(), Printer.tree(value)));
    }
}
