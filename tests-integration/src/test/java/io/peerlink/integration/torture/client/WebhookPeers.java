package io.peerlink.integration.torture.client;

import com.google.gson.JsonObject;
import io.peerlink.client.MessageId;
import io.peerlink.integration.support.web.WebhookEndpoint;
import io.peerlink.integration.torture.history.HistoryWriter;
import io.peerlink.integration.torture.history.WebhookEvents;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/** A sender, and a recipient that receives only by webhook. The endpoint rejects some messages, and fails some first attempts. */
final class WebhookPeers {
    static final String SENDER = "caller";
    static final String RECIPIENT = "hooked";

    private static final int REJECT_ONE_IN = 5;
    private static final int FAIL_ONE_IN = 20;

    /** The endpoint takes this long, so that faults hit posts in flight. */
    private static final Duration HOLD = Duration.ofMillis(50);

    private final HttpApi sender;
    private final HistoryWriter history;
    private final Set<Long> failedOnce = ConcurrentHashMap.newKeySet();
    private long next;
    private volatile long lastSent;
    private volatile long lastReceipt;

    WebhookPeers(HttpApi sender, HttpApi recipient, WebhookEndpoint endpoint, HistoryWriter history) {
        this.sender = sender;
        this.history = history;
        recipient
                .put("/v1/me/webhook", "{\"url\":\"" + endpoint.url(RECIPIENT, this::respond) + "\"}")
                .require();
    }

    /** Sends the next message. Only one thread may call it. */
    void send() {
        long message = next++;
        byte[] body = Long.toString(message).getBytes(StandardCharsets.UTF_8);
        OutboxWorkload.accepted(sender.send(RECIPIENT, "hook-" + message, body)).ifPresent(sent -> {
            lastSent = HttpApi.id(sent).sequence();
            history.append(WebhookEvents.sent(message, lastSent));
        });
    }

    private int respond(WebhookEndpoint.Post post) {
        LockSupport.parkNanos(HOLD.toNanos());
        long message = Long.parseLong(post.values("text"));
        int status = message % REJECT_ONE_IN == 1 ? WebhookEvents.REJECTED : WebhookEvents.ACCEPTED;
        if (message % FAIL_ONE_IN == 0 && failedOnce.add(message)) {
            status = WebhookEvents.UNAVAILABLE;
        }
        long postId = UUID.nameUUIDFromBytes(post.header("webhook-id").getBytes(StandardCharsets.UTF_8))
                .getLeastSignificantBits();
        history.append(
                WebhookEvents.posted(message, MessageId.parse(post.values("id")).sequence(), postId, status));
        return status;
    }

    void readReceipts() {
        OutboxReceiver.poll(sender, items -> items.forEach(item -> record(item.getAsJsonObject())));
    }

    private void record(JsonObject receipt) {
        long last = HttpApi.id(receipt).sequence();
        long first = receipt.has("first_id")
                ? MessageId.parse(receipt.get("first_id").getAsString()).sequence()
                : last;
        for (long sequence = first; sequence <= last; sequence++) {
            history.append(WebhookEvents.receipt(sequence, receipt.get("type").getAsString()));
        }
        lastReceipt = last;
    }

    boolean isDrained() {
        return lastReceipt >= lastSent;
    }
}
