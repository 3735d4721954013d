package io.peerlink.server.dispatch;

import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.Effect;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/** Wakes the pumps, long polls and workers that an applied entry affects. Thread-safe. */
public final class Dispatcher implements AutoCloseable {
    private static final int PUMP_THREADS = 2;

    /** The most effects for which the apply thread wakes pumps itself. More would delay the next entry. */
    private static final int DIRECT_EFFECTS_MAX = 256;

    private final LinearizableReads reads;
    private final ConcurrentHashMap<String, Set<InboxPump>> online = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<String, Set<Runnable>> watchers = new ConcurrentHashMap<>();
    private final AtomicInteger stalledPumps = new AtomicInteger();
    private final JobWaiters workers = new JobWaiters(this::execute);
    private final ExecutorService executor;

    /** Creates a dispatcher with two pump threads. */
    public Dispatcher(LinearizableReads reads) {
        this(reads, pumpThreads());
    }

    /** Creates a dispatcher that runs pumps on {@code executor} and takes ownership of it. */
    public Dispatcher(LinearizableReads reads, ExecutorService executor) {
        this.reads = reads;
        this.executor = executor;
    }

    private static ExecutorService pumpThreads() {
        AtomicInteger number = new AtomicInteger();
        return Executors.newFixedThreadPool(PUMP_THREADS, task -> new Thread(task, "pump-" + number.incrementAndGet()));
    }

    /** Starts a pump without credit: nothing is pushed before {@link InboxPump#addCredit}. */
    public InboxPump subscribe(InboxPump.Subscription subscription, DeliverySink sink) {
        InboxPump pump = new InboxPump(subscription, sink, reads, this::execute, stalledPumps);
        online.compute(subscription.peer(), (peer, pumps) -> {
            // A peer has few sessions. They are woken in subscription order.
            Set<InboxPump> all = pumps == null ? new CopyOnWriteArraySet<>() : pumps;
            all.add(pump);
            return all;
        });
        return pump;
    }

    /** Closes and removes a pump. */
    public void unsubscribe(InboxPump pump) {
        pump.close();
        online.computeIfPresent(pump.peer(), (peer, pumps) -> {
            pumps.remove(pump);
            return pumps.isEmpty() ? null : pumps;
        });
    }

    public JobWaiters workers() {
        return workers;
    }

    /** Returns the {@link #watch} subject for a message's reply or failure. It cannot collide with a peer's name. */
    public static String answerTo(String conversation, long sequence) {
        return conversation + "/" + sequence;
    }

    /** Returns the {@link #watch} subject for an issuer's feed. It cannot collide with a peer's name. */
    public static String feedOf(String issuer) {
        return "~feed " + issuer;
    }

    /**
     * Runs a non-blocking task on a pump thread whenever the subject changes, until {@link #unwatch}.
     *
     * @param subject a peer's name for its inbox, {@link #answerTo} or {@link #feedOf}
     */
    public void watch(String subject, Runnable task) {
        watchers.compute(subject, (name, tasks) -> {
            Set<Runnable> all = tasks == null ? new CopyOnWriteArraySet<>() : tasks;
            all.add(task);
            return all;
        });
    }

    public void unwatch(String subject, Runnable task) {
        watchers.computeIfPresent(subject, (name, tasks) -> tasks.remove(task) && tasks.isEmpty() ? null : tasks);
    }

    /** Wakes the pumps and waiters that an entry's effects concern. Runs on the apply thread, so it only hands off work. */
    public void onApplied(List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.JobsAvailable jobs) {
                workers.available(jobs.queue(), jobs.count());
            }
        }
        if (effects.isEmpty() || (online.isEmpty() && watchers.isEmpty())) {
            return;
        }
        if (effects.size() > DIRECT_EFFECTS_MAX) {
            execute(() -> {
                effects.forEach(this::wakePumps);
                effects.forEach(this::wakeWaiters);
            });
            return;
        }
        effects.forEach(this::wakePumps);
        if (!watchers.isEmpty()) {
            execute(() -> effects.forEach(this::wakeWaiters));
        }
    }

    /** Returns the number of pumps that are blocked by slow readers. */
    public int stalledPumps() {
        return stalledPumps.get();
    }

    private void wakePumps(Effect effect) {
        switch (effect) {
            case Effect.InboxAppended appended ->
                online.getOrDefault(appended.peer(), Set.of()).forEach(pump -> pump.headMoved(appended.head()));
            case Effect.MessagesEnded ended ->
                online.getOrDefault(ended.peer(), Set.of()).forEach(InboxPump::messagesEnded);
            default -> {}
        }
    }

    private void wakeWaiters(Effect effect) {
        switch (effect) {
            case Effect.InboxAppended appended ->
                watchers.getOrDefault(appended.peer(), Set.of()).forEach(Runnable::run);
            case Effect.FeedChanged feed ->
                watchers.getOrDefault(feedOf(feed.issuer()), Set.of()).forEach(Runnable::run);
            case Effect.RequestsAnswered answered
            when !watchers.isEmpty() -> {
                for (long sequence = answered.first(); sequence <= answered.last(); sequence++) {
                    watchers.getOrDefault(answerTo(answered.conversation(), sequence), Set.of())
                            .forEach(Runnable::run);
                }
            }
            default -> {}
        }
    }

    private void execute(Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException e) {
            // The dispatcher is closed, so there are no sessions to push to.
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
