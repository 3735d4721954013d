package io.peerlink.server.edge.signal;

import io.peerlink.statemachine.ChannelView;
import io.peerlink.statemachine.ChannelView.Changes;
import io.peerlink.statemachine.ChannelView.Position;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.StateView.MessagesView;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A channel with watchers at this router: its applied position and its pushed position. The apply thread records
 * the former, and one task at a time takes steps.
 */
final class WatchedChannel {
    /** Half of what a session may have unsent. */
    private static final int FRAME_BYTES = 32 * 1024;
    /** If this router is further behind a channel, its watchers read the history instead. */
    private static final int BACKLOG_MAX = 10_000;
    /** Changes without a new message wait for a millisecond after this many frames, so that a crowd's reactions share frames. */
    private static final int FRAMES_PER_MS = 20;

    final String name;
    final Map<String, List<Watcher>> byPeer = new ConcurrentHashMap<>();
    /** The watching peers whose membership has changed. The empty name stands for the channel itself. */
    final Set<String> changed = ConcurrentHashMap.newKeySet();
    /** The peers whose reactions have changed since the last complete step. */
    final Set<String> reactors = ConcurrentHashMap.newKeySet();

    final AtomicBoolean scheduled = new AtomicBoolean();
    private final AtomicLong appliedSequence = new AtomicLong();
    private final AtomicLong appliedRevision = new AtomicLong();
    private final AtomicBoolean isRevised = new AtomicBoolean();
    private volatile Position pushed = Position.NONE;
    private volatile long restsUntilMs;

    WatchedChannel(String name) {
        this.name = name;
    }

    /** Call it after the apply thread can find the channel, so that each change is either in the state or among the later effects. */
    void start(StateView view) {
        pushed = view.channels().position(name);
        appended(pushed.lastSequence());
        appliedRevision.accumulateAndGet(pushed.revision().number(), Math::max);
    }

    Position pushed() {
        return pushed;
    }

    void appended(long lastSequence) {
        appliedSequence.accumulateAndGet(lastSequence, Math::max);
    }

    /** @param revision 0 if only the floor has moved */
    void revised(long revision) {
        appliedRevision.accumulateAndGet(revision, Math::max);
        isRevised.set(true);
    }

    boolean hasWork(long nowMs) {
        return appliedSequence.get() > pushed.lastSequence()
                || !changed.isEmpty()
                || (isRevised.get() && nowMs >= restsUntilMs);
    }

    /** Call it before reading {@link #changed}, which then has every removal that precedes what a step pushes. */
    ChannelView.Known known() {
        return new ChannelView.Known(appliedSequence.get(), appliedRevision.get());
    }

    /** Returns true if it has skipped a backlog, which the watchers must read themselves. */
    boolean skipBacklog(ChannelView.Known known) {
        boolean isTooLong = known.lastSequence() - pushed.lastSequence() > BACKLOG_MAX;
        if (isTooLong) {
            pushed = pushedUpTo(known.lastSequence());
        }
        return isTooLong;
    }

    /** Reads what follows the pushed position, and moves that. Returns nothing if there is no news. */
    Optional<ChannelPush> step(StateView view, ChannelView.Known known) {
        Position from = pushed;
        ChannelView.Page page = known.lastSequence() > from.lastSequence()
                ? view.channels().read(name, from.lastSequence() + 1, known.lastSequence(), FRAME_BYTES)
                : new ChannelView.Page(List.<MessagesView>of(), from.lastSequence());
        Position withMessages = pushedUpTo(page.upToSequence());
        Changes changes = readChanges(view, new ChannelView.Known(page.upToSequence(), known.revision()))
                .orElse(new Changes(withMessages, false, false, List.of(), Map.of()));
        pushed = changes.position();
        return pushed.equals(from) && !changes.reload()
                ? Optional.empty()
                : Optional.of(new ChannelPush(name, from, page.messages(), changes));
    }

    void rest(int frames, long nowMs) {
        restsUntilMs = nowMs + frames / FRAMES_PER_MS;
    }

    /** A change never precedes its message, so the changes wait until every message is pushed. */
    private Optional<Changes> readChanges(StateView view, ChannelView.Known known) {
        if (!isRevised.getAndSet(false)) {
            return Optional.empty();
        }
        Set<String> taken = new HashSet<>(reactors);
        reactors.removeAll(taken);
        Set<String> watching = new HashSet<>(taken);
        watching.retainAll(byPeer.keySet());
        Optional<Changes> changes = view.channels().changes(name, pushed.revision(), known, watching, FRAME_BYTES);
        if (changes.map(Changes::more).orElse(true)) {
            reactors.addAll(taken);
            isRevised.set(true);
        }
        return changes;
    }

    private Position pushedUpTo(long lastSequence) {
        return new Position(lastSequence, pushed.revision(), pushed.trimmedUpTo());
    }
}
