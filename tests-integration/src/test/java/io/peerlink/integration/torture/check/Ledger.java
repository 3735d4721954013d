package io.peerlink.integration.torture.check;

import io.peerlink.client.Receipt;
import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.Op;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Indexes the histories by message, receiver and sender. It receives all events in time order. */
final class Ledger {
    private final Map<Long, JobRecords> jobs = new TreeMap<>();
    private final LongIndex<Sent> sends = new LongIndex<>();
    private final LongIndex<Sent> places = new LongIndex<>();
    /** The start times of requests other than sends. */
    private final LongIndex<Long> otherRequests = new LongIndex<>();

    /** The time at which each session of a peer received its first message. */
    private final LongIndex<Long> firstShown = new LongIndex<>();

    private final LongIndex<Lane> lanes = new LongIndex<>();
    private final LongIndex<ReceiptLane> receiptLanes = new LongIndex<>();
    private final LongIndex<List<Sent>> ownMessages = new LongIndex<>();
    private final Memberships memberships = new Memberships();
    private final Suspensions suspensions = new Suspensions();
    private final ClockJumps clockJumps = new ClockJumps();
    private long events;
    private long endNanos;
    private long retentionNanos;
    private boolean historyRead;
    private boolean unfinished;

    /** Packs a request's identity into a key. A run's request and session numbers stay far below the limits of this packing. */
    static long key(int peer, int life, long number) {
        return ((long) peer << 48) ^ ((long) life << 34) ^ number;
    }

    static long pair(int high, int low) {
        return ((long) high << 32) | (low & 0xffffffffL);
    }

    void on(Event event) {
        events++;
        endNanos = event.nanos();
        suspensions.on(event);
        clockJumps.on(event);
        switch (event.kind()) {
            case INVOKE -> invoked(event);
            case OK, FAIL, UNKNOWN -> ended(event);
            case PRESENT -> {
                firstShown.computeIfAbsent(key(event.peer(), event.life(), 0), event::nanos);
                presented(event);
            }
            case JOB_SENT, JOB_STARTED, JOB_SETTLED, JOB_RECEIPT, JOB_ATTEMPT, JOB_STATUS, JOB_TRIMMED ->
                job(event).add(event);
            case RETENTION -> retentionNanos = event.extra();
            case RUN_BEGAN -> unfinished = true;
            case RUN_FINISHED -> unfinished = false;
            case STORED -> {
                historyRead = true;
                Sent message = sent(event);
                if (message != null) {
                    message.stored = true;
                    place(message, event);
                }
            }
            case RECEIPT ->
                receiptLane(event.peer(), event.other(), event.conversation())
                        .receipts
                        .add(new ReceiptLane.Heard(
                                event.nanos(), event.life(), event.code(), event.place(), event.number()));
            default -> {}
        }
    }

    /**
     * Returns true if the marked message was received in an earlier session. Such a message may still be unconfirmed, and then stays
     * unread.
     */
    boolean isOfEarlierLife(Event mark) {
        Long shown = firstShown.get(key(mark.peer(), mark.life(), 0));
        return shown == null || askedAt(mark) < shown;
    }

    /** Returns the records of the job that an event is about. */
    JobRecords job(Event event) {
        return jobs.computeIfAbsent(event.place(), JobRecords::new);
    }

    ClockJumps clockJumps() {
        return clockJumps;
    }

    Suspensions suspensions() {
        return suspensions;
    }

    Collection<JobRecords> jobs() {
        return jobs.values();
    }

    private void invoked(Event event) {
        if (event.op() == Op.SEND) {
            sends.put(key(event.peer(), event.life(), event.number()), new Sent(event));
        } else {
            otherRequests.put(key(event.peer(), event.life(), event.number()), event.nanos());
        }
        if (event.op() == Op.READ) {
            lane(event.peer(), event.conversation()).requestedMarks.add(event.place(), event.nanos());
        }
        memberships.on(event);
    }

    private void ended(Event event) {
        if (event.op() == Op.SEND) {
            Sent message = sends.get(key(event.peer(), event.life(), event.number()));
            if (message != null) {
                message.outcome = event.kind();
                if (message.isAccepted()) {
                    message.accepted = event.nanos();
                    message.toldRecipients = event.extra();
                    place(message, event);
                }
            }
        } else if (event.op() == Op.READ
                && event.kind() == io.peerlink.integration.torture.history.Kind.OK
                && !isOfEarlierLife(event)) {
            lane(event.peer(), event.conversation()).acceptedMarks.add(event.place(), event.nanos());
        }
        memberships.on(event);
    }

