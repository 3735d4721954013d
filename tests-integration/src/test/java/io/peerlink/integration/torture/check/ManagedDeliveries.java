package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * I38: every acknowledged message of the managed group reaches each other user that was a member during the whole send, even a suspended
 * one. It is also in the history that the back end reads, unless the routers trim during the run.
 */
final class ManagedDeliveries extends Invariant {
    private record Message(long number, long sequence) {
        static Message of(Event event) {
            return new Message(event.number(), event.place());
        }
    }

    private record Copy(int user, Message message) {}

    private final Set<Integer> members = new HashSet<>();
    private final Map<Long, Set<Integer>> membersAtSend = new HashMap<>();
    private final Set<Message> acknowledged = new LinkedHashSet<>();
    private final Set<Message> stored = new HashSet<>();
    private final Set<Copy> owed = new LinkedHashSet<>();
    private final Set<Copy> received = new HashSet<>();

    ManagedDeliveries() {
        super("I38 managed deliveries", Column.LOST);
    }

    @Override
    boolean needsFinishedRun() {
        return true;
    }

    @Override
    void on(Event event, Ledger before) {
        switch (event.kind()) {
            case USER_JOINED -> members.add(event.other());
            case USER_LEAVING -> members.remove(event.other());
            case MANAGED_INVOKED -> membersAtSend.put(event.number(), Set.copyOf(members));
            case MANAGED_SENT -> {
                acknowledged.add(Message.of(event));
                membersAtSend.getOrDefault(event.number(), Set.of()).stream()
                        .filter(user -> user != event.other() && members.contains(user))
                        .forEach(user -> owed.add(new Copy(user, Message.of(event))));
            }
            case MANAGED_RECEIVED -> received.add(new Copy(event.other(), Message.of(event)));
            case MANAGED_STORED -> stored.add(Message.of(event));
            default -> {}
        }
    }

    @Override
    void atEnd(Ledger ledger) {
        for (Copy copy : owed) {
            if (!received.contains(copy)) {
                violated(() -> "user " + copy.user() + " never received " + copy.message());
            }
        }
        for (Message message : acknowledged) {
            if (!ledger.trims() && !stored.contains(message)) {
                violated(() -> "the back end's history lacks " + message);
            }
        }
    }
}
