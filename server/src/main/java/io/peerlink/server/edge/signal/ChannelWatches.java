package io.peerlink.server.edge.signal;

import com.google.common.util.concurrent.MoreExecutors;
import io.peerlink.protocol.v1.ChangedConversation;
import io.peerlink.protocol.v1.Signal;
import io.peerlink.server.edge.protocol.SharedFrame;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.statemachine.ChannelView;
import io.peerlink.statemachine.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Pushes the new messages and the changes of channels from this router's replica to the sessions that watch or list them. It queues no
 * message: a channel has only a position, and a watcher that cannot take a frame loses it. One task at a time changes the watches and
 * pushes. Thread-safe.
 */
final class ChannelWatches {
    /** The delivery of frames to watchers. */
    interface Streams {
        /** Returns false if the frame was dropped, because the watcher is behind. */
        boolean offer(Watcher watcher, SharedFrame frame);

        void markBehind(Watcher watcher);
    }

    private final LinearizableReads reads;
    private final Executor serial;
    private final Streams streams;
    private final LongSupplier clockMs;
    private final Set<String> isolated;
    private final Map<String, WatchedChannel> channels = new ConcurrentHashMap<>();
    /** The watchers that get every channel of their peer. */
    private final Map<String, List<Watcher>> listers = new ConcurrentHashMap<>();
    /** The peers of listers that may have joined a channel. */
    private final Set<String> joined = ConcurrentHashMap.newKeySet();
    /** Closed watchers that may still be in a channel. */
    private final Queue<Watcher> closed = new ConcurrentLinkedQueue<>();

    ChannelWatches(
            LinearizableReads reads, Executor executor, Streams streams, LongSupplier clockMs, Set<String> isolated) {
        this.reads = reads;
        this.serial = MoreExecutors.newSequentialExecutor(executor);
        this.streams = streams;
        this.clockMs = clockMs;
        this.isolated = isolated;
    }

    /**
     * Replaces the watcher's channels. Every message that this router applies after the completion is offered to it.
     *
     * @return the channels whose watch has continued without a break
     */
    CompletableFuture<List<String>> watch(Watcher watcher, List<String> names) {
        watcher.unreportedEnds.clear();
        if (names.isEmpty() && !watcher.selection.getUpdates() && !watcher.followsChannels()) {
            return CompletableFuture.completedFuture(List.of());
        }
        List<String> continued = new ArrayList<>(names);
        return CompletableFuture.supplyAsync(() -> replace(watcher, names, continued), serial)
                // This replica may not show a join yet that the client has seen.
                .thenCompose(refused -> refused.isEmpty()
                        ? CompletableFuture.completedFuture(null)
                        : reads.awaitReadIndex()
                                .thenRunAsync(
                                        () -> replace(watcher, names, continued)
                                                .forEach(name -> signalEnd(watcher, name)),
                                        serial))
                .thenApply(done -> continued);
    }

    /** Returns the names that the watcher may not watch. Removes from {@code continued} those that it was not watching. */
    private List<String> replace(Watcher watcher, List<String> names, List<String> continued) {
        List.copyOf(watcher.channels).stream()
                .filter(name -> !names.contains(name))
                .forEach(name -> remove(watcher, watcher.channels, name));
        setLister(watcher, watcher.selection.getUpdates());
        List<String> refused = new ArrayList<>();
        for (String name : names) {
            if (!watcher.channels.contains(name)) {
                continued.removeIf(name::equals);
                if (!add(watcher, watcher.channels, name)) {
                    refused.add(name);
                }
            }
        }
        if (watcher.closed) {
            removeFromAll(watcher);
        }
        return refused;
    }

    private void setLister(Watcher watcher, boolean isLister) {
        if (isLister == watcher.isLister) {
            return;
        }
        watcher.isLister = isLister;
        if (isLister) {
            register(listers, watcher);
            addMemberships(watcher);
        } else {
            unregister(listers, watcher);
            List.copyOf(watcher.listed).forEach(name -> remove(watcher, watcher.listed, name));
        }
    }

    /** Returns the channels that it has added. */
    private List<String> addMemberships(Watcher watcher) {
        List<String> added = new ArrayList<>();
        for (String name : reads.read(view -> view.channels().channelsOf(watcher.peer()))) {
            if (!watcher.listed.contains(name) && add(watcher, watcher.listed, name)) {
                added.add(name);
            }
        }
        return added;
    }

