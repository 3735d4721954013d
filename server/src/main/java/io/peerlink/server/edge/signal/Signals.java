package io.peerlink.server.edge.signal;

import io.peerlink.log.v1.Command;
import io.peerlink.protocol.v1.CancelledJob;
import io.peerlink.protocol.v1.ChangedConversation;
import io.peerlink.protocol.v1.Presence;
import io.peerlink.protocol.v1.Signal;
import io.peerlink.protocol.v1.Typing;
import io.peerlink.protocol.v1.Watch;
import io.peerlink.protocol.v1.Watching;
import io.peerlink.server.edge.protocol.ActivityMapper;
import io.peerlink.server.edge.protocol.SharedFrame;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.StateView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports presence, typing, changes, the messages of channels and a peer's own activity to watching sessions. Each router keeps this state in memory, and none of it enters the
 * log. Thread-safe. Only the methods with a {@link StateView} parameter read the state on the calling thread.
 */
public final class Signals {
    /** How often {@link #sweep} must be called. It is the longest delay of a presence change. */
    public static final long SWEEP_MS = 250;

    public static final int WATCHED_MAX = 1_000;

    private final LinearizableReads reads;
    private final Executor executor;
    private final LongSupplier clockMs;
    private final Set<String> isolated;
    private final ClusterPresence presence = new ClusterPresence();
    private final Map<String, Set<Watcher>> byOwner = new ConcurrentHashMap<>();
    private final Map<String, Set<Watcher>> byWatched = new ConcurrentHashMap<>();
    /** Watched peers whose presence may have changed. */
    private final Set<String> changed = ConcurrentHashMap.newKeySet();
    /** Watched peers with a change that the applied state may not show before the next sweep. */
    private final Set<String> changing = ConcurrentHashMap.newKeySet();

    /** Watchers that dropped a signal, until they can catch up. */
    private final Set<Watcher> behind = ConcurrentHashMap.newKeySet();

    private final ChangeSignals changes = new ChangeSignals();
    private final ChangeRecipients recipients = new ChangeRecipients();
    private final PeerSignals peers;
    private final ChannelWatches channels;
    private final AtomicBoolean publishing = new AtomicBoolean();
    private volatile Optional<SignalExchange> exchange = Optional.empty();

    /**
     * @param executor runs the tasks that read the state
     * @param isolated the issuers across whose boundaries no presence is reported
     */
    public Signals(LinearizableReads reads, Executor executor, LongSupplier clockMs, Set<String> isolated) {
        this.isolated = isolated;
        this.reads = reads;
        this.executor = executor;
        this.clockMs = clockMs;
        this.peers = new PeerSignals(isolated);
        ChannelWatches.Streams streams = new ChannelWatches.Streams() {
            @Override
            public boolean offer(Watcher watcher, SharedFrame frame) {
                return !behind.contains(watcher) && Signals.this.offer(watcher, frame);
            }

            @Override
            public void markBehind(Watcher watcher) {
                Signals.this.markBehind(watcher);
            }
        };
        this.channels = new ChannelWatches(reads, executor, streams, clockMs, isolated);
    }

    ClusterPresence presenceTables() {
        return presence;
    }

    void shareThrough(SignalExchange others) {
        exchange = Optional.of(others);
    }

    void presenceChanged(String peer) {
        if (byWatched.containsKey(peer)) {
            changed.add(peer);
        }
    }

    private void localPresenceChanged(String peer) {
        presenceChanged(peer);
        exchange.ifPresent(others -> others.presenceChanged(peer));
    }

    /** Returns true if a session on this router may be interested in the peer's commands. */
    public boolean concerns(String peer) {
        return byOwner.containsKey(peer) || byWatched.containsKey(peer);
    }

    /** Records that a session or a call of the peer began. */
    public void connected(String peer) {
        if (presence.local.connect(peer)) {
            localPresenceChanged(peer);
        }
    }

    public void disconnected(String peer) {
        presence.local.disconnect(peer, clockMs.getAsLong());
    }

