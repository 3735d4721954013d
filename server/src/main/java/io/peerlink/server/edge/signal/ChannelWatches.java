package io.peerlink.server.edge.signal;

import com.google.common.util.concurrent.MoreExecutors;
import io.peerlink.protocol.v1.ChangedConversation;
import io.peerlink.protocol.v1.Posted;
import io.peerlink.protocol.v1.Signal;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.protocol.SharedFrame;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.statemachine.ChannelView;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.StateView.MessagesView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Pushes the new messages of channels from this router's replica to the sessions that watch them. It queues no message: a channel has only
 * a position, and a watcher that cannot take a frame loses it. One task at a time changes the watches and pushes. Thread-safe.
 */
final class ChannelWatches {
    /** Half of what a session may have unsent. */
    private static final int FRAME_BYTES = 32 * 1024;
    /** If this router is further behind a channel, its watchers read the history instead. */
    private static final int BACKLOG_MAX = 10_000;

    /** The delivery of frames to watchers. */
    interface Streams {
        /** Returns false if the frame was dropped, because the watcher is behind. */
        boolean offer(Watcher watcher, SharedFrame frame);

        void markBehind(Watcher watcher);
    }

    private final LinearizableReads reads;
    private final Executor serial;
    private final Streams streams;
    private final Map<String, Channel> channels = new ConcurrentHashMap<>();
    /** Closed watchers that may still be in a channel. */
    private final Queue<Watcher> closed = new ConcurrentLinkedQueue<>();

    private static final class Channel {
        private final String name;
        private final Map<String, List<Watcher>> byPeer = new ConcurrentHashMap<>();
        /** The watching peers whose membership has changed. The empty name stands for the channel itself. */
        private final Set<String> changed = ConcurrentHashMap.newKeySet();

        private final AtomicBoolean scheduled = new AtomicBoolean();
        private volatile long appliedUpTo;
        private volatile long pushedUpTo;

        private Channel(String name) {
            this.name = name;
        }

        private boolean hasWork() {
            return appliedUpTo > pushedUpTo || !changed.isEmpty();
        }
    }

    ChannelWatches(LinearizableReads reads, Executor executor, Streams streams) {
        this.reads = reads;
        this.serial = MoreExecutors.newSequentialExecutor(executor);
        this.streams = streams;
    }