    private void presented(Event event) {
        lane(event.peer(), event.conversation()).present(event.place(), event.nanos(), event.extra());
        Sent message = sent(event);
        if (message != null) {
            message.presented = true;
            place(message, event);
        }
    }

    private void place(Sent message, Event event) {
        if (message.place == 0) {
            message.place = event.place();
        }
        long key = pair(event.conversation(), (int) event.place());
        if (places.get(key) == null) {
            places.put(key, message);
        }
    }

    /** Returns the send that a received or stored message identifies in its body. */
    @Nullable Sent sent(Event event) {
        return event.other() < 0 ? null : sends.get(key(event.other(), event.code(), event.number()));
    }

    /** The send that a request's outcome belongs to. */
    @Nullable Sent request(Event event) {
        return sends.get(key(event.peer(), event.life(), event.number()));
    }

    /** Returns the start time of an outcome's request. */
    long askedAt(Event outcome) {
        Sent message = request(outcome);
        Long asked = otherRequests.get(key(outcome.peer(), outcome.life(), outcome.number()));
        return message != null ? message.invoked : asked != null ? asked : Sent.NEVER;
    }

    /** Returns the message first seen at this sequence. */
    @Nullable Sent at(int conversation, long place) {
        return places.get(pair(conversation, (int) place));
    }

    Lane lane(int receiver, int conversation) {
        return lanes.computeIfAbsent(pair(receiver, conversation), () -> new Lane(receiver, conversation));
    }

    private ReceiptLane receiptLane(int sender, int recipient, int conversation) {
        long key = pair((sender << 16) | (recipient & 0xffff), conversation);
        return receiptLanes.computeIfAbsent(key, () -> new ReceiptLane(sender, recipient, conversation));
    }

    /** Returns true if the sender got an EXPIRED receipt for this recipient. */
    boolean isReportedExpired(Sent message, int recipient) {
        ReceiptLane lane = receiptLane(message.sender, recipient, message.conversation);
        return lane.receipts.stream()
                .anyMatch(receipt -> receipt.kind() == Receipt.Kind.EXPIRED
                        && receipt.from() <= message.place
                        && message.place <= receipt.upTo());
    }

    List<Sent> sends() {
        return sends.all();
    }

    List<Lane> lanes() {
        return lanes.all();
    }

    List<ReceiptLane> receiptLanes() {
        return receiptLanes.all();
    }

    Memberships memberships() {
        return memberships;
    }

    /** Whether the stored history was read after the run. */
    boolean historyRead() {
        return historyRead;
    }

    /** Returns true if the run is still in progress, or was aborted. */
    boolean isUnfinished() {
        return unfinished;
    }

    /** Returns true if the run has a retention so short that the routers trim messages. */
    boolean trims() {
        return retentionNanos > 0;
    }

    /** Returns the earliest time at which the routers may trim the message. */
    long keptUntil(Sent message) {
        return trims() ? clockJumps.earliestEnd(message.invoked, retentionNanos) : Sent.NEVER;
    }

    /** Returns the time of the last event. */
    long endNanos() {
        return endNanos;
    }

    long events() {
        return events;
    }

    /** Sorts the indexes after the last event. */
    void complete() {
        for (Sent message : sends.all()) {
            if (message.place > 0) {
                ownMessages
                        .computeIfAbsent(pair(message.sender, message.conversation), ArrayList::new)
                        .add(message);
            }
        }
        ownMessages.all().forEach(own -> own.sort(Comparator.comparingLong(message -> message.place)));
    }

    /** Returns one sender's messages in a conversation, ordered by sequence. */
    List<Sent> own(int sender, int conversation) {
        List<Sent> own = ownMessages.get(pair(sender, conversation));
        return own == null ? List.of() : own;
    }

    /** Returns the index of the first message at or after a sequence. */
    static int firstFrom(List<Sent> own, long place) {
        int low = 0;
        int high = own.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (own.get(middle).place < place) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