    /** Returns the presence even if the peer hides it. For operators only. */
    public Presence unfilteredPresence(String peer) {
        return presence.of(peer);
    }

    /** Returns the presence that the viewer may see. */
    public Presence presence(StateView view, String viewer, String peer) {
        return viewer.equals(peer)
                        || (view.chat().showsPresence(peer, viewer)
                                && !view.isolation(isolated).hidesPeer(peer, viewer))
                ? presence.of(peer)
                : Presence.newBuilder().setPeer(peer).build();
    }

    /** Replaces the watcher's selection, whose names are canonical. One call at a time for each watcher. */
    public CompletableFuture<Void> watch(Watcher watcher, Watch selection) {
        Set<String> watched = Set.copyOf(selection.getPresenceOfList());
        watcher.selection.getPresenceOfList().stream()
                .filter(peer -> !watched.contains(peer))
                .forEach(peer -> remove(byWatched, peer, watcher));
        boolean continues = selection.getUpdates() && kindsOf(selection).equals(kindsOf(watcher.selection));
        watcher.selection = selection;
        watcher.reported.keySet().retainAll(watched);
        add(byOwner, watcher.peer(), watcher);
        selection.getPresenceOfList().forEach(peer -> add(byWatched, peer, watcher));
        if (watcher.closed) {
            remove(watcher);
        }
        return channels.watch(watcher, selection.getChannelsList())
                .thenComposeAsync(
                        continued -> catchUp(
                                watcher,
                                Watching.newBuilder()
                                        .addAllContinuedChannels(continued)
                                        .setContinued(continues)),
                        executor);
    }

    /** Returns the part of a selection that lists depend on. */
    private static List<Boolean> kindsOf(Watch selection) {
        return List.of(selection.getUpdates(), selection.getOwnActivity(), selection.getThreads());
    }

    public void close(Watcher watcher) {
        watcher.closed = true;
        channels.close(watcher);
        remove(watcher);
    }

    /** Reports a committed command to the peer's other sessions. {@code source} is the session that sent it, if any. */
    public void committed(String peer, @Nullable Watcher source, Command command, List<Outcome.RequestRun> runs) {
        if (byWatched.containsKey(peer) && ActivityMapper.changesVisibility(command)) {
            changing.add(peer);
        }
        List<Signal> signals = null;
        for (Watcher watcher : byOwner.getOrDefault(peer, Set.of())) {
            if (!watcher.equals(source) && watcher.selection.getOwnActivity()) {
                signals = signals == null ? ActivityMapper.signals(peer, command, runs) : signals;
                signals.forEach(signal -> offer(watcher, signal));
            }
        }
    }

    /** Like {@link #committed}, if there is no room to describe the command. The peer's sessions get {@code Watching} instead. */
    public void missed(String peer) {
        if (byWatched.containsKey(peer)) {
            changing.add(peer);
        }
        byOwner.getOrDefault(peer, Set.of()).forEach(this::markBehind);
    }

    /** Signals typing to those of the recipients that watch for it and may see it. */
    public void typing(StateView view, Typing typing, List<String> recipients) {
        String typist = typing.getPeer();
        Predicate<String> maySee = peer ->
                !peer.equals(typist) && view.chat().showsPresence(typist, peer) && !view.isBlocked(peer, typist);
        offerTyping(typing, recipients, maySee);
        exchange.ifPresent(others -> others.typing(typing, recipients, maySee));
    }

    void offerTyping(Typing typing, List<String> recipients, Predicate<String> maySee) {
        Signal signal = Signal.newBuilder().setTyping(typing).build();
        for (String peer : recipients) {
            List<Watcher> watchers = byOwner.getOrDefault(peer, Set.of()).stream()
                    .filter(watcher -> watcher.selection.getTyping())
                    .toList();
            if (!watchers.isEmpty() && maySee.test(peer)) {
                watchers.forEach(watcher -> offer(watcher, signal));
            }
        }
    }