    /**
     * Replaces the watcher's channels. Every message that this router applies after the completion is offered to it.
     *
     * @return the channels whose watch has continued without a break
     */
    CompletableFuture<List<String>> watch(Watcher watcher, List<String> names) {
        watcher.unreportedEnds.clear();
        if (names.isEmpty() && watcher.channels.isEmpty()) {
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
                .forEach(name -> remove(watcher, name));
        List<String> refused = new ArrayList<>();
        for (String name : names) {
            if (!watcher.channels.contains(name)) {
                continued.removeIf(name::equals);
                if (!add(watcher, name)) {
                    refused.add(name);
                }
            }
        }
        if (watcher.closed) {
            removeFromAll(watcher);
        }
        return refused;
    }

    /** It registers the watcher before it reads, so that each change is either in the state or among the later effects. */
    private boolean add(Watcher watcher, String name) {
        Channel channel = channels.computeIfAbsent(name, Channel::new);
        boolean isNew = channel.byPeer.isEmpty();
        channel.byPeer
                .computeIfAbsent(watcher.peer(), _ -> new CopyOnWriteArrayList<>())
                .add(watcher);
        watcher.channels.add(name);
        if (isNew) {
            channel.pushedUpTo = reads.read(view -> view.channels().lastSequence(name));
        }
        boolean isMember = reads.read(view -> view.channels().hasMember(name, watcher.peer()));
        if (!isMember) {
            remove(watcher, name);
        }
        return isMember;
    }

    private void remove(Watcher watcher, String name) {
        watcher.channels.remove(name);
        channels.computeIfPresent(name, (_, channel) -> {
            channel.byPeer.computeIfPresent(
                    watcher.peer(),
                    (peer, watchers) -> watchers.remove(watcher) && watchers.isEmpty() ? null : watchers);
            return channel.byPeer.isEmpty() ? null : channel;
        });
    }

    private void removeFromAll(Watcher watcher) {
        List.copyOf(watcher.channels).forEach(name -> remove(watcher, name));
    }

    /** Call it after the watcher is marked as closed. The next sweep releases it. */
    void close(Watcher watcher) {
        if (!watcher.channels.isEmpty()) {
            closed.add(watcher);
        }
    }

    /** Runs on the apply thread, so it only hands off work. */
    void onApplied(Effect effect) {
        switch (effect) {
            case Effect.ChannelAppended appended -> {
                Channel channel = channels.get(appended.channel());
                if (channel != null) {
                    channel.appliedUpTo = appended.lastSequence();
                    schedule(channel);
                }
            }
            case Effect.GroupChanged changed -> {
                Channel channel = channels.get(changed.group());
                if (channel != null && (changed.peer().isEmpty() || channel.byPeer.containsKey(changed.peer()))) {
                    channel.changed.add(changed.peer());
                    schedule(channel);
                }
            }
            default -> {}
        }
    }

    /** Releases closed watchers, and repeats the work that a full executor has refused. */
    void sweep() {
        if (!closed.isEmpty()) {
            execute(() -> {
                for (Watcher watcher = closed.poll(); watcher != null; watcher = closed.poll()) {
                    removeFromAll(watcher);
                }
            });
        }
        channels.values().stream().filter(Channel::hasWork).forEach(this::schedule);
    }

    private void schedule(Channel channel) {
        if (channel.scheduled.compareAndSet(false, true) && !execute(() -> push(channel))) {
            channel.scheduled.set(false);
        }
    }

    private boolean execute(Runnable task) {
        try {
            serial.execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /** It reads the position before the changed memberships, so it knows every removal that precedes a message that it pushes. */
    private void push(Channel channel) {
        channel.scheduled.set(false);
        long last = channel.appliedUpTo;
        try {
            for (String peer : List.copyOf(channel.changed)) {
                channel.changed.remove(peer);
                checkMembership(channel, peer);
            }
            if (last - channel.pushedUpTo > BACKLOG_MAX) {
                channel.pushedUpTo = last;
                channel.byPeer.values().forEach(watchers -> watchers.forEach(streams::markBehind));
            } else if (last > channel.pushedUpTo) {
                pushPage(channel, last);
            }
        } catch (LogUnavailableException e) {
            // The router is stopping or installing a checkpoint, and ends its sessions.
            return;
        }
        if (channel.hasWork()) {
            schedule(channel);
        }
    }

    private void checkMembership(Channel channel, String peer) {
        if (reads.read(view -> peer.isEmpty()
                ? view.channels().exists(channel.name)
                : view.channels().hasMember(channel.name, peer))) {
            return;
        }
        for (String former : peer.isEmpty() ? List.copyOf(channel.byPeer.keySet()) : List.of(peer)) {
            for (Watcher watcher : channel.byPeer.getOrDefault(former, List.of())) {
                remove(watcher, channel.name);
                signalEnd(watcher, channel.name);
            }
        }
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

    private void pushPage(Channel channel, long last) {
        ChannelView.Page page =
                reads.read(view -> view.channels().read(channel.name, channel.pushedUpTo + 1, last, FRAME_BYTES));
        channel.pushedUpTo = page.upToSequence();
        if (page.messages().isEmpty()) {
            return;
        }
        SharedFrame frame = posted(page.messages(), "");
        Set<String> seeOtherMentions = page.messages().stream()
                .filter(message -> !message.labels().dropped().isEmpty())
                .map(MessagesView::sender)
                .collect(Collectors.toSet());
        channel.byPeer.forEach((peer, watchers) -> {
            SharedFrame own = seeOtherMentions.contains(peer) ? posted(page.messages(), peer) : frame;
            watchers.forEach(watcher -> streams.offer(watcher, own));
        });
    }

    private static SharedFrame posted(List<MessagesView> messages, String viewer) {
        Posted.Builder posted = Posted.newBuilder();
        messages.forEach(message -> posted.addMessages(FrameMapper.messages(message.withMentionsFor(viewer))));
        return Watcher.frame(Signal.newBuilder().setPosted(posted).build());
    }
}
