package io.peerlink.cli.output;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.peerlink.cli.error.Failure;
import io.peerlink.cli.output.OutputEvent.Changed;
import io.peerlink.cli.output.OutputEvent.DeadLettersChanged;
import io.peerlink.cli.output.OutputEvent.Failed;
import io.peerlink.cli.output.OutputEvent.GroupCreated;
import io.peerlink.cli.output.OutputEvent.Handled;
import io.peerlink.cli.output.OutputEvent.Joined;
import io.peerlink.cli.output.OutputEvent.KeyAccepted;
import io.peerlink.cli.output.OutputEvent.Left;
import io.peerlink.cli.output.OutputEvent.MarkedRead;
import io.peerlink.cli.output.OutputEvent.QueueCreated;
import io.peerlink.cli.output.OutputEvent.Received;
import io.peerlink.cli.output.OutputEvent.Registered;
import io.peerlink.cli.output.OutputEvent.Sent;
import io.peerlink.cli.output.OutputEvent.StateChanged;
import io.peerlink.client.Encryption;
import io.peerlink.client.Receipt;
import java.util.function.Consumer;

/** Prints events and tables line by line in one format. Thread-safe, because both the command and the client's callbacks print events. */
public final class Printer {
    private static final Gson GSON =
            new GsonBuilder().disableHtmlEscaping().serializeNulls().create();

    private final OutputFormat format;
    private final boolean states;
    private final Theme theme;
    private final Consumer<String> lines;

    /**
     * @param states whether Sent, Delivered and Read are shown
     * @param lines receives each line, without a line terminator
     */
    public Printer(OutputFormat format, boolean states, Theme theme, Consumer<String> lines) {
        this.format = format;
        this.states = states;
        this.theme = theme;
        this.lines = lines;
    }

    public OutputFormat format() {
        return format;
    }

    /** Prints an event. State events are skipped with {@code --states off}. */
    public synchronized void print(OutputEvent event) {
        if (!states && isState(event)) {
            return;
        }
        switch (format) {
            case PLAIN -> lines.accept(plain(event));
            case TABLE -> lines.accept(theme.colour(event, plain(event)));
            case JSON -> lines.accept(line(json(event)));
        }
    }

    /** Returns true for Sent, Delivered and Read. A delivery failure is always printed. */
    private static boolean isState(OutputEvent event) {
        return event instanceof Sent
                || (event instanceof Handled handled && handled.result() == Handled.Result.CONFIRMED)
                || (event instanceof StateChanged changed
                        && (changed.kind() == Receipt.Kind.DELIVERED || changed.kind() == Receipt.Kind.READ));
    }

    /** Prints a table: aligned with a header, values separated by blanks, or an object per row. */
    public synchronized void print(Table table) {
        switch (format) {
            case PLAIN -> table.rows().forEach(row -> lines.accept(table.plain(row)));
            case TABLE -> table.aligned().forEach(lines);
            case JSON -> table.rows().forEach(row -> lines.accept(line(table.json(row))));
        }
    }

    /** Prints the reply to a request: its text without the final line break, or in JSON the whole event. */
    public synchronized void printReply(Received reply) {
        if (format == OutputFormat.JSON) {
            print(reply);
            return;
        }
        String text =
                SealText.text(reply.sender(), reply.encryption(), reply.body().text());
        lines.accept(TerminalText.neutralise(text.replaceFirst("\\r?\\n\\z", "")));
    }

    /** Prints an informational line, except in JSON. */
    public synchronized void note(String text) {
        if (format != OutputFormat.JSON) {
            lines.accept(text);
        }
    }

    static JsonElement tree(Object value) {
        return GSON.toJsonTree(value);
    }

    public static String line(JsonObject object) {
        return TerminalText.escapeJson(GSON.toJson(object));
    }

    /** Neutralises the whole line, including names, because text from a router is as untrusted as text from a peer. */
    private static String plain(OutputEvent event) {
        return TerminalText.neutralise(words(event));
    }

    private static String words(OutputEvent event) {
        if (event instanceof Received received) {
            String group = received.group().map(name -> " (" + name + ")").orElse("");
            String text = SealText.text(
                    received.sender(), received.encryption(), received.body().text());
            return received.sender() + group + SealText.mark(received.encryption(), received.again()) + " : " + text;
        }
        if (event instanceof Sent) {
            return "Sent";
        }
        if (event instanceof OutputEvent.Described described) {
            return described.text();
        }
        if (event instanceof StateChanged changed) {
            return stateLine(changed.kind())
                    + changed.peer()
                    + changed.which()
                    + changed.failure()
                            .map(failure -> ", " + ResultTables.describe(failure))
                            .orElse("");
        }
        if (event instanceof Handled handled) {
            String detail = handled.id() + ", attempt " + handled.attempt() + ": " + handled.reason();
            return switch (handled.result()) {
                case CONFIRMED -> "Confirmed " + handled.id();
                case ATTEMPT_FAILED -> "Failed " + detail;
                case REJECTED -> "Rejected " + detail;
            };
        }
        if (event instanceof QueueCreated created) {
            return "Queue " + created.queue() + " created";
        }
        if (event instanceof DeadLettersChanged changed) {
            return changed.type().verb() + " " + changed.count()
                    + (changed.count() == 1 ? " dead letter" : " dead letters");
        }
        if (event instanceof Registered registered) {
            return "Registered " + registered.name();
        }
        if (event instanceof GroupCreated created) {
            return "Group " + created.group() + " created";
        }
        if (event instanceof Joined joined) {
            return "Joined " + joined.group();
        }
        if (event instanceof Left left) {
            return "Left " + left.group();
        }
        if (event instanceof Changed changed) {
            return changed.toString();
        }
        if (event instanceof MarkedRead read) {
            return "Marked " + read.conversation() + " read";
        }
        if (event instanceof KeyAccepted accepted) {
            return "Accepted the key of " + accepted.peer() + " " + accepted.fingerprint();
        }
        Failed failed = (Failed) event;
        Failure failure = failed.failure();
        return "error: " + failure.code() + " " + failure.message() + place(failed);
    }

