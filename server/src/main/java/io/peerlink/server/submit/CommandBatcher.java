package io.peerlink.server.submit;

import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.raft.CommandLog;
import io.peerlink.server.raft.CommandLog.AppendResult;
import io.peerlink.server.raft.EntryWindow;
import io.peerlink.server.raft.FatalFault;
import io.peerlink.server.raft.Halt;
import io.peerlink.server.raft.NetworkDelay;
import io.peerlink.server.submit.FairQueue.Pending;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Batches the commands of all sessions into log entries.
 *
 * <p>One thread appends entries. It appends immediately if no entry is in flight. Otherwise commands accumulate until they reach {@value
 * #PIPELINE_BYTES_MIN} bytes or all entries in flight are applied. A window limits the number of entries in flight. An idle router
 * therefore submits a single command without delay, and a busy one pipelines large batches. This is Nagle's algorithm (RFC 896) combined
 * with the dispatch window of Oxia's Batcher. Small entries are pipelined only between distant routers ({@link EntryWindow}), because
 * their cost elsewhere is CPU time.
 *
 * <p>If many sources send one request each, a batch briefly waits for the usual number of sources ({@link GroupCommitPolicy}). If a few
 * sources send a lot, small entries are spaced out ({@link AdaptiveLinger}). Each source's commands enter the log in the order of its
 * {@link #submit} calls, and sources are served round-robin ({@link FairQueue}).
 *
 * <p>If many quiet sources send, nearly every command has an entry of its own. A confirmation then waits for the next command, and shares
 * its entry ({@link #submitConfirmation}).
 *
 * <p>Any thread may call {@link #submit} and {@link #whenRoom}, which never block. The submit thread builds the batches. The replies thread
 * passes outcomes to each callback's executor, in log order. {@code waiting-bytes} bounds the memory, provided that callers read more input
 * only through {@link #whenRoom}.
 */
public final class CommandBatcher implements AutoCloseable {
    /** The source name of the router's own commands. */
    public static final String ROUTER = "";

    private static final Logger LOGGER = LoggerFactory.getLogger(CommandBatcher.class);
    private static final String SHUTTING_DOWN = "the router is shutting down";
    /** The memory of a queued command in addition to its serialized size. */
    private static final int COMMAND_OVERHEAD_BYTES = 200;
    /** The queued bytes at which a batch is submitted although other entries are in flight. */
    static final int PIPELINE_BYTES_MIN = 64 * 1024;
    /** The most paused readers that are checked each time an entry completes. */
    private static final int READERS_PER_ENTRY = 64;

    private final CommandLog log;
    private final ServerConfig.Raft settings;
    private final InstantSource clock;
    private final Thread submitThread = new Thread(this::run, "submit");
    private final ExecutorService replies;

    private final ReentrantLock lock = new ReentrantLock();
    /** Signalled when a command is queued or an entry in flight completes. */
    private final Condition changed = lock.newCondition();

    private final FairQueue queue;
    private final EntryWindow window;
    private final ArrayDeque<Reader> readers = new ArrayDeque<>();
    private final GroupCommitPolicy groupCommit = new GroupCommitPolicy();
    private final AdaptiveLinger linger = new AdaptiveLinger();
    private final HeldConfirmations held = new HeldConfirmations();
    private final QuietSenderRate quietSenders = new QuietSenderRate();
    /** The number of sources with requests that the submit thread is waiting for; 0 if it is not waiting. */
    private int awaited;

    /** True while the submit thread waits for the pipelining interval, and will wake up by itself. */
    private boolean pacing;

    private boolean closed;
    /** Set before the submit thread starts. */
    private Halt halt = (fault, reason, cause) -> {};

    /**
     * A snapshot of the batcher's load.
     *
     * @param commands the queued commands that are eligible for the next entry
     * @param unsettledBytes the size of all commands without an outcome, queued or in flight
     * @param entriesInFlight the entries that are appended but not yet applied
     * @param readers the readers that are paused because their source has no room
     */
    public record Load(int commands, long unsettledBytes, int entriesInFlight, int readers) {}

    /** A paused reader, whose task resumes reading when its source has room. */
    private record Reader(String source, Runnable task) {}

    /** Creates a batcher with a dedicated replies thread. */
    public CommandBatcher(CommandLog log, ServerConfig.Raft settings, InstantSource clock) {
        this(log, settings, clock, Executors.newSingleThreadExecutor(task -> new Thread(task, "replies")));
    }

    /** Creates a batcher that reports outcomes on {@code replies}. It takes ownership of that executor, which must run tasks in order. */
    public CommandBatcher(CommandLog log, ServerConfig.Raft settings, InstantSource clock, ExecutorService replies) {
        this.log = log;
        this.settings = settings;
        this.clock = clock;
        this.replies = replies;
        this.queue = new FairQueue(settings.waitingBytes(), clock);
        this.window = new EntryWindow(settings, clock);
    }

    /** Starts the submit thread. If it is not started, the caller of {@link #appendNext} acts as the submit thread. */
    public void start(Halt onFault) {
        halt = onFault;
        submitThread.start();
    }

    /**
     * Queues a command.
     *
     * @param source a peer's name, or {@link #ROUTER}
     */
    public void submit(String source, Command command, OutcomeCallback callback) {
        submit(source, List.of(new Submission(command, callback)));
    }

    /** Queues a few commands for the same entry, so that they enter the log atomically and in order. Refuses all of them if the cluster format lacks one. */
    public void submit(String source, List<Submission> together) {
        for (Submission submission : together) {
            if (!log.accepts(submission.command())) {
                together.forEach(each -> refuse(each.callback()));
                return;
            }
        }
        lock.lock();
        try {
            if (!closed) {
                quietSenders.onCommand(source, clock.millis());
                held.moveTo(queue);
                for (int i = 0; i < together.size(); i++) {
                    queue.add(pending(source, together.get(i), i < together.size() - 1));
                }
                signalIfDue();
                return;
            }
        } finally {
            lock.unlock();
        }
        together.forEach(each -> each.callback().onUnknown(SHUTTING_DOWN, Optional.empty()));
    }

    /**
     * Queues a confirmation, whose outcome no client awaits. It waits for the next command of any source, if one is likely in time.
     *
     * @param waitMs the longest wait; 0 for none
     */
    public void submitConfirmation(String source, Command command, OutcomeCallback callback, long waitMs) {
        if (!log.accepts(command)) {
            refuse(callback);
            return;
        }
        Pending confirmation = pending(source, new Submission(command, callback), false);
        lock.lock();
        try {
            if (!closed) {
                holdOrQueue(confirmation, waitMs);
                return;
            }
        } finally {
            lock.unlock();
        }
        callback.onUnknown(SHUTTING_DOWN, Optional.empty());
    }

    private void holdOrQueue(Pending confirmation, long waitMs) {
        long nowMs = clock.millis();
        if (waitMs == 0 || queue.waiting() > 0 || held.isFull() || !quietSenders.isLikelyWithin(waitMs, nowMs)) {
            held.moveTo(queue);
            queue.add(confirmation);
            signalIfDue();
        } else if (held.add(confirmation, waitMs, nowMs)) {
            changed.signal();
        }
    }

    /** Ends the wait of this source's confirmation, if it has one. */
    public void releaseConfirmation(String source) {
        lock.lock();
        try {
            if (held.hasSource(source)) {
                held.moveTo(queue);
                signalIfDue();
            }
        } finally {
            lock.unlock();
        }
    }

    private static Pending pending(String source, Submission submission, boolean withNext) {
        int bytes = submission.command().getSerializedSize() + COMMAND_OVERHEAD_BYTES;
        return new Pending(source, submission, bytes, withNext);
    }

    private void signalIfDue() {
        if (needsSubmitThread() && hasEnoughSenders()) {
            changed.signal();
        }
    }

    /**
     * Runs the task when this source has room for more commands: immediately if it has, and otherwise later on the replies thread. A reader
     * must have at most one task waiting.
     */
    public void whenRoom(String source, Runnable task) {
        lock.lock();
        try {
            if (!closed && !queue.hasRoom(source)) {
                readers.add(new Reader(source, task));
                return;
            }
        } finally {
            lock.unlock();
        }
        task.run();
    }

    /** Returns true if this source may submit another command now. It is for callers that refuse a request instead of waiting. */
    public boolean hasRoom(String source) {
        lock.lock();
        try {
            return queue.hasRoom(source);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns true if the unsettled bytes have reached twice the limit. Every session may read one frame while there is room, so many
     * sessions can overshoot together. The caller must then shed load before memory runs out.
     */
    public boolean isOverfull() {
        lock.lock();
        try {
            return queue.unsettledBytes() / 2 >= settings.waitingBytes();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the timestamp that an entry would get now, in epoch ms. */
    public long clockMs() {
        return clock.millis();
    }

    /** Returns the current load. */
    public Load load() {
        lock.lock();
        try {
            return new Load(queue.waiting(), queue.unsettledBytes(), window.entries(), readers.size());
        } finally {
            lock.unlock();
        }
    }

    private static void refuse(OutcomeCallback callback) {
        callback.executor().execute(() -> callback.onOutcome(new Outcome.Refused(Rejection.UPGRADE_PENDING)));
    }

    private void run() {
        try {
            while (true) {
                append(nextBatch());
            }
        } catch (InterruptedException e) {
            LOGGER.debug("submit thread is exiting");
        } catch (RuntimeException | Error e) {
            // Without this thread, commands would pile up and never get an outcome.
            halt.halt(FatalFault.LOG_CLOSED, "the Raft log no longer accepts entries", e);
        }
    }

    /**
     * Performs one step of the submit thread without waiting: appends a batch if one is due.
     *
     * @return true if an entry was appended
     */
    public boolean appendNext() {
        List<Pending> batch;
        lock.lock();
        try {
            releaseIfDue();
            if (waitNanos() > 0) {
                return false;
            }
            batch = takeBatch();
        } finally {
            lock.unlock();
        }
        append(batch);
        return true;
    }

    private List<Pending> nextBatch() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (true) {
                long heldNanos = releaseIfDue();
                long wait = waitNanos();
                if (wait == 0) {
                    break;
                }
                pacing = wait != EntryWindow.UNTIL_FINISHED;
                if (pacing || !held.isEmpty()) {
                    changed.awaitNanos(Math.min(wait, heldNanos));
                } else {
                    changed.await();
                }
            }
            pacing = false;
            if (window.entries() == 0) {
                awaitMore();
            }
            return takeBatch();
        } finally {
            lock.unlock();
        }
    }

    /** Queues the held confirmations if their wait has ended. Returns the rest of their wait. */
    private long releaseIfDue() {
        long wait = held.isEmpty() ? EntryWindow.UNTIL_FINISHED : held.waitNanos(clock.millis());
        if (wait > 0) {
            return wait;
        }
        held.moveTo(queue);
        return EntryWindow.UNTIL_FINISHED;
    }

    /** Waits for more commands: for a number of senders if there are many, and otherwise for the linger time. */
    private void awaitMore() throws InterruptedException {
        if (groupCommit.targetSenders() > 0) {
            await(groupCommit.targetSenders(), groupCommit.waitNanos());
            return;
        }
        long wait = linger.waitNanos(System.nanoTime());
        if (wait > 0) {
            int before = queue.waiting();
            await(Integer.MAX_VALUE, wait);
            linger.onWaited(queue.waiting() - before);
        }
    }

    private void await(int sources, long nanos) throws InterruptedException {
        awaited = sources;
        long left = nanos;
        while (!hasEnoughSenders() && left > 0) {
            left = changed.awaitNanos(left);
        }
        awaited = 0;
    }

    private boolean hasEnoughSenders() {
        return queue.senders() >= awaited || hasFullBatch();
    }

    /** Returns how long the next batch must wait for the entries in flight. */
    private long waitNanos() {
        NetworkDelay delay = log.networkDelay();
        return queue.waiting() == 0
                ? EntryWindow.UNTIL_FINISHED
                : window.waitNanos(hasFullBatch(), delay.window(), delay.intervalNanos());
    }

    private boolean needsSubmitThread() {
        long wait = waitNanos();
        return wait == 0 || (wait != EntryWindow.UNTIL_FINISHED && !pacing);
    }

    private boolean hasFullBatch() {
        return queue.waitingBytes() >= Math.min(PIPELINE_BYTES_MIN, settings.batchBytes())
                || queue.waiting() >= settings.batchCommands();
    }

    private List<Pending> takeBatch() {
        linger.onSubmitted(System.nanoTime());
        int senders = queue.senders();
        List<Pending> batch = queue.take(settings.batchBytes(), settings.batchCommands());
        groupCommit.onSubmitted(senders - queue.senders());
        window.sent(bytes(batch));
        return batch;
    }

    private static long bytes(List<Pending> batch) {
        long bytes = 0;
        for (Pending each : batch) {
            bytes += each.bytes();
        }
        return bytes;
    }

    private void completed(List<Pending> entry, long nanos) {
        lock.lock();
        try {
            window.finished(bytes(entry));
            queue.completed(entry);
            groupCommit.onApplied(nanos);
            linger.onApplied(nanos);
            if (needsSubmitThread()) {
                changed.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    private void append(List<Pending> pending) {
        Batch.Builder batch = Batch.newBuilder().setFormat(Formats.NEWEST).setTimeMs(clock.millis());
        pending.forEach(each -> batch.addCommands(each.submission().command()));
        long left = System.nanoTime();
        log.append(batch.build()).thenAccept(result -> {
            List<Pending> finished = result instanceof AppendResult.Unknown ? withQueued(pending) : pending;
            try {
                replies.execute(() -> settle(finished, result));
            } catch (RejectedExecutionException e) {
                LOGGER.debug("closed with {} commands still awaiting an outcome", pending.size());
            }
            result.done().thenRun(() -> completed(pending, System.nanoTime() - left));
        });
    }

    /**
     * Adds all queued commands to those of a failed entry. A queued command may depend on a failed one of the same
     * session. It must not enter the log alone if this router immediately becomes the leader again.
     */
    private List<Pending> withQueued(List<Pending> lost) {
        List<Pending> all = new ArrayList<>(lost);
        lock.lock();
        try {
            held.moveTo(queue);
            all.addAll(queue.takeAll());
        } finally {
            lock.unlock();
        }
        return all;
    }

    private void settle(List<Pending> pending, AppendResult result) {
        Map<Executor, List<Integer>> indexesByExecutor = new LinkedHashMap<>();
        for (int i = 0; i < pending.size(); i++) {
            indexesByExecutor
                    .computeIfAbsent(pending.get(i).submission().callback().executor(), _ -> new ArrayList<>())
                    .add(i);
        }
        indexesByExecutor.forEach((executor, indexes) -> {
            try {
                executor.execute(() -> notifyCallback(pending, result, indexes));
            } catch (RejectedExecutionException e) {
                LOGGER.debug("a connection closed with {} outcomes pending", indexes.size());
            }
        });
        resumeReaders(pending);
    }

    private static void notifyCallback(List<Pending> pending, AppendResult result, List<Integer> indexesByExecutor) {
        for (int index : indexesByExecutor) {
            try {
                notifyCallback(pending.get(index).submission().callback(), result, index);
            } catch (RuntimeException e) {
                LOGGER.error("failed to deliver an outcome to its callback", e);
            }
        }
    }

    private static void notifyCallback(OutcomeCallback callback, AppendResult result, int index) {
        switch (result) {
            case AppendResult.Applied applied -> {
                Outcome outcome = applied.outcomes().get(index);
                callback.onOutcome(outcome);
            }
            case AppendResult.Unknown unknown -> callback.onUnknown(unknown.reason(), unknown.leaderAddress());
        }
    }

    private void resumeReaders(List<Pending> settled) {
        List<Runnable> tasks = new ArrayList<>();
        lock.lock();
        try {
            queue.settled(settled);
            // If nothing is unsettled, check all readers, because no later entry will trigger a check.
            int checks = queue.isSettled() ? readers.size() : Math.min(readers.size(), READERS_PER_ENTRY);
            for (int i = 0; i < checks; i++) {
                Reader reader = readers.remove();
                if (queue.hasRoom(reader.source())) {
                    tasks.add(reader.task());
                } else {
                    readers.add(reader);
                }
            }
        } finally {
            lock.unlock();
        }
        tasks.forEach(Runnable::run);
    }

    /** Stops accepting commands, and reports an unknown outcome for those that are still queued. */
    @Override
    public void close() {
        submitThread.interrupt();
        List<Pending> rest;
        lock.lock();
        try {
            if (closed) {
                return;
            }
            closed = true;
            held.moveTo(queue);
            rest = queue.takeAll();
        } finally {
            lock.unlock();
        }
        replies.execute(() -> settle(rest, new AppendResult.Unknown(SHUTTING_DOWN, Optional.empty())));
        // Queued tasks still run, so entries that have already completed report their outcomes.
        replies.shutdown();
    }
}