    /** Sends a reload for each joined channel, because its changes between the join and now were not pushed. */
    private void addJoined() {
        for (String peer : List.copyOf(joined)) {
            joined.remove(peer);
            for (Watcher watcher : listers.getOrDefault(peer, List.of())) {
                for (String name : addMemberships(watcher)) {
                    streams.offer(watcher, ChannelPush.reload(name, pushedIn(name)));
                }
            }
        }
    }

    /**
     * It registers the watcher before it reads, so that each change is either in the state or among the later effects.
     *
     * @param names the watcher's watched or listed channels
     */
    private boolean add(Watcher watcher, Set<String> names, String name) {
        WatchedChannel channel = channels.computeIfAbsent(name, WatchedChannel::new);
        boolean isNew = channel.byPeer.isEmpty();
        if (!watcher.follows(name)) {
            register(channel.byPeer, watcher);
        }
        names.add(channel.name);
        boolean isMember = reads.read(view -> {
            if (isNew) {
                channel.start(view);
            }
            return view.channels().hasMember(name, watcher.peer());
        });
        if (!isMember) {
            remove(watcher, names, name);
        }
        return isMember;
    }

    private void remove(Watcher watcher, Set<String> names, String name) {
        if (names.remove(name) && !watcher.follows(name)) {
            channels.computeIfPresent(name, (_, channel) -> {
                unregister(channel.byPeer, watcher);
                return channel.byPeer.isEmpty() ? null : channel;
            });
        }
    }

    private static void register(Map<String, List<Watcher>> byPeer, Watcher watcher) {
        byPeer.merge(
                watcher.peer(),
                List.of(watcher),
                (others, added) ->
                        Stream.concat(others.stream(), added.stream()).toList());
    }

    private static void unregister(Map<String, List<Watcher>> byPeer, Watcher watcher) {
        byPeer.computeIfPresent(watcher.peer(), (_, watchers) -> {
            List<Watcher> others =
                    watchers.stream().filter(each -> !each.equals(watcher)).toList();
            return others.isEmpty() ? null : others;
        });
    }

    private void removeFromAll(Watcher watcher) {
        setLister(watcher, false);
        List.copyOf(watcher.channels).forEach(name -> remove(watcher, watcher.channels, name));
    }

    /** Call it after the watcher is marked as closed. The next sweep releases it. */
    void close(Watcher watcher) {
        if (watcher.followsChannels()) {
            closed.add(watcher);
        }
    }

    /** Runs on the apply thread, so it only hands off work. An entry's changes of members and reactors are recorded before its positions. */
    void onApplied(List<Effect> effects) {
        if (channels.isEmpty() && listers.isEmpty()) {
            return;
        }
        effects.forEach(this::recordPeers);
        List<WatchedChannel> moved = new ArrayList<>();
        effects.forEach(effect -> recordPosition(effect).ifPresent(moved::add));
        moved.forEach(this::schedule);
    }

    private void recordPeers(Effect effect) {
        switch (effect) {
            case Effect.Reacted(String peer, String name) ->
                find(name).ifPresent(channel -> channel.reactors.add(peer));
            case Effect.GroupChanged(String name, String peer, boolean _) -> {
                find(name)
                        .filter(channel -> peer.isEmpty() || channel.byPeer.containsKey(peer))
                        .ifPresent(channel -> channel.changed.add(peer));
                if (listers.containsKey(peer) && joined.add(peer)) {
                    execute(this::addJoined);
                }
            }
            default -> {}
        }
    }

    /** Returns the channel that the effect concerns. */
    private Optional<WatchedChannel> recordPosition(Effect effect) {
        return switch (effect) {
            case Effect.ChannelAppended(String name, long last) -> change(name, channel -> channel.appended(last));
            case Effect.ChannelRevised(String name, long revision) ->
                change(name, channel -> channel.revised(revision));
            case Effect.Trimmed(String name) -> change(name, channel -> channel.revised(0));
            case Effect.GroupChanged changed -> find(changed.group());
            default -> Optional.empty();
        };
    }

    private Optional<WatchedChannel> change(String name, Consumer<WatchedChannel> change) {
        Optional<WatchedChannel> channel = find(name);
        channel.ifPresent(change);
        return channel;
    }

    private Optional<WatchedChannel> find(String name) {
        return Optional.ofNullable(channels.get(name));
    }

