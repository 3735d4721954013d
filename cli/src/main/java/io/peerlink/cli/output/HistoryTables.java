package io.peerlink.cli.output;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.peerlink.client.Encryption;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.Reaction;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/** The layout of stored messages. JSON fields have the names that the HTTP API uses. */
public final class HistoryTables {
    private HistoryTables() {}

    /**
     * Returns one row per message. The encryption column appears if any message is sealed. The plain format always has it, because it has no
     * header to distinguish that column from the text.
     *
     * @param details whether plain lines have the edit time, the reactions and the states, which the other formats show where they exist
     */
    public static Table messages(List<HistoryMessage> messages, OutputFormat format, boolean details) {
        Table table = new Table(
                List.of("id", "sent_at", "sender"),
                messages.stream()
                        .map(message -> List.<Object>of(message.id().toString(), message.sentAt(), message.from()))
                        .toList());
        if (format == OutputFormat.PLAIN
                || messages.stream().anyMatch(message -> message.encryption() != Encryption.NONE)) {
            table = table.with(
                    "encryption", messages, message -> message.encryption().name());
        }
        List<Body> bodies = messages.stream().map(Body::of).toList();
        if (format == OutputFormat.JSON) {
            return withDetails(
                    table.with("content_type", bodies, Body::contentType)
                            .with("text", bodies, Body::exactText)
                            .with("body_base64", bodies, Body::base64)
                            .with("headers", bodies, Body::headersAsJson)
                            .with("in_reply_to", bodies, Body::inReplyTo)
                            .with("retracted", bodies, body -> body.retracted() ? true : Optional.empty())
                            .with("imported", messages, message -> message.isImported() ? true : Optional.empty())
                            .with("withheld", bodies, body -> body.withheld() ? true : Optional.empty()),
                    messages,
                    format);
        }
        return (details || format == OutputFormat.TABLE ? withDetails(table, messages, format) : table)
                .with("text", bodies, Body::text);
    }

    private static Table withDetails(Table table, List<HistoryMessage> messages, OutputFormat format) {
        Table edited = withDetail(
                table,
                "edited_at",
                messages.stream().map(HistoryMessage::editedAt).toList(),
                format);
        Table reacted = withDetail(
                edited,
                "reactions",
                messages.stream().map(HistoryTables::reactions).toList(),
                format);
        Table counted = withDetail(
                reacted, "states", messages.stream().map(HistoryTables::states).toList(), format);
        // Scripts split plain lines by position, so those get no further column.
        return format == OutputFormat.PLAIN ? counted : withLabels(counted, messages, format);
    }

    private static Table withLabels(Table table, List<HistoryMessage> messages, OutputFormat format) {
        List<MessageLabels> labels = messages.stream().map(MessageLabels::of).toList();
        Table labelled = table;
        for (String name : MessageLabels.NAMES) {
            labelled = withDetail(
                    labelled, name, labels.stream().map(each -> each.cell(name)).toList(), format);
        }
        return labelled;
    }

    private static <T> Table withDetail(Table table, String column, List<Optional<T>> values, OutputFormat format) {
        if (format != OutputFormat.PLAIN && values.stream().allMatch(Optional::isEmpty)) {
            return table;
        }
        return table.with(
                column,
                values,
                value -> format == OutputFormat.JSON && value.isEmpty() ? value : Table.orNotKnown(value));
    }

    private static Optional<Table.Cell> reactions(HistoryMessage message) {
        JsonArray json = new JsonArray();
        StringJoiner text = new StringJoiner(",");
        for (Reaction reaction : message.reactions()) {
            JsonObject entry = new JsonObject();
            entry.addProperty("key", reaction.key());
            entry.addProperty("count", reaction.count());
            entry.addProperty("mine", reaction.mine());
            json.add(entry);
            text.add(reaction.key() + "=" + reaction.count());
        }
        return json.isEmpty() ? Optional.empty() : Optional.of(new Table.Cell(text.toString(), json));
    }

    private static Optional<Table.Cell> states(HistoryMessage message) {
        JsonObject json = new JsonObject();
        StringJoiner text = new StringJoiner(",");
        message.states().forEach((state, count) -> {
            json.addProperty(state.name(), count);
            text.add(state + "=" + count);
        });
        return json.isEmpty() ? Optional.empty() : Optional.of(new Table.Cell(text.toString(), json));
    }
}
