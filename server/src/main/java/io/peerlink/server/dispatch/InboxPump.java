package io.peerlink.server.dispatch;

import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.StateView.InboxFilter;
import io.peerlink.statemachine.StateView.InboxPage;
import io.peerlink.statemachine.StateView.InboxRange;
import io.peerlink.statemachine.StateView.InboxState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves one peer's inbox to one session: reads from the session's position and pushes within credit, only while the sink is
 * ready. What is not pushed stays in the tables, so a slow or absent reader costs a number, not memory.
 *
 * <p>An actor: {@link #wake}, {@link #addCredit} and {@link #headMoved} come from any thread; the work runs on the pump
 * executor or, for a page that is in memory, on the sink's event loop. It never runs on two threads at once (the counter of
 * wake-ups is the guard). {@link #position} and
 * {@link #reachedEnd} belong to that run.
 */
public final class InboxPump {
    private static final Logger LOGGER = LoggerFactory.getLogger(InboxPump.class);
    private static final int PAGE_DELIVERIES_MAX = 500;
    private static final long PAGE_BYTES_MAX = 256 * 1024;
    /** What is pushed to a sink that was ready is held in memory for as long as its reader stalls: with many of those, not so much. */
    private static final long CROWDED_PAGE_BYTES_MAX = 32 * 1024;

    private static final int STALLED_FEW = 8;
    /** Pages per turn, so that one long backlog does not keep the others waiting. */
    private static final int PAGES_PER_TURN = 4;

    /** Far above any real grant, and far below an overflow. */
    private static final long CREDIT_BYTES_MAX = 1L << 50;

    /**
     * What to pump.
     *
     * @param afterSequence start behind this inbox sequence
     * @param resume false: start behind the peer's cursor if that is higher
     * @param creditBytes the body bytes granted at first; empty for no limit
     * @param lastReceived an entry to verify first
     * @param reportEndedAfter present if the session wants to hear of pushed messages above this sequence that end
     */
    public record Subscription(
            String peer,
            long afterSequence,
            InboxFilter filter,
            boolean resume,
            OptionalLong creditBytes,
            Optional<Position> lastReceived,
            boolean reportGaps,
            OptionalLong reportEndedAfter) {
        /** A new subscription without options. */
        public Subscription(String peer, long afterSequence, InboxFilter filter) {
            this(
                    peer,
                    afterSequence,
                    filter,
                    false,
                    OptionalLong.empty(),
                    Optional.empty(),
                    false,
                    OptionalLong.empty());
        }
    }

    /** An inbox entry and its time. */
    public record Position(long inboxSequence, long atMs) {}

    private final Subscription subscription;
    private final DeliverySink sink;
    private final LinearizableReads reads;
    private final Executor executor;
    /** How many pumps of this router wait for their sinks. */
    private final AtomicInteger stalledPumps;

    private final AtomicBoolean stalled = new AtomicBoolean();
    private final AtomicInteger wakeUps = new AtomicInteger();
    private final AtomicLong credit = new AtomicLong();
    private final AtomicLong lastAppended = new AtomicLong();
    private final AtomicLong creditBytes;
    private final @Nullable EndedReports ended;
    private @Nullable Position unverified;
    private long position;
    /** Whether the start is fixed. From then on another session's confirmations do not move the position. */
    private boolean started;
    /** Once the end was reached, only an append can bring news: its head is told, and no read is needed without one. */
    private boolean reachedEnd;

    private volatile boolean closed;

    InboxPump(
            Subscription subscription,
            DeliverySink sink,
            LinearizableReads reads,
            Executor executor,
            AtomicInteger stalledPumps) {
        this.subscription = subscription;
        this.sink = sink;
        this.reads = reads;
        this.executor = executor;
        this.stalledPumps = stalledPumps;
        this.position = subscription.afterSequence();
        this.started = subscription.resume();
        this.unverified = subscription.lastReceived().orElse(null);
        this.creditBytes =
                new AtomicLong(Math.min(subscription.creditBytes().orElse(CREDIT_BYTES_MAX), CREDIT_BYTES_MAX));
        OptionalLong endedAfter = subscription.reportEndedAfter();
        this.ended = endedAfter.isPresent() ? new EndedReports(endedAfter.getAsLong()) : null;
    }

    String peer() {
        return subscription.peer();
    }

    /** Grants more deliveries. */
    public void addCredit(long deliveries) {
        credit.addAndGet(deliveries);
        wake();
    }

    /** Grants more body bytes; {@link #addCredit} must follow. */
    public void addCreditBytes(long bytes) {
        creditBytes.updateAndGet(left -> Math.min(left + Math.min(bytes, CREDIT_BYTES_MAX), CREDIT_BYTES_MAX));
    }

    /** The session confirmed up to this sequence, so it needs no reports about that part. */
    public void confirmed(long inboxSequence) {
        if (ended != null) {
            ended.confirmed(inboxSequence);
        }
    }

    /** Some of the peer's messages became EXPIRED or LEFT. */
    void messagesEnded() {
        if (ended != null) {
            ended.request();
            wake();
        }
    }

    /** The inbox grew up to this sequence. Does not block, so the apply thread may call it. */
    void headMoved(long newHead) {
        lastAppended.accumulateAndGet(newHead, Math::max);
        if (!closed && wakeUps.getAndIncrement() == 0) {
            try {
                sink.eventLoop().execute(() -> turn(this::pumpFromMemory));
            } catch (RejectedExecutionException e) {
                // The event loop has stopped, so the session cannot be written to.
                close();
            }
        }
    }

    /** Looks whether there is something to push. */
    public void wake() {
        if (!closed && wakeUps.getAndIncrement() == 0) {
            executor.execute(this::turn);
        }
    }

    private void turn() {
        turn(() -> {
            verifyOnce();
            return pump();
        });
    }

    /** @param work returns whether it left some of the work undone */
    private void turn(BooleanSupplier work) {
        int seen = wakeUps.get();
        boolean more;
        try {
            more = work.getAsBoolean();
        } catch (RuntimeException e) {
            close();
            LOGGER.warn("failed to push the inbox of {}: {}", subscription.peer(), e.toString());
            sink.fail(e);
            return;
        }
        // Wake-ups that came during the turn, or work left over, mean another turn, behind the other pumps.
        if (wakeUps.addAndGet(more ? 0 : -seen) != 0) {
            executor.execute(this::turn);
        }
    }

    private void verifyOnce() {
        Position last = unverified;
        if (last == null) {
            return;
        }
        unverified = null;
        boolean contradicted =
                reads.read(view -> view.contradictsInboxEntry(peer(), last.inboxSequence(), last.atMs()));
        if (contradicted) {
            close();
        }
        sink.verified(!contradicted);
    }

    /** Returns true if the turn ended only because it took its share. */
    private boolean pump() {
        for (int pages = 0; pages < PAGES_PER_TURN; pages++) {
            boolean reportDue = isReportDue();
            if (closed || !(reportDue || (hasNews() && hasCredit()))) {
                return false;
            }
            boolean ready = sink.isReady();
            setStalled(!ready);
            if (!ready) {
                return false;
            }
            if (ended != null && reportDue) {
                // The client names the position, so it may lie far beyond the head.
                long head = reads.read(view -> view.inboxState(peer()))
                        .map(InboxState::head)
                        .orElse(0L);
                ended.nextPortion(Math.min(position, head)).ifPresent(this::reportEnded);
            } else if (!pushPage()) {
                reachedEnd = true;
                return false;
            }
        }
        return true;
    }

    /** Pushes one page without blocking. Returns true if anything is left for the pump executor. */
    private boolean pumpFromMemory() {
        if (closed || !hasNews() || !hasCredit()) {
            return unverified != null || isReportDue();
        }
        if (!started || unverified != null || isReportDue() || !sink.isReady()) {
            return true;
        }
        Optional<InboxPage> page = reads.read(view ->
                view.continueInboxFromMemory(peer(), position, subscription.filter(), deliveriesMax(), bytesMax()));
        if (page.isEmpty() || push(page.get())) {
            return true;
        }
        reachedEnd = true;
        return false;
    }

    private boolean isReportDue() {
        return ended != null && ended.isDue();
    }

    private boolean hasNews() {
        return !reachedEnd || position < lastAppended.get();
    }

    private boolean hasCredit() {
        return credit.get() > 0 && creditBytes.get() > 0;
    }

    private void reportEnded(InboxRange portion) {
        List<InboxRange> ranges = reads.read(view -> view.endedInInbox(peer(), portion.first(), portion.last()));
        if (!ranges.isEmpty()) {
            sink.pushEnded(ranges);
        }
    }

    /** Returns whether the inbox has more. */
    private boolean pushPage() {
        InboxPage page = reads.read(view -> started
                ? view.continueInbox(peer(), position, subscription.filter(), deliveriesMax(), bytesMax())
                : view.readInbox(peer(), position, subscription.filter(), deliveriesMax(), bytesMax()));
        started = true;
        return push(page);
    }

    /** Returns whether the inbox has more. */
    private boolean push(InboxPage page) {
        if (page.upToSequence() <= position) {
            return false;
        }
        InboxPage pushed = subscription.reportGaps() ? page : page.withoutGaps();
        position = pushed.upToSequence();
        credit.addAndGet(-pushed.deliveries());
        creditBytes.addAndGet(-pushed.bodyBytes());
        sink.push(pushed);
        return pushed.more();
    }

    private int deliveriesMax() {
        return (int) Math.min(credit.get(), PAGE_DELIVERIES_MAX);
    }

    private long bytesMax() {
        return Math.min(creditBytes.get(), stalledPumps.get() <= STALLED_FEW ? PAGE_BYTES_MAX : CROWDED_PAGE_BYTES_MAX);
    }

    private void setStalled(boolean now) {
        if (stalled.compareAndSet(!now, now)) {
            stalledPumps.addAndGet(now ? 1 : -1);
        }
        if (now && closed) {
            // Closed on another thread meanwhile.
            setStalled(false);
        }
    }

    /** Ends it; a push that is under way may still come. */
    public void close() {
        closed = true;
        setStalled(false);
    }
}
