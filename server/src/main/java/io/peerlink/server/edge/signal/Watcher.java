package io.peerlink.server.edge.signal;

import io.peerlink.protocol.v1.Presence;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.protocol.v1.Signal;
import io.peerlink.protocol.v1.Watch;
import io.peerlink.server.edge.protocol.BodyLimits;
import io.peerlink.server.edge.protocol.SharedFrame;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One session as a receiver of signals. Thread-safe.
 *
 * <p>Signals are never queued. While the stream is not writable they are dropped, and the session later gets
 * {@code Watching} and the current presence of all peers that it watches.
 */
public final class Watcher {
    private final String peer;
    private final BooleanSupplier writable;
    private final Consumer<SharedFrame> stream;

    /** Whether the session may read its peer's blocks and invitations. */
    final boolean readsSettings;

    /** The last presence written for each watched peer, so that a hidden peer's changes do not show as repeats. */
    final Map<String, Presence> reported = new ConcurrentHashMap<>();

    /** The channels whose messages it gets. Only {@link ChannelWatches} changes it. */
    final Set<String> channels = ConcurrentHashMap.newKeySet();

    /** For a lister: the channels of its peer. Only {@link ChannelWatches} changes it. */
    final Set<String> listed = ConcurrentHashMap.newKeySet();

    /** The channels whose {@code watch_ended} was dropped. */
    final Set<String> unreportedEnds = ConcurrentHashMap.newKeySet();

    volatile Watch selection = Watch.getDefaultInstance();
    /** Whether {@code Watch.updates} is in force for channels. */
    volatile boolean isLister;

    volatile boolean closed;

    public Watcher(String peer, boolean readsSettings, BooleanSupplier writable, Consumer<SharedFrame> stream) {
        this.peer = peer;
        this.readsSettings = readsSettings;
        this.writable = writable;
        this.stream = stream;
    }

    static SharedFrame frame(Signal signal) {
        return new SharedFrame(RouterFrame.newBuilder().setSignal(signal).build());
    }

    String peer() {
        return peer;
    }

    boolean watchesChanges() {
        return selection.getChanges() || selection.getUpdates();
    }

    /** Returns true if the pushes replace {@code Signal.changed} for this conversation. */
    boolean getsUpdatesOf(String conversation) {
        return !selection.getChanges() && listed.contains(conversation);
    }

    boolean follows(String channel) {
        return channels.contains(channel) || listed.contains(channel);
    }

    boolean followsChannels() {
        return isLister || !channels.isEmpty();
    }

    /** Returns false if the signal was dropped. */
    boolean offer(SharedFrame signal) {
        if (!writable.getAsBoolean()) {
            return false;
        }
        Watch wanted = selection;
        stream.accept(wanted.hasMaxBody() ? signal.within(BodyLimits.of(true, wanted.getMaxBody())) : signal);
        return true;
    }

    boolean isWritable() {
        return writable.getAsBoolean();
    }
}
