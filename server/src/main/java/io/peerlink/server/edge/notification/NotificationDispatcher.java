package io.peerlink.server.edge.notification;

import com.google.protobuf.ByteString;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.statemachine.ContactView;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.SignInView;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Visits the users who may have a push or a mail due, while this router leads. Its memory holds only hints of where to look, so a new leader
 * starts by visiting every user with a contact. One thread plans all visits, and never waits for the network. Thread-safe.
 */
final class NotificationDispatcher implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(NotificationDispatcher.class);
    /** The effects within this time share one wake-up. */
    private static final long GATHER_MS = 200;

    private static final long RETRY_MS = 5_000;
    private static final int SCAN_PAGE = 1_000;

    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1, task -> new Thread(task, "notify"), new ThreadPoolExecutor.DiscardPolicy());
    private final LinearizableReads reads;
    private final LongSupplier clockMs;
    private final Supplier<List<Medium>> media;

    private final Set<String> changedPeers = ConcurrentHashMap.newKeySet();
    private final Set<String> changedChannels = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean gathering = new AtomicBoolean();
    private final AtomicBoolean overflowed = new AtomicBoolean();
    /** Empty on a follower. Only the dispatcher's thread changes it. */
    private volatile List<Lane> lanes = List.of();

    /** @param media creates the media of one term */
    NotificationDispatcher(LinearizableReads reads, LongSupplier clockMs, Supplier<List<Medium>> media) {
        this.reads = reads;
        this.clockMs = clockMs;
        this.media = media;
        thread.setRemoveOnCancelPolicy(true);
    }

    void setLeading(boolean leads) {
        thread.execute(() -> {
            lanes = leads ? media.get().stream().map(Lane::new).toList() : List.of();
            lanes.forEach(Lane::run);
        });
    }

    boolean isLeading() {
        return !lanes.isEmpty();
    }

    /** Runs on the apply thread, so it only hands off work. */
    void onApplied(List<Effect> effects) {
        if (!isLeading()) {
            return;
        }
        for (Effect effect : effects) {
            switch (effect) {
                case Effect.InboxAppended appended -> note(changedPeers, appended.peer());
                case Effect.Mentioned mentioned -> note(changedPeers, mentioned.peer());
                case Effect.ThreadsChanged changed -> note(changedPeers, changed.peer());
                case Effect.GroupChanged changed when changed.adminsOnly() -> note(changedPeers, changed.peer());
                case Effect.ChannelAppended appended -> note(changedChannels, appended.channel());
                case Effect.ContactChanged changed -> visitNow(changed.peer());
                default -> {}
            }
        }
    }

    /** Reports that something may no longer postpone the user's notifications. */
    void visitNow(String peer) {
        thread.execute(() -> lanes.forEach(lane -> {
            lane.add(peer, clockMs.getAsLong());
            lane.run();
        }));
    }

    private void note(Set<String> changed, String name) {
        if (changed.size() < Agenda.USERS_MAX) {
            changed.add(name);
        } else {
            overflowed.set(true);
        }
        if (!gathering.getAndSet(true)) {
            var _ = thread.schedule(this::gather, GATHER_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void gather() {
        gathering.set(false);
        List<String> peers = new ArrayList<>(drain(changedPeers));
        for (String channel : drain(changedChannels)) {
            peers.addAll(reads.read(view -> view.contacts().subscribers(channel)));
        }
        boolean scans = overflowed.getAndSet(false);
        long happenedMs = clockMs.getAsLong() - GATHER_MS;
        for (Lane lane : lanes) {
            peers.forEach(peer -> lane.add(peer, happenedMs + lane.medium.delayMs()));
            lane.scanAgain |= scans;
            lane.run();
        }
    }

    private static List<String> drain(Set<String> changed) {
        List<String> names = List.copyOf(changed);
        names.forEach(changed::remove);
        return names;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    /** The visits of one medium. Only for the dispatcher's thread. */
    private final class Lane {
        private final Medium medium;
        private final Agenda agenda = new Agenda();
        /** The position of the scan in progress. */
        private @Nullable ByteString scanAfter;

        private boolean scanAgain = true;
        private @Nullable Future<?> alarm;

        private Lane(Medium medium) {
            this.medium = medium;
        }

        private void add(String peer, long atMs) {
            scanAgain |= !agenda.add(peer, atMs);
        }

        private void run() {
            if (alarm != null) {
                alarm.cancel(false);
            }
            if (!lanes.contains(this)) {
                return;
            }
            long nowMs = clockMs.getAsLong();
            boolean scansOn = scan(nowMs);
            while (agenda.running() < medium.concurrency() && agenda.nextMs() <= nowMs) {
                visit(agenda.take(), nowMs);
            }
            long nextMs = scansOn ? nowMs : agenda.nextMs();
            // Otherwise the end of a visit calls this method.
            if (agenda.running() < medium.concurrency() && nextMs != ContactView.NEVER) {
                alarm = thread.schedule(this::run, nextMs - nowMs, TimeUnit.MILLISECONDS);
            }
        }

        /** Reads a page of users if a scan is due and there is room. Returns true if the scan has further pages. */
        private boolean scan(long nowMs) {
            if (agenda.size() > Agenda.USERS_MAX - SCAN_PAGE || (scanAfter == null && !scanAgain)) {
                return false;
            }
            scanAgain &= scanAfter != null;
            ByteString after = Objects.requireNonNullElse(scanAfter, ByteString.EMPTY);
            SignInView.Page<String> page = reads.read(view -> view.contacts().users(after, SCAN_PAGE));
            page.entries().forEach(peer -> add(peer, nowMs));
            scanAfter = page.next().isEmpty() ? null : page.next();
            return scanAfter != null;
        }

        private void visit(String peer, long nowMs) {
            var _ = CompletableFuture.completedFuture(peer)
                    .thenCompose(_ -> medium.visit(peer, nowMs))
                    .exceptionally(this::retryTime)
                    .thenAcceptAsync(
                            nextMs -> {
                                agenda.finish(peer, nextMs);
                                run();
                            },
                            thread);
        }

        private long retryTime(Throwable failure) {
            Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
            if (cause instanceof RouterException || cause instanceof LogUnavailableException || thread.isShutdown()) {
                LOGGER.debug("cannot log a notification", cause);
            } else {
                LOGGER.error("a notification failed and will be retried", cause);
            }
            return clockMs.getAsLong() + RETRY_MS;
        }
    }
}
