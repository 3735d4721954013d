package io.peerlink.integration.torture.history;

import java.util.List;

/** Encodes and decodes the records about readiness. In each of them, {@code other} is the router's position, counted from 1. */
public final class ReadinessEvents {
    private static final List<Answer> ANSWERS = List.of(Answer.values());

    /** The result of one request for {@code /readyz}. */
    public enum Answer {
        /** The router did not respond, or was not asked. */
        NONE,
        UNREADY,
        /** A follower or a listener passed. */
        READY_FOLLOWER,
        READY_LEADER;

        public boolean isReady() {
            return this == READY_FOLLOWER || this == READY_LEADER;
        }
    }

    private ReadinessEvents() {}

    public static Event checked(int router, Answer answer) {
        return Event.of(Kind.READINESS, Op.NONE, -1, 0, 0).other(router).code(ANSWERS.indexOf(answer));
    }

    public static Event barrierPassed(int router) {
        return Event.of(Kind.BARRIER_PASSED, Op.NONE, -1, 0, 0).other(router);
    }

    public static Answer answer(Event checked) {
        return ANSWERS.get(checked.code());
    }
}
