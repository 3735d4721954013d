package io.peerlink.integration.soak.load;

import com.google.gson.JsonObject;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.MessageId;
import io.peerlink.statemachine.Conversations;
import java.util.Map;
import java.util.UUID;

/** A peer that uses the HTTP API. Thread-safe. */
final class Actor extends Api {
    private static final String TEXT = "a line of text ".repeat(10);

    private final String name;
    private final Census census;

    Actor(String name, LocalRouter router, String token, Census census) {
        super(router, token);
        this.name = name;
        this.census = census;
        census.add(Census.Item.PEER, name);
    }

    String name() {
        return name;
    }

    Actor at(LocalRouter other) {
        return new Actor(name, other, token(), census);
    }

    /** Sends a message with an idempotency key, and returns its sequence. */
    long send(String to) {
        return send(to, "");
    }

    /** @param query the parameters of the send, without the question mark */
    long send(String to, String query) {
        return MessageId.parse(submit(to, query).get("id").getAsString()).sequence();
    }

    /** Schedules a message, and returns the path of the schedule. */
    String schedule(String to, String delay) {
        return "conversations/" + to + "/scheduled/"
                + submit(to, "delay=" + delay).get("schedule").getAsString();
    }

    private JsonObject submit(String to, String query) {
        JsonObject sent = call(
                "POST",
                "conversations/" + to + "/messages?" + query,
                TEXT,
                "Idempotency-Key",
                UUID.randomUUID().toString());
        String id = sent.get(sent.has("schedule") ? "conversation" : "id").getAsString();
        String conversation = id.split("/", 2)[0];
        if (Conversations.isDirect(conversation)) {
            census.add(Census.Item.DIRECT_CONVERSATION, conversation);
        }
        return sent;
    }

    /** Returns the path of a message. */
    static String message(String conversation, long sequence) {
        return "conversations/" + conversation + "/messages/" + sequence;
    }

    /** Waits up to this time for a page of the inbox, and confirms it. */
    void receive(String wait) {
        JsonObject page = get("inbox?notices=true&wait=" + wait);
        if (!page.getAsJsonArray("items").isEmpty()) {
            post("inbox/ack", Map.of("cursor", page.get("cursor")));
        }
    }

    void markRead(String conversation, long sequence) {
        post("conversations/" + conversation + "/read", Map.of("up_to", sequence));
    }
}