    /** Signals to a worker's sessions that a job which it holds was cancelled. */
    public void jobCancelled(String worker, String queue, long sequence) {
        Signal signal = Signal.newBuilder()
                .setCancelledJob(CancelledJob.newBuilder().setQueue(queue).setSequence(sequence))
                .build();
        byOwner.getOrDefault(worker, Set.of()).stream()
                .filter(watcher -> watcher.selection.getCancelledJobs())
                .forEach(watcher -> offer(watcher, signal));
    }

    /** Records an entry's changes for the next sweep. Does not block. */
    public void onApplied(List<Effect> effects) {
        if (!byOwner.isEmpty()) {
            channels.onApplied(effects);
            for (Effect effect : effects) {
                changes.add(effect, recipients::watches);
                peers.add(effect, this::getsUpdates);
                if (effect instanceof Effect.ThreadsChanged threads
                        && watchersOfThreads(threads.peer()).findAny().isPresent()) {
                    changes.addThreads(threads.peer(), threads.conversation());
                }
            }
        }
    }

    private boolean getsUpdates(String peer) {
        return hasWatcher(peer, watcher -> watcher.selection.getUpdates());
    }

    private boolean hasWatcher(String peer, Predicate<Watcher> test) {
        for (Watcher watcher : byOwner.getOrDefault(peer, Set.of())) {
            if (test.test(watcher)) {
                return true;
            }
        }
        return false;
    }

    private Stream<Watcher> watchersOfChanges(String peer) {
        return byOwner.getOrDefault(peer, Set.of()).stream().filter(Watcher::watchesChanges);
    }

    private Stream<Watcher> watchersOfThreads(String peer) {
        return byOwner.getOrDefault(peer, Set.of()).stream().filter(watcher -> watcher.selection.getThreads());
    }

    /** Takes peers offline and starts to publish the changes. Does not block. */
    public void sweep() {
        long nowMs = clockMs.getAsLong();
        presence.local.expire(nowMs).forEach(this::localPresenceChanged);
        presence.remote.expire(nowMs).forEach(this::presenceChanged);
        channels.sweep();
        if (!byOwner.isEmpty() && publishing.compareAndSet(false, true)) {
            try {
                executor.execute(this::publish);
            } catch (RejectedExecutionException e) {
                // The changes stay recorded for the next sweep.
                publishing.set(false);
            }
        }
    }

    private void publish() {
        try {
            for (String peer : List.copyOf(changed)) {
                changed.remove(peer);
                byWatched.getOrDefault(peer, Set.of()).forEach(watcher -> report(watcher, peer));
            }
            for (String peer : List.copyOf(changing)) {
                changing.remove(peer);
                changed.add(peer);
            }
            peers.takeBlockers().stream()
                    .flatMap(this::watchersOfUpdates)
                    .filter(watcher -> watcher.readsSettings)
                    .forEach(this::reportBlocks);
            peers.publish(
                    reads,
                    () -> byOwner.keySet().stream().filter(this::getsUpdates).toList(),
                    this::offerUpdate);
            if (!changes.publish(reads, recipients)) {
                byOwner.keySet().stream()
                        .flatMap(peer -> Stream.concat(watchersOfChanges(peer), watchersOfThreads(peer)))
                        .forEach(this::markBehind);
            }
            for (Watcher watcher : List.copyOf(behind)) {
                if (watcher.isWritable() && behind.remove(watcher)) {
                    var _ = catchUp(watcher, Watching.newBuilder()).exceptionally(_ -> {
                        markBehind(watcher);
                        return null;
                    });
                }
            }
        } finally {
            publishing.set(false);
        }
    }

    private Stream<Watcher> watchersOfUpdates(String peer) {
        return byOwner.getOrDefault(peer, Set.of()).stream().filter(watcher -> watcher.selection.getUpdates());
    }

    private void offerUpdate(String peer, SharedFrame frame) {
        watchersOfUpdates(peer).forEach(watcher -> offer(watcher, frame));
    }

