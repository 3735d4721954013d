package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.check.Suspensions.State;
import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.GoverningEvents;
import io.peerlink.integration.torture.history.GoverningEvents.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts the suspensions and the managed group's traffic. A user's request counts only if I37 permits no other answer. */
public final class GoverningCounts {
    private static final int MINIMUM = 3;

    private final Map<Integer, Long> refusedByRouter = new TreeMap<>();
    private final Map<Integer, Long> acceptedByRouter = new TreeMap<>();
    private long suspensions;
    private long restorations;
    private long ambiguous;
    private long fromUsers;
    private long fromBackEnd;
    private long received;
    private long listed;
    private long followed;

    GoverningCounts() {}

    void on(Event event, Ledger before) {
        switch (event.kind()) {
            case SUSPENSION_ENDED -> {
                ambiguous += GoverningEvents.isAmbiguous(event) ? 1 : 0;
                if (GoverningEvents.isAcknowledged(event)) {
                    suspensions += GoverningEvents.suspends(event) ? 1 : 0;
                    restorations += GoverningEvents.suspends(event) ? 0 : 1;
                }
            }
            case USER_ANSWERED -> {
                State state = before.suspensions().during(event);
                Answer answer = GoverningEvents.answer(event);
                if (state == State.SUSPENDED && answer == Answer.SUSPENDED) {
                    refusedByRouter.merge((int) event.place(), 1L, Long::sum);
                } else if (state == State.ACTIVE && answer == Answer.ACCEPTED) {
                    acceptedByRouter.merge((int) event.place(), 1L, Long::sum);
                }
            }
            case MANAGED_SENT -> {
                fromBackEnd += event.other() == GoverningEvents.BACK_END ? 1 : 0;
                fromUsers += event.other() == GoverningEvents.BACK_END ? 0 : 1;
            }
            case MANAGED_RECEIVED -> received++;
            case MANAGED_LISTED -> listed++;
            case ROOM_STORED -> followed++;
            default -> {}
        }
    }

    /** Lists the operations that were too rare for the run to prove anything. */
    public List<String> missing(int routers) {
        List<String> missing = new ArrayList<>();
        Traffic.require(missing, suspensions, "suspensions", MINIMUM);
        Traffic.require(missing, restorations, "restorations", MINIMUM);
        Traffic.requireOnEach(missing, refusedByRouter, "refused requests of suspended users", routers);
        Traffic.requireOnEach(missing, acceptedByRouter, "accepted requests of active users", routers);
        Traffic.require(missing, fromUsers, "managed messages from users", MINIMUM);
        Traffic.require(missing, fromBackEnd, "managed messages from the back end", MINIMUM);
        Traffic.require(missing, received, "managed messages received", MINIMUM);
        Traffic.require(missing, listed, "peers in states of the managed group", MINIMUM);
        return missing;
    }

    /** Like {@link #missing}, and also covers what only a finished run has recorded. */
    public List<String> missingAtEnd(int routers) {
        List<String> missing = missing(routers);
        Traffic.require(missing, followed, "items in followed rooms", MINIMUM);
        return missing;
    }

    @Override
    public String toString() {
        return "governing: " + suspensions + " suspensions, " + restorations + " restorations, " + ambiguous
                + " with an unknown attempt; by router, refused while suspended " + refusedByRouter
                + ", accepted while active " + acceptedByRouter + "; " + fromUsers + " messages from users, "
                + fromBackEnd + " from the back end, " + received + " received; " + listed + " peers in states; "
                + followed + " items in followed rooms";
    }
}
