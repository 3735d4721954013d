package io.peerlink.server.edge.signal;

import io.peerlink.protocol.v1.ChangedConversation;
import io.peerlink.protocol.v1.Signal;
import io.peerlink.server.edge.protocol.SharedFrame;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.GroupView;
import io.peerlink.statemachine.StateView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Merges the changes of each conversation into one signal per sweep. A group then rests for a millisecond per member, because every member
 * answers the signal with a query. A channel counts only the members that get the signal from this router. One thread may add while another publishes.
 */
final class ChangeSignals {
    /** About 20 MiB with the longest names. */
    private static final int PENDING_MAX = 50_000;

    private static final int NEW_MESSAGES_REST_MS = 1_000;
    /** Examining this many peers costs about as much as one member's query. */
    private static final int EXAMINED_PER_MS = 10;

    private enum Kind {
        MESSAGES,
        TRIMMED,
        /** In a channel. */
        NEW_MESSAGES,
        GROUP,
        GROUP_FOR_ADMINS,
        MUTE,
        THREADS
    }

    /** @param peer the only recipient; empty for the conversation's participants */
    private record Subject(Kind kind, String conversation, String peer) {
        /** Returns the same value for all subjects that have the same signal. */
        Subject forEveryone() {
            return new Subject(kind == Kind.GROUP_FOR_ADMINS ? Kind.GROUP : kind, conversation, "");
        }
    }

    /**
     * Covers the changed messages.
     *
     * @param othersOnly true if only memberships have changed
     */
    private record Range(long first, long last, boolean othersOnly) {
        static final Range NONE = new Range(0, 0, false);
        static final Range MEMBERS = new Range(0, 0, true);

        Range join(Range other) {
            return new Range(Math.min(first, other.first), Math.max(last, other.last), othersOnly && other.othersOnly);
        }
    }

    /** The sessions that get signals. */
    interface Recipients {
        /** Includes every peer that watches. */
        Set<String> online();

        boolean watches(String peer);

        /** Returns true if the peer has a session that watches changes, and gets no pushes for this conversation. */
        boolean mustRead(String peer, String conversation);

        /** @param isPersonal true if the change concerns this peer in particular */
        void send(String peer, SharedFrame frame, boolean isPersonal);
    }

    private final Map<Subject, Range> pending = new ConcurrentHashMap<>();
    /** The sweep at which each resting subject may be signalled again. */
    private final Map<Subject, Long> resting = new HashMap<>();

    private final AtomicBoolean overflowed = new AtomicBoolean();
    private long sweeps;

    void add(Effect effect, Predicate<String> watches) {
        switch (effect) {
            case Effect.MessagesChanged changed ->
                put(
                        new Subject(Kind.MESSAGES, changed.conversation(), ""),
                        new Range(changed.first(), changed.last(), false));
            case Effect.Trimmed trimmed -> put(new Subject(Kind.TRIMMED, trimmed.conversation(), ""), Range.NONE);
            case Effect.ChannelAppended appended ->
                put(new Subject(Kind.NEW_MESSAGES, appended.channel(), ""), Range.NONE);
            case Effect.Mentioned mentioned
            when watches.test(mentioned.peer()) ->
                put(new Subject(Kind.NEW_MESSAGES, mentioned.channel(), mentioned.peer()), Range.NONE);
            case Effect.MuteChanged mute
            when watches.test(mute.peer()) -> put(new Subject(Kind.MUTE, mute.conversation(), mute.peer()), Range.NONE);
            case Effect.GroupChanged group -> {
                put(
                        new Subject(group.adminsOnly() ? Kind.GROUP_FOR_ADMINS : Kind.GROUP, group.group(), ""),
                        group.peer().isEmpty() ? Range.NONE : Range.MEMBERS);
                if (watches.test(group.peer())) {
                    put(new Subject(Kind.GROUP, group.group(), group.peer()), Range.NONE);
                }
            }
            default -> {}
        }
    }

    void addThreads(String peer, String conversation) {
        put(new Subject(Kind.THREADS, conversation, peer), Range.NONE);
    }

