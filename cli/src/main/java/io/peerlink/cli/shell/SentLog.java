package io.peerlink.cli.shell;

import io.peerlink.client.MessageId;
import io.peerlink.client.Receipt;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Records the messages that this session sent or received, to expand a receipt's range into messages. It keeps the last {@value
 * #MESSAGES_MAX} messages, and the same number of delivery failures. Thread-safe.
 */
final class SentLog {
    private static final int MESSAGES_MAX = 100_000;

    private final Map<String, NavigableMap<Long, Boolean>> byConversation = new HashMap<>();
    private final ArrayDeque<MessageId> order = new ArrayDeque<>();
    /** Oldest first. */
    private final Set<Ending> endings = new LinkedHashSet<>();

    /** A message that will never be delivered to a peer. */
    private record Ending(MessageId message, String peer) {}

    /** Records a message that this peer sent. */
    synchronized void sent(MessageId id) {
        note(id, true);
    }

    /** Records a message from another peer. */
    synchronized void received(MessageId id) {
        note(id, false);
    }

    private void note(MessageId id, boolean ours) {
        Boolean before = byConversation
                .computeIfAbsent(id.conversation(), conversation -> new TreeMap<>())
                .put(id.sequence(), ours);
        if (before == null) {
            order.add(id);
        }
        if (order.size() > MESSAGES_MAX) {
            MessageId oldest = order.remove();
            NavigableMap<Long, Boolean> messages = byConversation.get(oldest.conversation());
            if (messages != null) {
                messages.remove(oldest.sequence());
            }
        }
    }

    /**
     * Returns the spanned messages to which a receipt applies. A message that expired, failed or was dropped for this recipient is excluded
     * from later DELIVERED and READ ranges.
     */
    synchronized List<MessageId> concerned(Receipt receipt, List<MessageId> spanned) {
        if (receipt.job()) {
            // The range of a job receipt is exact, and a dead letter that is retried gets a second receipt.
            return spanned;
        }
        if (receipt.kind() == Receipt.Kind.DELIVERED || receipt.kind() == Receipt.Kind.READ) {
            return spanned.stream()
                    .filter(id -> !endings.contains(new Ending(id, receipt.peer())))
                    .toList();
        }
        spanned.forEach(id -> endings.add(new Ending(id, receipt.peer())));
        while (endings.size() > MESSAGES_MAX) {
            endings.remove(endings.iterator().next());
        }
        return spanned;
    }

    /** Whether every message of the range was sent or seen by this session. */
    synchronized boolean knowsAll(String conversation, long from, long upTo) {
        return range(conversation, from, upTo).size() == upTo - from + 1;
    }

    /** Our messages in the range, ascending. */
    synchronized List<MessageId> ours(String conversation, long from, long upTo) {
        List<MessageId> ids = new ArrayList<>();
        range(conversation, from, upTo).forEach((sequence, ours) -> {
            if (ours) {
                ids.add(new MessageId(conversation, sequence));
            }
        });
        return ids;
    }

    private NavigableMap<Long, Boolean> range(String conversation, long from, long upTo) {
        NavigableMap<Long, Boolean> messages = byConversation.getOrDefault(conversation, new TreeMap<>());
        return messages.subMap(from, true, upTo, true);
    }
}