    /** Identifies the failed command by its line number in piped input, and otherwise by its recipient. */
    private static String place(Failed failed) {
        if (failed.line() > 0) {
            return " (line " + failed.line() + ")";
        }
        boolean alreadyNamed =
                failed.to().isEmpty() || failed.failure().message().endsWith(": " + failed.to());
        return alreadyNamed ? "" : " (to " + failed.to() + ")";
    }

    private static String stateLine(Receipt.Kind kind) {
        return switch (kind) {
            case DELIVERED -> "Delivered to ";
            case READ -> "Read by ";
            case LEFT -> "Not delivered, left the group: ";
            case EXPIRED -> "Not delivered, expired: ";
            case FAILED -> "Not delivered, failed: ";
            case CANCELLED -> "Not delivered, cancelled: ";
        };
    }

    static JsonObject json(OutputEvent event) {
        JsonObject object = new JsonObject();
        object.addProperty("type", event.type().json());
        switch (event) {
            case Received received -> {
                object.addProperty("id", received.id().toString());
                object.addProperty("sender", received.sender());
                received.group().ifPresent(group -> object.addProperty("group", group));
                object.addProperty("sent_at", received.sentAt().toString());
                if (received.encryption() != Encryption.NONE) {
                    object.addProperty("encryption", received.encryption().name());
                }
                if (received.again()) {
                    object.addProperty("again", true);
                }
                if (received.body().retracted()) {
                    object.addProperty("retracted", true);
                }
                if (received.body().withheld()) {
                    object.addProperty("withheld", true);
                }
                received.body().editedAt().ifPresent(at -> object.addProperty("edited_at", at.toString()));
                received.body().headersAsJson().ifPresent(headers -> object.add("headers", headers));
                received.body().inReplyTo().ifPresent(id -> object.addProperty("in_reply_to", id.toString()));
                received.body().labels().addTo(object);
                object.addProperty("content_type", received.body().contentType());
                received.body().exactText().ifPresent(text -> object.addProperty("text", text));
                received.body().base64().ifPresent(bytes -> object.addProperty("body_base64", bytes));
            }
            case Sent sent -> {
                object.addProperty("id", sent.id().toString());
                object.addProperty("to", sent.to());
                object.addProperty("recipients", sent.recipients());
            }
            case StateChanged changed -> {
                object.addProperty("id", changed.id().toString());
                object.addProperty("peer", changed.peer());
                object.addProperty("at", changed.at().toString());
                changed.failure().ifPresent(failure -> {
                    object.addProperty("reason", failure.reason());
                    object.addProperty("attempts", failure.attempts());
                });
                if (changed.job()) {
                    object.addProperty("job", true);
                }
            }
            case Handled handled -> {
                object.addProperty("id", handled.id().toString());
                object.addProperty("attempt", handled.attempt());
                if (!handled.reason().isEmpty()) {
                    object.addProperty("reason", handled.reason());
                }
            }
            case QueueCreated created -> object.addProperty("queue", created.queue());
            case DeadLettersChanged changed -> {
                object.addProperty("queue", changed.queue());
                object.addProperty("count", changed.count());
            }
            case OutputEvent.Described described -> {
                for (int i = 0; i < described.fields().size(); i += 2) {
                    object.add(
                            (String) described.fields().get(i),
                            GSON.toJsonTree(described.fields().get(i + 1)));
                }
            }
            case Registered registered -> object.addProperty("name", registered.name());
            case GroupCreated created -> object.addProperty("group", created.group());
            case Joined joined -> object.addProperty("group", joined.group());
            case Left left -> object.addProperty("group", left.group());
            case Changed changed -> {
                if (!changed.group().isEmpty()) {
                    object.addProperty("group", changed.group());
                }
                if (!changed.whom().isEmpty()) {
                    object.addProperty("peer", changed.whom());
                }
            }
            case MarkedRead read -> object.addProperty("conversation", read.conversation());
            case KeyAccepted accepted -> {
                object.addProperty("peer", accepted.peer());
                object.addProperty("fingerprint", accepted.fingerprint());
            }
            case Failed failed -> error(object, failed);
        }
        return object;
    }

    private static void error(JsonObject object, Failed failed) {
        object.addProperty("code", failed.failure().code());
        object.addProperty("message", failed.failure().message());
        object.addProperty("hint", failed.failure().hint());
        if (failed.line() > 0) {
            object.addProperty("line", failed.line());
        }
        if (!failed.to().isEmpty()) {
            object.addProperty("to", failed.to());
        }
    }
}
