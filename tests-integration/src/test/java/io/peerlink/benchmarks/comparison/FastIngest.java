package io.peerlink.benchmarks.comparison;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.api.StreamConfiguration;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * Publishes with the fast-ingest protocol of NATS (ADR-50), which its Java client lacks. All messages form one batch. The server
 * acknowledges them cumulatively, after it has applied them from its Raft log. Thread-safe.
 */
final class FastIngest implements Publisher {
    /** The server acknowledges at least once in this many messages, so a sender must keep more in flight. */
    private static final int ACK_EVERY = 100;

    private static final int START = 0;
    private static final int APPEND = 1;

    private final Connection connection;
    private final String inbox;
    private final Queue<Consumer<Boolean>> unacknowledged = new ConcurrentLinkedQueue<>();
    private long published;

    /** Confined to the dispatcher's thread. */
    private long acknowledged;

    FastIngest(Connection connection) {
        this.connection = connection;
        // The last token of the inbox is the batch's id.
        this.inbox = connection.createInbox();
        connection.createDispatcher(this::onReply).subscribe(inbox + ".>");
    }

    /** Lets a stream accept fast ingest. */
    static void allow(Connection connection, StreamConfiguration stream) throws InterruptedException {
        JsonObject configuration = JsonParser.parseString(stream.toJson()).getAsJsonObject();
        configuration.addProperty("allow_batched", true);
        Message reply = connection.request(
                "$JS.API.STREAM.UPDATE." + stream.getName(),
                configuration.toString().getBytes(StandardCharsets.UTF_8),
                Duration.ofSeconds(30));
        if (reply == null || parse(reply).has("error")) {
            throw new IllegalStateException(
                    "the stream does not allow fast ingest: " + (reply == null ? "no reply" : parse(reply)));
        }
    }

    @Override
    public synchronized void publish(String subject, byte[] body, Consumer<Boolean> onOutcome) {
        unacknowledged.add(onOutcome);
        published++;
        // The mode "fail" ends the batch at a gap, so an acknowledgement covers all earlier messages.
        String reply =
                inbox + '.' + ACK_EVERY + ".fail." + published + '.' + (published == 1 ? START : APPEND) + ".$FI";
        connection.publish(subject, reply, body);
    }

    private void onReply(Message message) {
        JsonObject reply = parse(message);
        if (!reply.has("type") || !reply.get("type").getAsString().equals("ack")) {
            // A rate from an abandoned batch would understate NATS.
            System.err.println("NATS ended the batch: " + reply);
            System.exit(1);
        }
        for (long last = reply.get("seq").getAsLong(); acknowledged < last; acknowledged++) {
            unacknowledged.remove().accept(true);
        }
    }

    private static JsonObject parse(Message message) {
        return JsonParser.parseString(new String(message.getData(), StandardCharsets.UTF_8))
                .getAsJsonObject();
    }
}
