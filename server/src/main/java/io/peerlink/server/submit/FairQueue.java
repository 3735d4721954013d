package io.peerlink.server.submit;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The queue of commands that wait for an entry, with one FIFO lane per source. Lanes are served by deficit round robin (Shreedhar and
 * Varghese, SIGCOMM 1995) with a quantum of {@value #QUANTUM_BYTES} bytes. A flooding source therefore delays only its own commands.
 *
 * <p>The entries in flight form a second queue, which is strictly FIFO. While several sources send requests, a lane with {@value
 * #SHARE_BYTES} bytes in flight is therefore throttled until some of them are applied. A sole source may fill the pipeline.
 *
 * <p>A source's unsettled bytes must stay below the free part of the total limit. This is the dynamic threshold of shared-memory switches
 * (Choudhury and Hahne, 1998). One flooding source gets half of the limit, and n such sources get one share each and leave one share for
 * all others.
 *
 * <p>Memory is bounded by the limit plus the frames that were already being read. Not thread-safe: guarded by the batcher's lock.
 */
final class FairQueue {
    static final int QUANTUM_BYTES = 16 * 1024;
    static final int SHARE_BYTES = 32 * 1024;
    /** A source counts as the sole source if no other has sent a request for this long. */
    static final long SOLE_SOURCE_MS = 1_000;

    private final long bytesMax;
    private final InstantSource clock;
    /** The lanes with unsettled or in-flight commands. */
    private final Map<String, Lane> lanes = new HashMap<>();
    /** The lanes that have queued commands and are not throttled, in round-robin order. */
    private final ArrayDeque<Lane> turns = new ArrayDeque<>();

    /** The number of commands in those lanes. */
    private int waiting;

    private int senders;
    private long waitingBytes;
    private long unsettledBytes;
    private String latest = "";
    private long latestSinceMs;

    /** A queued submission. {@code withNext} is true if the next one must go into the same entry. */
    record Pending(String source, Submission submission, int bytes, boolean withNext) {}

    private static final class Lane {
        private final ArrayDeque<Pending> waiting = new ArrayDeque<>();
        /** The number of queued commands that carry session requests. */
        private int requests;

        private long waitingBytes;
        /** The deficit counter: the bytes that the lane may still send in this turn. It is negative if the last turn overshot. */
        private long allowance;

        private long inFlightBytes;
        private long unsettledBytes;
        private boolean throttled;
    }

    /** @param bytesMax the limit on the unsettled bytes of all sources */
    FairQueue(long bytesMax, InstantSource clock) {
        this.bytesMax = bytesMax;
        this.clock = clock;
    }

    void add(Pending pending) {
        String source = pending.source();
        // Ignore confirmations and ticks. They are small, and a sender with an online recipient would never be the sole
        // source.
        boolean hasRequests = hasRequests(pending);
        if (hasRequests && !source.equals(latest)) {
            latest = source;
            latestSinceMs = clock.millis();
        }
        Lane lane = lanes.computeIfAbsent(source, name -> new Lane());
        if (hasRequests && lane.requests++ == 0) {
            senders++;
        }
        if (lane.waiting.isEmpty()) {
            lane.throttled = shouldThrottle(lane, isShared());
            if (!lane.throttled) {
                turns.add(lane);
            }
        }
        lane.waiting.add(pending);
        lane.waitingBytes += pending.bytes();
        lane.unsettledBytes += pending.bytes();
        unsettledBytes += pending.bytes();
        if (!lane.throttled) {
            waiting++;
            waitingBytes += pending.bytes();
        }
    }

    /** Returns the number of commands that are eligible for the next entry. */
    int waiting() {
        return waiting;
    }

    /** Returns the size of the commands that are eligible for the next entry. */
    long waitingBytes() {
        return waitingBytes;
    }

    /** Returns the number of sources with queued requests. Confirmations do not count, because no client waits for their outcome. */
    int senders() {
        return senders;
    }

    /** Removes the commands for the next entry, until a limit is reached. Commands that must share an entry are never split. */
    List<Pending> take(int entryBytes, int entryCommands) {
        boolean shared = isShared();
        List<Pending> entry = new ArrayList<>();
        long bytes = 0;
        while (!turns.isEmpty() && bytes < entryBytes && entry.size() < entryCommands) {
            Lane lane = turns.remove();
            // A deficit carries over to the next turn, but unused allowance does not.
            lane.allowance = Math.min(lane.allowance, 0) + QUANTUM_BYTES;
            boolean joined = false;
            while (!lane.waiting.isEmpty()
                    && (joined
                            || (lane.allowance > 0
                                    && !shouldThrottle(lane, shared)
                                    && bytes < entryBytes
                                    && entry.size() < entryCommands))) {
                Pending next = lane.waiting.remove();
                if (hasRequests(next) && --lane.requests == 0) {
                    senders--;
                }
                entry.add(next);
                bytes += next.bytes();
                lane.waitingBytes -= next.bytes();
                lane.inFlightBytes += next.bytes();
                lane.allowance -= next.bytes();
                joined = next.withNext();
            }
            if (!lane.waiting.isEmpty()) {
                throttleOrQueue(lane, shared);
            }
        }
        waiting -= entry.size();
        waitingBytes -= bytes;
        return entry;
    }

    private boolean isShared() {
        return Math.abs(clock.millis() - latestSinceMs) < SOLE_SOURCE_MS;
    }

    private static boolean hasRequests(Pending pending) {
        return pending.submission().command().hasSessionRequests();
    }

    private static boolean shouldThrottle(Lane lane, boolean shared) {
        return shared && lane.inFlightBytes >= SHARE_BYTES;
    }

    private void throttleOrQueue(Lane lane, boolean shared) {
        if (shouldThrottle(lane, shared)) {
            lane.throttled = true;
            waiting -= lane.waiting.size();
            waitingBytes -= lane.waitingBytes;
        } else {
            turns.add(lane);
        }
    }

    /** Records that the entry with these commands is no longer in flight, because it was applied or failed. */
    void completed(List<Pending> entry) {
        for (Pending each : entry) {
            Lane lane = lane(each);
            lane.inFlightBytes -= each.bytes();
            if (lane.throttled && lane.inFlightBytes < SHARE_BYTES) {
                lane.throttled = false;
                waiting += lane.waiting.size();
                waitingBytes += lane.waitingBytes;
                turns.add(lane);
            }
            drop(each.source(), lane);
        }
    }

    /** Records that these commands have outcomes. It may be called before or after {@link #completed}. */
    void settled(List<Pending> entry) {
        for (Pending each : entry) {
            Lane lane = lane(each);
            lane.unsettledBytes -= each.bytes();
            unsettledBytes -= each.bytes();
            drop(each.source(), lane);
        }
    }

    private void drop(String source, Lane lane) {
        if (lane.unsettledBytes == 0 && lane.inFlightBytes == 0) {
            lanes.remove(source);
        }
    }

    private Lane lane(Pending pending) {
        return Objects.requireNonNull(lanes.get(pending.source()));
    }

    /** Removes all queued commands, including those of throttled lanes. */
    List<Pending> takeAll() {
        List<Pending> all = new ArrayList<>();
        for (Lane lane : lanes.values()) {
            all.addAll(lane.waiting);
            lane.waiting.clear();
            lane.requests = 0;
            lane.waitingBytes = 0;
            lane.throttled = false;
        }
        turns.clear();
        waiting = 0;
        senders = 0;
        waitingBytes = 0;
        return all;
    }

    /** Returns true if this source may submit more commands. */
    boolean hasRoom(String source) {
        Lane lane = lanes.get(source);
        return (lane == null ? 0 : lane.unsettledBytes) < bytesMax - unsettledBytes;
    }

    /** Returns the size of all commands without an outcome. */
    long unsettledBytes() {
        return unsettledBytes;
    }

    /** Returns true if every command has an outcome. */
    boolean isSettled() {
        return unsettledBytes == 0;
    }
}