    private ChannelView.Position pushedIn(String name) {
        return find(name).orElseThrow().pushed();
    }

    /** Releases closed watchers, and does the work that has rested or that a full executor has refused. */
    void sweep() {
        if (!closed.isEmpty()) {
            execute(() -> {
                for (Watcher watcher = closed.poll(); watcher != null; watcher = closed.poll()) {
                    removeFromAll(watcher);
                }
            });
        }
        if (!joined.isEmpty()) {
            execute(this::addJoined);
        }
        channels.values().forEach(this::schedule);
    }

    private void schedule(WatchedChannel channel) {
        if (channel.hasWork(clockMs.getAsLong())
                && channel.scheduled.compareAndSet(false, true)
                && !execute(() -> push(channel))) {
            channel.scheduled.set(false);
        }
    }

    private boolean execute(Runnable task) {
        try {
            serial.execute(() -> {
                try {
                    task.run();
                } catch (LogUnavailableException _) {
                    // The router is stopping or installing a checkpoint, and ends its sessions.
                }
            });
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    private void push(WatchedChannel channel) {
        channel.scheduled.set(false);
        ChannelView.Known known = channel.known();
        for (String peer : List.copyOf(channel.changed)) {
            channel.changed.remove(peer);
            checkMembership(channel, peer);
        }
        if (channel.byPeer.isEmpty()) {
            return;
        }
        if (channel.skipBacklog(known)) {
            channel.byPeer.values().forEach(watchers -> watchers.forEach(streams::markBehind));
        } else {
            // Without a step, the channel waits for the effects of the entries that it has seen in the state.
            reads.read(view -> channel.step(view, known)).ifPresent(step -> {
                send(channel, step);
                schedule(channel);
            });
        }
    }

    private void send(WatchedChannel channel, ChannelPush step) {
        List<Watcher> watchers =
                channel.byPeer.values().stream().flatMap(List::stream).toList();
        List<String> viewers = watchers.stream()
                .filter(watcher -> watcher.isLister && watcher.channels.contains(channel.name))
                .map(Watcher::peer)
                .toList();
        ChannelPush named = viewers.isEmpty() ? step : reads.read(view -> step.withNames(view, isolated, viewers));
        int frames = 0;
        for (Watcher watcher : watchers) {
            Optional<SharedFrame> frame = named.frameFor(watcher);
            if (frame.isPresent() && streams.offer(watcher, frame.get())) {
                frames++;
            }
        }
        channel.rest(frames, clockMs.getAsLong());
    }

    private void checkMembership(WatchedChannel channel, String peer) {
        if (reads.read(view -> peer.isEmpty()
                ? view.channels().exists(channel.name)
                : view.channels().hasMember(channel.name, peer))) {
            return;
        }
        for (String former : peer.isEmpty() ? List.copyOf(channel.byPeer.keySet()) : List.of(peer)) {
            for (Watcher watcher : channel.byPeer.getOrDefault(former, List.of())) {
                remove(watcher, watcher.listed, channel.name);
                if (watcher.channels.contains(channel.name)) {
                    remove(watcher, watcher.channels, channel.name);
                    signalEnd(watcher, channel.name);
                }
            }
        }
    }

    /** Sends a lister the position of each watched channel, in order with its pushes. */
    CompletableFuture<Void> sendPositions(Watcher watcher) {
        if (!watcher.isLister || watcher.channels.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.runAsync(
                () -> watcher.channels.forEach(name -> streams.offer(
                        watcher,
                        reads.read(
                                view -> ChannelPush.position(view, isolated, name, pushedIn(name), watcher.peer())))),
                serial);
    }

    /** Sends the ends of watches that a watcher has missed while it was behind. The history would not show them. */
    void catchUp(Watcher watcher) {
        for (String channel : List.copyOf(watcher.unreportedEnds)) {
            if (watcher.unreportedEnds.remove(channel) && !watcher.channels.contains(channel)) {
                signalEnd(watcher, channel);
            }
        }
    }

    private void signalEnd(Watcher watcher, String channel) {
        Signal ended = Signal.newBuilder()
                .setWatchEnded(ChangedConversation.newBuilder().setConversation(channel))
                .build();
        if (!streams.offer(watcher, Watcher.frame(ended))) {
            watcher.unreportedEnds.add(channel);
            // The watcher may have caught up in between.
            streams.markBehind(watcher);
        }
    }
}
