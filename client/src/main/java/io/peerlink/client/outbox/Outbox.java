package io.peerlink.client.outbox;

import io.peerlink.client.PeerLinkException;
import io.peerlink.client.callback.SerialExecutor;
import io.peerlink.protocol.v1.OutcomeRun;
import io.peerlink.protocol.v1.Requests;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Every request from the call until its outcome.
 *
 * <p>Three places, in order: <i>held</i> (mark-reads that wait until the confirmation of their message went out),
 * <i>waiting</i> (never put on any stream), <i>sent</i> (has a sequence, may have been carried out). A sequence is given at
 * the step from waiting to sent, so what was never sent can be dropped or moved to a new incarnation without a hole.
 *
 * <p>Threads: programs add under the lock; one lock round moves a whole frame's worth to sent. What is sent belongs to the
 * session thread alone. Bounds: the window for sends, the same number again for held ones.
 */
public final class Outbox {
    private static final int FRAME_REQUESTS_MAX = 1_000;
    private static final int FRAME_BYTES_MAX = 1 << 20;

    private final long patienceNanos;
    private final SerialExecutor completions;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition roomMade = lock.newCondition();
    // Guarded by lock.
    private final SendWindow window;
    private final ArrayDeque<PendingRequest> waiting = new ArrayDeque<>();
    private final HeldMarks held = new HeldMarks();
    private @Nullable PeerLinkException closed;
    private long taken;

    // Session thread only.
    private final SentRequests sent = new SentRequests();
    private long lowest = 1;
    private int onStream;
    private int timedOut;
    private int routerFormat;
    private int bodyBytesMax = Integer.MAX_VALUE;

    /** {@code patience}: how long {@link #add} waits for room. Futures complete on {@code completions}. */
    public Outbox(int requestsMax, long bytesMax, Duration patience, SerialExecutor completions) {
        this.window = new SendWindow(requestsMax, bytesMax);
        this.patienceNanos = patience.toNanos();
        this.completions = completions;
    }

    /**
     * Takes a request in, in call order. Any thread; may block. A request that is not taken has its future failed.
     *
     * @return whether it was taken
     */
    public boolean add(PendingRequest request) {
        int size = request.bytes();
        PeerLinkException refusal;
        lock.lock();
        try {
            for (long left = patienceNanos; left > 0 && closed == null && !hasRoomFor(size); ) {
                left = roomMade.awaitNanos(left);
            }
            if (closed == null && hasRoomFor(size)) {
                request.number(++taken);
                admit(request);
                return true;
            }
            refusal = closed != null ? closed : PendingRequest.full(window);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            refusal = PendingRequest.interrupted(e);
        } finally {
            lock.unlock();
        }
        request.fail(refusal);
        return false;
    }

    private void admit(PendingRequest request) {
        window.enter(request.bytes());
        waiting.add(request);
    }

    private boolean hasRoomFor(int size) {
        return window.hasRoomFor(size, completions.mayNeedCaller());
    }

    /** Takes a mark-read in that may go out once everything up to {@code inboxSequence} is confirmed. Never blocks. */
    public void addAfter(PendingRequest request, long inboxSequence) {
        PeerLinkException refusal;
        lock.lock();
        try {
            boolean full = held.size() + window.requests() >= 2 * window.requestsMax();
            if (closed == null && !full) {
                request.number(++taken);
                if (!held.hold(request, inboxSequence)) {
                    admit(request);
                }
                return;
            }
            refusal = closed != null ? closed : PendingRequest.full(window);
        } finally {
            lock.unlock();
        }
        request.fail(refusal);
    }

    /** Fails a request that will never be ready. Any thread; wake the session then. */
    public void drop(PendingRequest request, PeerLinkException error) {
        lock.lock();
        try {
            if (!waiting.remove(request)) {
                // Overdue or closed meanwhile.
                return;
            }
            window.leave(request.bytes());
            roomMade.signalAll();
        } finally {
            lock.unlock();
        }
        fail(List.of(request), error);
    }

    /** Lets mark-reads go whose messages are confirmed on the stream up to {@code inboxSequence}. Session thread. */
    public void releaseUpTo(long inboxSequence) {
        lock.lock();
        try {
            held.releaseUpTo(inboxSequence, this::admit);
        } finally {
            lock.unlock();
        }
    }

