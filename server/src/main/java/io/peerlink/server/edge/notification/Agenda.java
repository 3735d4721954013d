package io.peerlink.server.edge.notification;

import io.peerlink.statemachine.ContactView;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;

/** The users to visit, each at its earliest requested time. Only for the dispatcher's thread. */
final class Agenda {
    /** About 20 MiB. A scan finds the users beyond it. */
    static final int USERS_MAX = 100_000;

    private record Visit(long dueMs, String peer) {}

    private final Map<String, Long> dueMs = new HashMap<>();
    private final NavigableSet<Visit> waiting =
            new TreeSet<>(Comparator.comparingLong(Visit::dueMs).thenComparing(Visit::peer));
    /** The time of the next visit that was requested during the one in progress. */
    private final Map<String, Long> running = new HashMap<>();

    /** Returns false if the agenda is full. */
    boolean add(String peer, long atMs) {
        if (running.computeIfPresent(peer, (_, nextMs) -> Math.min(nextMs, atMs)) != null) {
            return true;
        }
        long beforeMs = dueMs.getOrDefault(peer, ContactView.NEVER);
        if (atMs >= beforeMs) {
            return true;
        }
        if (!waiting.remove(new Visit(beforeMs, peer)) && size() >= USERS_MAX) {
            return false;
        }
        dueMs.put(peer, atMs);
        waiting.add(new Visit(atMs, peer));
        return true;
    }

    int size() {
        return waiting.size() + running.size();
    }

    int running() {
        return running.size();
    }

    long nextMs() {
        return waiting.isEmpty() ? ContactView.NEVER : waiting.first().dueMs();
    }

    /** Starts the earliest visit. The caller must {@link #finish} it. */
    String take() {
        String peer = waiting.removeFirst().peer();
        dueMs.remove(peer);
        running.put(peer, ContactView.NEVER);
        return peer;
    }

    void finish(String peer, long nextMs) {
        add(peer, Math.min(nextMs, Objects.requireNonNull(running.remove(peer))));
    }
}
