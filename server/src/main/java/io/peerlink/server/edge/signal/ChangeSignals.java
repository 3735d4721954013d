package io.peerlink.server.edge.signal;

import io.peerlink.protocol.v1.ChangedConversation;
import io.peerlink.protocol.v1.Signal;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.GroupView;
import io.peerlink.statemachine.StateView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Merges the changes of each conversation into one signal per sweep. A group then rests for a millisecond per member, because every member
 * answers the signal with a query. One thread may add while another publishes.
 */
final class ChangeSignals {
    /** About 20 MiB with the longest names. */
    private static final int PENDING_MAX = 50_000;

    private enum Kind {
        MESSAGES,
        GROUP,
        GROUP_FOR_ADMINS,
        MUTE
    }

    /** @param peer the only recipient; empty for the conversation's participants */
    private record Subject(Kind kind, String conversation, String peer) {}

    /** Covers the changed messages. */
    private record Range(long first, long last) {
        static final Range NONE = new Range(0, 0);

        Range join(Range other) {
            return new Range(Math.min(first, other.first), Math.max(last, other.last));
        }
    }

    private final Map<Subject, Range> pending = new ConcurrentHashMap<>();
    /** The sweep at which each resting subject may be signalled again. */
    private final Map<Subject, Long> resting = new HashMap<>();

    private final AtomicBoolean overflowed = new AtomicBoolean();
    private long sweeps;

    void add(Effect effect, Predicate<String> watches) {
        if (effect instanceof Effect.MessagesChanged changed) {
            put(new Subject(Kind.MESSAGES, changed.conversation(), ""), new Range(changed.first(), changed.last()));
        } else if (effect instanceof Effect.MuteChanged mute && watches.test(mute.peer())) {
            put(new Subject(Kind.MUTE, mute.conversation(), mute.peer()), Range.NONE);
        } else if (effect instanceof Effect.GroupChanged group) {
            put(new Subject(group.adminsOnly() ? Kind.GROUP_FOR_ADMINS : Kind.GROUP, group.group(), ""), Range.NONE);
            if (watches.test(group.peer())) {
                put(new Subject(Kind.GROUP, group.group(), group.peer()), Range.NONE);
            }
        }
    }

    private void put(Subject subject, Range range) {
        if (pending.size() < PENDING_MAX) {
            pending.merge(subject, range, Range::join);
        } else {
            overflowed.set(true);
        }
    }

    /** Sends the signals that are due. Returns false if changes were dropped since the last call. */
    boolean publish(LinearizableReads reads, Predicate<String> watches, BiConsumer<String, Signal> send) {
        sweeps++;
        resting.values().removeIf(until -> until <= sweeps);
        Map<Signal, List<Subject>> due = pending.keySet().stream()
                .filter(subject -> !resting.containsKey(subject))
                .collect(Collectors.groupingBy(ChangeSignals::signal));
        due.forEach((signal, subjects) -> subjects.stream()
                .flatMap(subject -> reads.read(view -> take(view, subject, watches)).stream())
                .distinct()
                .forEach(peer -> send.accept(peer, signal)));
        return !overflowed.getAndSet(false);
    }

    /** Removes a pending subject, and returns its recipients. */
    private List<String> take(StateView view, Subject subject, Predicate<String> watches) {
        Range range = Objects.requireNonNull(pending.remove(subject));
        if (!subject.peer().isEmpty()) {
            return List.of(subject.peer());
        }
        if (Conversations.isDirect(subject.conversation())) {
            return Conversations.sides(subject.conversation());
        }
        GroupView.Audience audience =
                view.groups().audience(subject.conversation(), subject.kind() == Kind.GROUP_FOR_ADMINS, watches);
        resting.put(subject, sweeps + audience.members() / Signals.SWEEP_MS);
        return subject.kind() == Kind.MESSAGES
                ? view.timelines().readers(audience.peers(), subject.conversation(), range.first(), range.last())
                : audience.peers();
    }

    private static Signal signal(Subject subject) {
        ChangedConversation conversation = ChangedConversation.newBuilder()
                .setConversation(subject.conversation())
                .build();
        return switch (subject.kind()) {
            case MESSAGES -> Signal.newBuilder().setChanged(conversation).build();
            case GROUP, GROUP_FOR_ADMINS ->
                Signal.newBuilder().setGroupChanged(conversation).build();
            case MUTE -> Signal.newBuilder().setMuteChanged(conversation).build();
        };
    }
}
