package io.peerlink.server.submit;

import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.raft.CommandLog;
import io.peerlink.server.raft.CommandLog.AppendResult;
import io.peerlink.server.raft.FatalFault;
import io.peerlink.server.raft.Halt;
import io.peerlink.server.submit.FairQueue.Pending;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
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
 * Gathers the commands of all sessions into log entries.
 *
 * <p>How it works: one thread appends entries. An entry leaves at once if none is on its way to a majority. While some are,
 * commands pile up until they fill {@value #PIPELINE_BYTES_MIN} bytes or all entries in flight are applied; only
 * so many
 * entries may be under way at once (the window). So an idle router sends a batch of one without waiting for company, a busy
 * one sends large batches side by side: Nagle's rule (RFC 896), over the dispatch window of Oxia's Batcher. Small entries side by
 * side would be no faster, as what an entry costs is the processor, not the way. Where many sources bring a request each, an entry
 * waits a moment until as many are there as are usual ({@link GroupCommitPolicy}); where few send much, small entries keep a distance
 * ({@link AdaptiveLinger}). Each source's
 * commands come into the log in the order of its {@link #submit} calls; among sources turns are taken ({@link FairQueue}).
 *
 * <p>Threads: {@link #submit} and {@link #whenRoom} from any thread, they never block. The submit thread owns batching. The
 * replies thread has the listeners told, each where it wants to hear, in log order. Memory is bounded by {@code waiting-bytes}
 * as long as callers read more input only through {@link #whenRoom}.
 */
public final class CommandBatcher implements AutoCloseable {
    /** The source of what the router itself proposes. */
    public static final String ROUTER = "";

    private static final Logger LOGGER = LoggerFactory.getLogger(CommandBatcher.class);
    /** What a waiting command costs beside its bytes. */
    private static final int COMMAND_OVERHEAD_BYTES = 200;
    /** So many waiting bytes are worth an entry of their own beside others that are under way. */
    static final int PIPELINE_BYTES_MIN = 64 * 1024;
    /** How many readers are looked at when an entry has its outcome; the next ones at the next. */
    private static final int READERS_PER_ENTRY = 64;

    private final CommandLog log;
    private final ServerConfig.Raft settings;
    private final InstantSource clock;
    private final Thread submitThread = new Thread(this::run, "submit");
    private final ExecutorService replies;

    private final ReentrantLock lock = new ReentrantLock();
    /** More waits, or less is under way. */
    private final Condition changed = lock.newCondition();

    private final FairQueue queue;
    private final ArrayDeque<Reader> readers = new ArrayDeque<>();
    private final GroupCommitPolicy groupCommit = new GroupCommitPolicy();
    private final AdaptiveLinger linger = new AdaptiveLinger();
    /** How many sources must have requests before the submit thread goes on; 0: it does not wait for that. */
    private int awaited;

    private int inFlight;
    private boolean closed;
    /** Set before the submit thread starts. */
    private Halt halt = (fault, reason, cause) -> {};

    /** A command with its listener. */
    public record Submission(Command command, OutcomeListener listener) {}

    /**
     * What is between the edge and the tables.
     *
     * @param commands that wait for an entry and may be taken
     * @param unsettledBytes of all commands without an outcome, waiting or under way
     * @param entriesInFlight in the log, not applied yet
     * @param readers sources that are not read from because they have no room
     */
    public record Load(int commands, long unsettledBytes, int entriesInFlight, int readers) {}

    /** Reads on when its source has room. */
    private record Reader(String source, Runnable task) {}

    /** Tells outcomes on a thread of its own. */
    public CommandBatcher(CommandLog log, ServerConfig.Raft settings, InstantSource clock) {
        this(log, settings, clock, Executors.newSingleThreadExecutor(task -> new Thread(task, "replies")));
    }

    /** Tells outcomes on {@code replies}, which it takes over; it must keep the order. */
    public CommandBatcher(CommandLog log, ServerConfig.Raft settings, InstantSource clock, ExecutorService replies) {
        this.log = log;
        this.settings = settings;
        this.clock = clock;
        this.replies = replies;
        this.queue = new FairQueue(settings.waitingBytes(), clock);
    }

    /** Starts the submit thread. Without it, whoever calls {@link #appendNext} is the submit thread. */
    public void start(Halt onFault) {
        halt = onFault;
        submitThread.start();
    }

    /**
     * Takes a command for the next entry that has room.
     *
     * @param source whose it is: a peer's name, or {@link #ROUTER}
     */
    public void submit(String source, Command command, OutcomeListener listener) {
        submit(source, List.of(new Submission(command, listener)));
    }

    /** Takes a few commands for one entry: all of them come into the log, in this order, or none. */
    public void submit(String source, List<Submission> together) {
        lock.lock();
        try {
            if (!closed) {
                for (int i = 0; i < together.size(); i++) {
                    Submission submission = together.get(i);
                    int bytes = submission.command().getSerializedSize() + COMMAND_OVERHEAD_BYTES;
                    queue.add(new Pending(source, submission, bytes, i < together.size() - 1));
                }
                if (isDue() && hasEnoughSenders()) {
                    changed.signal();
                }
                return;
            }
        } finally {
            lock.unlock();
        }
        together.forEach(each -> each.listener().onUnknown("the router is shutting down", Optional.empty()));
    }

    /**
     * Runs the task once there is room for more commands of this source: at once if there is, else on the replies thread. A
     * reader keeps at most one task waiting.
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

    /** Whether this source may submit another command now. For callers that refuse instead of waiting. */
    public boolean hasRoom(String source) {
        lock.lock();
        try {
            return queue.hasRoom(source);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Whether twice as much has no outcome as may. Each session was asked for a frame while there was room, so very many may bring
     * one at once; somebody must go then, before memory does.
     */
    public boolean isOverfull() {
        lock.lock();
        try {
            return queue.unsettledBytes() / 2 >= settings.waitingBytes();
        } finally {
            lock.unlock();
        }
    }

    /** The time that an entry would get now, in ms since 1970. Any thread. */
    public long clockMs() {
        return clock.millis();
    }

    /** How things stand now. Any thread. */
    public Load load() {
        lock.lock();
        try {
            return new Load(queue.waiting(), queue.unsettledBytes(), inFlight, readers.size());
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        try {
            while (true) {
                append(nextBatch());
            }
        } catch (InterruptedException e) {
            LOGGER.debug("submit thread is exiting");
        } catch (RuntimeException | Error e) {
            // Without this thread commands would pile up and nobody would be told.
            halt.halt(FatalFault.LOG_CLOSED, "the Raft log no longer accepts entries", e);
        }
    }

    /**
     * One step of the submit thread that does not wait: appends what waits, if its time has come.
     *
     * @return whether an entry was appended
     */
    public boolean appendNext() {
        List<Pending> batch;
        lock.lock();
        try {
            if (!isDue()) {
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
            while (!isDue()) {
                changed.await();
            }
            if (inFlight == 0) {
                awaitMore();
            }
            return takeBatch();
        } finally {
            lock.unlock();
        }
    }

    /** Many who ask one thing at a time wait for each other, others for the pace. */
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
        return queue.askers() >= awaited || isWorthAnEntry();
    }

    private boolean isDue() {
        return queue.waiting() > 0 && (inFlight == 0 || (inFlight < settings.batchesInFlight() && isWorthAnEntry()));
    }

    private boolean isWorthAnEntry() {
        return queue.waitingBytes() >= Math.min(PIPELINE_BYTES_MIN, settings.batchBytes())
                || queue.waiting() >= settings.batchCommands();
    }

    private List<Pending> takeBatch() {
        inFlight++;
        linger.onSubmitted(System.nanoTime());
        int askers = queue.askers();
        List<Pending> batch = queue.take(settings.batchBytes(), settings.batchCommands());
        groupCommit.onSubmitted(askers - queue.askers());
        return batch;
    }

    private void arrived(List<Pending> entry, long nanos) {
        lock.lock();
        try {
            inFlight--;
            queue.arrived(entry);
            groupCommit.onApplied(nanos);
            linger.onApplied(nanos);
            if (isDue()) {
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
            List<Pending> told = result instanceof AppendResult.Unknown ? withWaiting(pending) : pending;
            try {
                replies.execute(() -> settle(told, result));
            } catch (RejectedExecutionException e) {
                LOGGER.debug("closed with {} commands still awaiting an outcome", pending.size());
            }
            result.done().thenRun(() -> arrived(pending, System.nanoTime() - left));
        });
    }

    /**
     * What waits relies on what came before it: a read mark on a confirmation. If this router leads again at once, that one must not come
     * into the log without the other.
     */
    private List<Pending> withWaiting(List<Pending> lost) {
        List<Pending> all = new ArrayList<>(lost);
        lock.lock();
        try {
            all.addAll(queue.takeAll());
        } finally {
            lock.unlock();
        }
        return all;
    }

    private void settle(List<Pending> pending, AppendResult result) {
        Map<Executor, List<Integer>> places = new LinkedHashMap<>();
        for (int i = 0; i < pending.size(); i++) {
            places.computeIfAbsent(pending.get(i).submission().listener().executor(), any -> new ArrayList<>())
                    .add(i);
        }
        places.forEach((executor, those) -> {
            try {
                executor.execute(() -> tell(pending, result, those));
            } catch (RejectedExecutionException e) {
                LOGGER.debug("a connection closed with {} outcomes pending", those.size());
            }
        });
        free(pending);
    }

    private static void tell(List<Pending> pending, AppendResult result, List<Integer> places) {
        for (int place : places) {
            try {
                tell(pending.get(place).submission().listener(), result, place);
            } catch (RuntimeException e) {
                LOGGER.error("failed to deliver an outcome to its listener", e);
            }
        }
    }

    private static void tell(OutcomeListener listener, AppendResult result, int place) {
        if (result instanceof AppendResult.Applied applied) {
            Outcome outcome = applied.outcomes().get(place);
            listener.onOutcome(outcome);
        } else if (result instanceof AppendResult.Unknown unknown) {
            listener.onUnknown(unknown.reason(), unknown.leaderAddress());
        }
    }

    private void free(List<Pending> settled) {
        List<Runnable> tasks = new ArrayList<>();
        lock.lock();
        try {
            queue.settled(settled);
            // If nothing is under way, nobody would look again.
            int looks = queue.isSettled() ? readers.size() : Math.min(readers.size(), READERS_PER_ENTRY);
            for (int i = 0; i < looks; i++) {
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

    /** Stops taking commands; those that are not in an entry yet are told that their outcome is unknown. */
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
            rest = queue.takeAll();
        } finally {
            lock.unlock();
        }
        replies.execute(() -> settle(rest, new AppendResult.Unknown("the router is shutting down", Optional.empty())));
        // After what is queued: entries that completed before are still told.
        replies.shutdown();
    }
}