    /** Holds mark-reads again until {@link #releaseUpTo}, because the inbox starts over. Session thread. */
    public void forgetConfirmations() {
        lock.lock();
        try {
            held.forgetConfirmations();
        } finally {
            lock.unlock();
        }
    }

    /** The highest sequence of this incarnation that has an outcome; 0 for none. Session thread. */
    public long lastSettledSequence() {
        return lowest - 1;
    }

    /**
     * The next frame for the stream, of what is to be resent or else of what waits; empty if there is nothing or
     * {@code unsettledMax} requests are on the stream. Session thread.
     */
    public Optional<Requests> nextFrame(int unsettledMax) {
        int from = onStream;
        int limit = Math.min(FRAME_REQUESTS_MAX, unsettledMax - from);
        if (limit <= 0) {
            return Optional.empty();
        }
        takeWaiting(from + limit);
        if (sent.size() == from) {
            return Optional.empty();
        }
        Requests.Builder frame =
                Requests.newBuilder().setFirstSequence(lowest + from).setLowestUnsettled(lowest);
        int bytes = 0;
        PendingRequest before = null;
        while (onStream < sent.size() && onStream - from < limit && bytes < FRAME_BYTES_MAX) {
            PendingRequest request = sent.get(onStream);
            bytes += request.bytes();
            if (request instanceof PendingRequest.Sending sending) {
                sending.routerSupports(routerFormat);
            }
            request.addTo(frame, before);
            before = request;
            onStream++;
        }
        return Optional.of(frame.build());
    }

    private void takeWaiting(int sentMax) {
        List<PendingRequest> tooLarge = new ArrayList<>();
        lock.lock();
        try {
            int bytes = 0;
            while (sent.size() < sentMax
                    && bytes < FRAME_BYTES_MAX
                    && !waiting.isEmpty()
                    && waiting.element().isReady()) {
                PendingRequest request = waiting.remove();
                if (request.bodyBytes() > bodyBytesMax) {
                    tooLarge.add(request);
                    window.leave(request.bytes());
                    roomMade.signalAll();
                } else {
                    bytes += request.bytes();
                    sent.addLast(request);
                }
            }
        } finally {
            lock.unlock();
        }
        tooLarge.forEach(request -> fail(List.of(request), PendingRequest.tooLarge(request.bodyBytes(), bodyBytesMax)));
    }

    /** The largest body that the routers take; 0: they did not say. Who waits with a larger one fails. Session thread. */
    public void limitBodies(int bytesMax) {
        bodyBytesMax = bytesMax > 0 ? bytesMax : Integer.MAX_VALUE;
    }

    /** Records the highest log format that the router on the current stream supports. Session thread. */
    public void routerSupports(int format) {
        routerFormat = format;
    }

    /** A new stream of the same incarnation: everything without an outcome goes out again, from the lowest. */
    public void rewind() {
        onStream = 0;
    }

    /** A new incarnation: what was sent fails with OUTCOME_UNKNOWN, what waits gets new sequences. */
    public void startIncarnation() {
        fail(
                takeSent(sent.size()),
                PendingRequest.unknown("the routers discarded this session before the outcome arrived"));
        lowest = 1;
        onStream = 0;
    }

    /**
     * Settles the requests of an accepted or refused run; the futures complete on the lane, with {@code refusal} if there is
     * one. What was settled before is skipped. Session thread.
     *
     * @return false if the run leaves a hole, names requests that are not on the stream, or is none that they can have; then
     *     nothing was done
     */
    public boolean settle(OutcomeRun run, @Nullable PeerLinkException refusal) {
        long end = run.getFirstSequence() + Integer.toUnsignedLong(run.getCount());
        if (run.getFirstSequence() > lowest || end > lowest + onStream) {
            return false;
        }
        if (end <= lowest) {
            return true;
        }
        int skip = (int) (lowest - run.getFirstSequence());
        int count = (int) (end - lowest);
        for (int i = 0; i < count && refusal == null; i++) {
            if (!sent.get(i).isAnsweredBy(run, skip + i)) {
                return false;
            }
        }
        List<PendingRequest> settled = takeSent(count);
        complete(settled, run, skip, refusal);
        return true;
    }

