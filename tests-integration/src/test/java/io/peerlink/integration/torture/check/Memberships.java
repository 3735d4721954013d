package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.Names;
import io.peerlink.integration.torture.history.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Derives from requests and outcomes when each peer was certainly, possibly or certainly not a member of each group. */
final class Memberships {
    /** One period of membership. An event that never happened has the time {@link Sent#NEVER}. */
    private static final class Stay {
        private final long joinAsked;
        private long joined = Sent.NEVER;
        private long leaveAsked = Sent.NEVER;
        private long left = Sent.NEVER;

        private Stay(long joinAsked) {
            this.joinAsked = joinAsked;
        }

        /** Returns true if the peer was certainly a member throughout the interval. */
        private boolean covers(long from, long to) {
            return joined < from && leaveAsked > to;
        }

        /** Returns true if the peer may have been a member at some time in the interval. */
        private boolean touches(long from, long to) {
            return joinAsked < to && left > from;
        }
    }

    private final Map<Integer, Map<Integer, List<Stay>>> groups = new TreeMap<>();
    private final LongIndex<Stay> joining = new LongIndex<>();
    private final LongIndex<List<Stay>> leaving = new LongIndex<>();

    private List<Stay> stays(int conversation, int peer) {
        return groups.computeIfAbsent(conversation, any -> new TreeMap<>())
                .computeIfAbsent(peer, any -> new ArrayList<>());
    }

    void on(Event event) {
        boolean leave = event.op() == Op.LEAVE;
        if (!leave && event.op() != Op.JOIN && event.op() != Op.CREATE) {
            return;
        }
        List<Stay> stays = stays(event.conversation(), event.peer());
        long key = Ledger.key(event.peer(), event.life(), event.number());
        switch (event.kind()) {
            case INVOKE -> {
                if (leave) {
                    List<Stay> running = stays.stream()
                            .filter(stay -> stay.leaveAsked == Sent.NEVER)
                            .toList();
                    running.forEach(stay -> stay.leaveAsked = event.nanos());
                    leaving.put(key, running);
                } else {
                    Stay stay = new Stay(event.nanos());
                    stays.add(stay);
                    joining.put(key, stay);
                }
            }
            case OK -> accepted(event, key);
            case FAIL -> refused(stays, key);
            default -> {}
        }
    }

    private void accepted(Event event, long key) {
        Stay joined = joining.get(key);
        if (joined != null) {
            joined.joined = event.nanos();
        }
        List<Stay> ended = leaving.get(key);
        if (ended != null) {
            // A join without an outcome may still take effect, so its membership stays possible indefinitely.
            ended.stream().filter(stay -> stay.joined != Sent.NEVER).forEach(stay -> stay.left = event.nanos());
        }
    }

    private void refused(List<Stay> stays, long key) {
        Stay never = joining.get(key);
        if (never != null) {
            stays.remove(never);
        }
        List<Stay> goOn = leaving.get(key);
        if (goOn != null) {
            goOn.forEach(stay -> stay.leaveAsked = Sent.NEVER);
        }
    }

    private List<Stay> known(int conversation, int peer) {
        return groups.getOrDefault(conversation, Map.of()).getOrDefault(peer, List.of());
    }

    boolean wasMember(int group, int peer, long from, long to) {
        return known(group, peer).stream().anyMatch(stay -> stay.covers(from, to));
    }

    boolean mayHaveBeenMember(int group, int peer, long from, long to) {
        return known(group, peer).stream().anyMatch(stay -> stay.touches(from, to));
    }

    /** Returns true if the peer may have left the group in the interval. */
    boolean mayHaveLeft(int group, int peer, long from, long to) {
        return known(group, peer).stream().anyMatch(stay -> stay.leaveAsked < to && stay.left > from);
    }

    /** Whether the peer asked to leave the group before this time. */
    boolean askedToLeaveBefore(int group, int peer, long nanos) {
        return known(group, peer).stream().anyMatch(stay -> stay.leaveAsked < nanos);
    }

    /** Returns true if the peer must receive the message. For a group, it must be a member from before the send to the end of the run. */
    boolean isOwed(Sent message, int peer) {
        if (!Names.isGroup(message.conversation)) {
            return Names.otherOf(message.conversation, message.sender) == peer;
        }
        return peer != message.sender && wasMember(message.conversation, peer, message.invoked, Sent.NEVER - 1);
    }

    /** Returns true if the peer is certainly a recipient. */
    boolean isOwedOrGiven(Sent message, Lane lane) {
        return lane.presentedAt(message.place) != 0 || isOwed(message, lane.receiver);
    }

    /** Whether the peer may be given the message. */
    boolean mayReceive(Sent message, int peer) {
        if (!Names.isGroup(message.conversation)) {
            return Names.otherOf(message.conversation, message.sender) == peer;
        }
        return peer != message.sender
                && mayHaveBeenMember(message.conversation, peer, message.invoked, message.accepted);
    }

    /** Returns every peer that ever asked to join the group, or the two peers of a direct conversation. */
    Iterable<Integer> candidates(int conversation, int sender) {
        return Names.isGroup(conversation)
                ? groups.getOrDefault(conversation, Map.of()).keySet()
                : List.of(Names.otherOf(conversation, sender));
    }
}