    private void put(Subject subject, Range range) {
        if (pending.size() < PENDING_MAX) {
            pending.merge(subject, range, Range::join);
        } else {
            overflowed.set(true);
        }
    }

    /** Sends the signals that are due. Returns false if changes were dropped since the last call. */
    boolean publish(LinearizableReads reads, Recipients recipients) {
        sweeps++;
        resting.values().removeIf(until -> until <= sweeps);
        pending.keySet().stream()
                .filter(subject -> !resting.containsKey(subject))
                .collect(Collectors.groupingBy(Subject::forEveryone))
                .forEach((merged, subjects) -> publish(reads, recipients, merged, subjects));
        return !overflowed.getAndSet(false);
    }

    private void publish(LinearizableReads reads, Recipients recipients, Subject merged, List<Subject> subjects) {
        Map<String, Boolean> othersOnlyByPeer = new HashMap<>();
        Set<String> personal = subjects.stream().map(Subject::peer).collect(Collectors.toSet());
        for (Subject subject : subjects) {
            Range range = Objects.requireNonNull(pending.remove(subject));
            reads.read(view -> audience(view, subject, range, recipients))
                    .forEach(peer -> othersOnlyByPeer.merge(peer, range.othersOnly(), Boolean::logicalAnd));
        }
        Map<Boolean, SharedFrame> frames = new HashMap<>();
        othersOnlyByPeer.forEach((peer, othersOnly) -> recipients.send(
                peer,
                frames.computeIfAbsent(
                        othersOnly, _ -> Watcher.frame(reads.read(view -> signal(view, merged, othersOnly)))),
                personal.contains(peer)));
    }

    /** Returns the recipients of a subject, and lets it rest. */
    private List<String> audience(StateView view, Subject subject, Range range, Recipients recipients) {
        if (!subject.peer().isEmpty()) {
            if (subject.kind() != Kind.NEW_MESSAGES) {
                return List.of(subject.peer());
            }
            resting.put(subject, sweeps + NEW_MESSAGES_REST_MS / Signals.SWEEP_MS);
            return view.channels().hasMember(subject.conversation(), subject.peer())
                    ? List.of(subject.peer())
                    : List.of();
        }
        if (Conversations.isDirect(subject.conversation())) {
            return Conversations.sides(subject.conversation());
        }
        Predicate<String> watches = subject.forEveryone().kind() == Kind.GROUP
                ? recipients::watches
                : peer -> recipients.mustRead(peer, subject.conversation());
        GroupView.Audience audience = view.groups()
                .audience(
                        subject.conversation(), subject.kind() == Kind.GROUP_FOR_ADMINS, recipients.online(), watches);
        resting.put(subject, sweeps + restMs(subject.kind(), audience) / Signals.SWEEP_MS);
        return subject.kind() == Kind.MESSAGES
                ? view.timelines().readers(audience.peers(), subject.conversation(), range.first(), range.last())
                : audience.peers();
    }

    private static int restMs(Kind kind, GroupView.Audience audience) {
        int restMs = audience.channel()
                ? Math.max(audience.peers().size(), audience.examined() / EXAMINED_PER_MS)
                : audience.examined();
        return kind == Kind.NEW_MESSAGES ? Math.max(NEW_MESSAGES_REST_MS, restMs) : restMs;
    }

    private static Signal signal(StateView view, Subject subject, boolean othersOnly) {
        ChangedConversation conversation = ChangedConversation.newBuilder()
                .setConversation(subject.conversation())
                .setOthersOnly(othersOnly)
                .setLastSequence(
                        subject.kind() == Kind.NEW_MESSAGES ? view.channels().lastSequence(subject.conversation()) : 0)
                .build();
        return switch (subject.kind()) {
            case MESSAGES, TRIMMED, NEW_MESSAGES ->
                Signal.newBuilder().setChanged(conversation).build();
            case GROUP, GROUP_FOR_ADMINS ->
                Signal.newBuilder().setGroupChanged(conversation).build();
            case THREADS -> Signal.newBuilder().setThreadsChanged(conversation).build();
            case MUTE -> Signal.newBuilder().setMuteChanged(conversation).build();
        };
    }
}