    private List<PendingRequest> takeSent(int count) {
        List<PendingRequest> taken = new ArrayList<>(count);
        int overdue = Math.min(timedOut, count);
        for (int i = 0; i < count; i++) {
            taken.add(sent.removeFirst());
        }
        lowest += count;
        onStream = Math.max(0, onStream - count);
        timedOut -= overdue;
        lock.lock();
        try {
            for (PendingRequest request : taken) {
                window.leave(request.bytes());
            }
            roomMade.signalAll();
        } finally {
            lock.unlock();
        }
        return taken;
    }

    private void complete(List<PendingRequest> settled, OutcomeRun run, int skip, @Nullable PeerLinkException refusal) {
        for (int i = 0; i < settled.size(); i++) {
            if (settled.get(i).isDirect()) {
                completeOne(settled.get(i), run, skip + i, refusal);
            }
        }
        if (settled.stream().allMatch(PendingRequest::isDirect)) {
            return;
        }
        beginCompleting(settled.size());
        completions.execute(() -> {
            for (int i = 0; i < settled.size(); i++) {
                if (!settled.get(i).isDirect()) {
                    completeOne(settled.get(i), run, skip + i, refusal);
                }
            }
            endCompleting(settled.size());
        });
    }

    private static void completeOne(
            PendingRequest request, OutcomeRun run, int index, @Nullable PeerLinkException refusal) {
        if (refusal == null) {
            request.accept(run, index);
        } else {
            request.fail(refusal);
        }
    }

    private void fail(List<PendingRequest> requests, PeerLinkException error) {
        complete(requests, OutcomeRun.getDefaultInstance(), 0, error);
    }

    private void beginCompleting(int count) {
        lock.lock();
        try {
            window.beginCompleting(count);
        } finally {
            lock.unlock();
        }
    }

    private void endCompleting(int count) {
        lock.lock();
        try {
            window.endCompleting(count);
            roomMade.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Fails the futures of overdue requests. Those never sent are dropped; those sent keep their place, because the router
     * counts on it, until their outcome comes. Session thread.
     */
    public void expire(long nowNanos) {
        List<PendingRequest> unsent = new ArrayList<>();
        lock.lock();
        try {
            while (!waiting.isEmpty() && nowNanos - waiting.element().deadlineNanos() >= 0) {
                unsent.add(waiting.remove());
            }
            unsent.forEach(request -> window.leave(request.bytes()));
            held.moveOverdue(nowNanos, unsent);
            if (!unsent.isEmpty()) {
                roomMade.signalAll();
            }
        } finally {
            lock.unlock();
        }
        if (!unsent.isEmpty()) {
            fail(unsent, PendingRequest.unsent());
        }
        List<PendingRequest> overdue = new ArrayList<>();
        while (timedOut < sent.size() && nowNanos - sent.get(timedOut).deadlineNanos() >= 0) {
            overdue.add(sent.get(timedOut));
            timedOut++;
        }
        if (!overdue.isEmpty()) {
            fail(
                    overdue,
                    PendingRequest.unknown("no outcome within the request timeout; the request may still be applied"));
        }
    }

    /** Fails everything and everything to come: {@code ifUnsent}, or OUTCOME_UNKNOWN for what was sent. Session thread. */
    public void close(PeerLinkException ifUnsent) {
        List<PendingRequest> unsent = new ArrayList<>();
        lock.lock();
        try {
            closed = ifUnsent;
            unsent.addAll(waiting);
            waiting.clear();
            unsent.forEach(request -> window.leave(request.bytes()));
            held.moveAll(unsent);
            roomMade.signalAll();
        } finally {
            lock.unlock();
        }
        fail(unsent, ifUnsent);
        startIncarnation();
    }

    /** Requests without an outcome. Any thread. */
    public int unsettled() {
        lock.lock();
        try {
            return window.requests() + held.size();
        } finally {
            lock.unlock();
        }
    }

    /** The number of the last request that was taken; they count from 1. Any thread. */
    public long last() {
        lock.lock();
        try {
            return taken;
        } finally {
            lock.unlock();
        }
    }

    /** Whether each request up to the one with this number has its outcome. Session thread. */
    public boolean isSettledUpTo(long number) {
        lock.lock();
        try {
            return sent.isFreeUpTo(number)
                    && held.isFreeUpTo(number)
                    && waiting.stream().noneMatch(request -> request.number() <= number);
        } finally {
            lock.unlock();
        }
    }

    /** Requests on the present stream without an outcome. Session thread. */
    public int onStream() {
        return onStream;
    }
}