    private final class ChangeRecipients implements ChangeSignals.Recipients {
        @Override
        public Set<String> online() {
            return byOwner.keySet();
        }

        @Override
        public boolean watches(String peer) {
            return hasWatcher(peer, Watcher::watchesChanges);
        }

        @Override
        public boolean mustRead(String peer, String conversation) {
            return hasWatcher(peer, watcher -> watcher.watchesChanges() && !watcher.getsUpdatesOf(conversation));
        }

        @Override
        public void send(String peer, SharedFrame frame, boolean isPersonal) {
            Signal signal = frame.frame().getSignal();
            (signal.hasThreadsChanged() ? watchersOfThreads(peer) : watchersOfChanges(peer))
                    .filter(watcher -> !isPushed(watcher, signal.getChanged(), isPersonal))
                    .forEach(watcher -> offer(watcher, frame));
        }

        /** A push does not tell whose message a reply answers, so a lister gets the signals for its own mentions. */
        private static boolean isPushed(Watcher watcher, ChangedConversation changed, boolean isPersonal) {
            String conversation = changed.getConversation();
            if (isPersonal && watcher.isLister) {
                return false;
            }
            return watcher.getsUpdatesOf(conversation)
                    || (changed.getLastSequence() != 0 && watcher.channels.contains(conversation));
        }
    }

    private boolean offer(Watcher watcher, Signal signal) {
        return offer(watcher, Watcher.frame(signal));
    }

    private boolean offer(Watcher watcher, SharedFrame signal) {
        if (watcher.offer(signal)) {
            return true;
        }
        markBehind(watcher);
        return false;
    }

    private void markBehind(Watcher watcher) {
        behind.add(watcher);
        if (watcher.closed) {
            behind.remove(watcher);
        }
    }

    private CompletableFuture<Void> catchUp(Watcher watcher, Watching.Builder watching) {
        String self = watcher.peer();
        watcher.selection.getPresenceOfList().forEach(peer -> report(watcher, peer));
        channels.catchUp(watcher);
        if (watcher.selection.getUpdates() && watcher.readsSettings && !watching.getContinued()) {
            reportBlocks(watcher);
            watching.setInvited(!reads.read(view -> view.invitationsOf(self, isolated, "", 1))
                    .isEmpty());
        }
        return channels.sendPositions(watcher)
                .thenRun(() ->
                        offer(watcher, Signal.newBuilder().setWatching(watching).build()));
    }

    /** The lock keeps an older list from following a newer one. */
    private void reportBlocks(Watcher watcher) {
        synchronized (watcher) {
            offer(watcher, reads.<Signal>read(view -> PeerSignals.blocks(view, watcher.peer())));
        }
    }

    /** Sends a peer's presence if it has changed. The lock keeps a watcher's reports in order, and no event loop acquires it. */
    private void report(Watcher watcher, String peer) {
        synchronized (watcher) {
            Presence now = reads.read(view -> presence(view, watcher.peer(), peer));
            if (!now.equals(watcher.reported.get(peer))
                    && offer(watcher, Signal.newBuilder().setPresence(now).build())) {
                watcher.reported.put(peer, now);
            }
        }
    }

    private void remove(Watcher watcher) {
        behind.remove(watcher);
        remove(byOwner, watcher.peer(), watcher);
        watcher.selection.getPresenceOfList().forEach(peer -> remove(byWatched, peer, watcher));
    }

    private static void add(Map<String, Set<Watcher>> index, String peer, Watcher watcher) {
        index.compute(peer, (name, watchers) -> {
            Set<Watcher> all = watchers == null ? ConcurrentHashMap.newKeySet() : watchers;
            all.add(watcher);
            return all;
        });
    }

    private static void remove(Map<String, Set<Watcher>> index, String peer, Watcher watcher) {
        index.computeIfPresent(
                peer, (name, watchers) -> watchers.remove(watcher) && watchers.isEmpty() ? null : watchers);
    }
}
