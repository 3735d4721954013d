package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.GoverningEvents;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tracks whether each user is certainly suspended or certainly active. The changes of one user must not overlap. An attempt with an unknown
 * outcome can take effect at any later time, even if its retry was acknowledged. The opposite state is then never certain again.
 */
final class Suspensions {
    enum State {
        ACTIVE,
        SUSPENDED,
        UNCERTAIN
    }

    private static final class User {
        private State state = State.ACTIVE;
        private final Set<State> delayed = EnumSet.noneOf(State.class);
        /** The open requests that began in the current state. */
        private final Set<Long> requests = new HashSet<>();

        private void enter(State next) {
            state = next;
            requests.clear();
        }
    }

    private final Map<Integer, User> users = new HashMap<>();

    void on(Event event) {
        switch (event.kind()) {
            case SUSPENSION_INVOKED -> user(event).enter(State.UNCERTAIN);
            case SUSPENSION_ENDED -> changed(user(event), event);
            case USER_INVOKED -> user(event).requests.add(event.number());
            case USER_ANSWERED -> user(event).requests.remove(event.number());
            default -> {}
        }
    }

    private static void changed(User user, Event event) {
        State target = GoverningEvents.suspends(event) ? State.SUSPENDED : State.ACTIVE;
        if (GoverningEvents.isAmbiguous(event)) {
            user.delayed.add(target);
        }
        if (GoverningEvents.isAcknowledged(event) && EnumSet.of(target).containsAll(user.delayed)) {
            user.enter(target);
        }
    }

    /** Returns the user's state during the whole request that this event ends. */
    State during(Event answered) {
        User user = user(answered);
        return user.requests.contains(answered.number()) ? user.state : State.UNCERTAIN;
    }

    private User user(Event event) {
        return users.computeIfAbsent(event.other(), any -> new User());
    }
}
