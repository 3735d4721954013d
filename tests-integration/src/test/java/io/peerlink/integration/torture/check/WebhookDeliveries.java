package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.WebhookEvents;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * I28: every accepted message is posted in order until the endpoint accepts or rejects it, always under one id of its own. Its receipt
 * reports that response. A repeat may come at any time, because a deposed leader can still have a post in flight.
 */
final class WebhookDeliveries extends Invariant {
    private final List<Event> sent = new ArrayList<>();
    private final Map<Long, Event> firstPosts = new HashMap<>();
    private final Set<Long> postIds = new HashSet<>();
    private final Set<Long> messages = new HashSet<>();
    private final Map<Long, Integer> responses = new HashMap<>();
    private final Set<Long> receipts = new HashSet<>();

    WebhookDeliveries() {
        super("I28 webhook deliveries", Invariant.Column.OTHER);
    }

    @Override
    boolean needsFinishedRun() {
        return true;
    }

    @Override
    void on(Event event, Ledger before) {
        switch (event.kind()) {
            case WEBHOOK_SENT -> sent.add(event);
            case WEBHOOK_POSTED -> posted(event);
            case WEBHOOK_RECEIPT -> {
                receipts.add(event.place());
                require(Objects.equals(responses.get(event.place()), event.code()), event, "has an untrue receipt");
            }
            default -> {}
        }
    }

    private void posted(Event post) {
        Event first = firstPosts.putIfAbsent(post.place(), post);
        if (first == null) {
            require(post.place() == 1 || responses.containsKey(post.place() - 1), post, "overtook its predecessor");
            require(postIds.add(post.hash()) && messages.add(post.number()), post, "has another's id or body");
        } else {
            require(first.hash() == post.hash() && first.number() == post.number(), post, "changed its id or body");
        }
        if (post.code() != WebhookEvents.UNAVAILABLE) {
            responses.put(post.place(), post.code());
        }
    }

    @Override
    void atEnd(Ledger ledger) {
        for (Event message : sent) {
            Event post = firstPosts.get(message.place());
            require(post != null && post.number() == message.number(), message, "was never posted");
            require(receipts.contains(message.place()), message, "has no receipt");
        }
    }

    private void require(boolean holds, Event event, String otherwise) {
        if (!holds) {
            violated(() -> "the webhook's message " + event.place() + " " + otherwise);
        }
    }
}
