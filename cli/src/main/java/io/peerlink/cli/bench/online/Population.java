package io.peerlink.cli.bench.online;

import io.peerlink.cli.bench.user.User;
import io.peerlink.cli.bench.user.UserEvents;
import io.peerlink.cli.bench.user.UserLoop;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** All users of a run. It starts them, makes them chat, and records their events. Call it only on the {@link UserLoop}. */
final class Population {
    /** Limits only the first attach. After a fault, users return as fast as their backoff allows. */
    private static final int ATTACHING_MAX = 100;

    private final List<User> users = new ArrayList<>();
    private final MessageLedger messages = new MessageLedger();
    private final SessionLedger sessions;
    /** Seeded, so that runs with the same options have the same conversations. */
    private final Random random = new Random(1);

    private int started;
    private int joined;
    private int gaveUp;
    private long longestLagNanos;
    private Optional<String> firstError = Optional.empty();

    Population(UserLoop loop, int size, List<String> addresses, JwtIssuer issuer) {
        sessions = new SessionLedger(size);
        for (int i = 0; i < size; i++) {
            // The first choices are spread evenly. The others are random, so that a router's users do not all move to
            // the same one.
            List<String> order = new ArrayList<>(addresses);
            Collections.rotate(order, -i);
            Collections.shuffle(order.subList(1, order.size()), random);
            String name = "user-" + i;
            users.add(loop.newUser(name, issuer.tokenOf(name), order, new Recorder(i)));
        }
    }

    /** Starts the next users. Each first attach starts another one. */
    void attach() {
        while (started < users.size() && started - joined < ATTACHING_MAX) {
            users.get(started++).start();
        }
    }

    /** Sends one message from a random user to another. */
    void chat(long dueNanos, boolean measured) {
        if (measured) {
            longestLagNanos = Math.max(longestLagNanos, System.nanoTime() - dueNanos);
        }
        int from = random.nextInt(users.size());
        int to = (from + 1 + random.nextInt(users.size() - 1)) % users.size();
        users.get(from).send(users.get(to).name(), messages.scheduled(from, to, dueNanos, measured));
    }

    void beginFault() {
        messages.beginFault();
        sessions.beginFault();
    }

    void stop() {
        users.forEach(User::stop);
    }

    /** Returns how many users have attached at least once. */
    int joined() {
        return joined;
    }

    /** Returns how many users were refused permanently. */
    int gaveUp() {
        return gaveUp;
    }

    /** Returns the longest time by which a measured send started late. */
    long longestLagMs() {
        return TimeUnit.NANOSECONDS.toMillis(longestLagNanos);
    }

    /** Describes the first failure, or else why some user has no session at one of these addresses. */
    Optional<String> problem(List<String> serving) {
        return firstError.or(() -> sessions.absentFrom(serving)
                .mapToObj(users::get)
                .map(user -> user.name() + " is offline; its last error: " + user.lastError())
                .findFirst());
    }

    MessageLedger messages() {
        return messages;
    }

    SessionLedger sessions() {
        return sessions;
    }

    private final class Recorder implements UserEvents {
        private final int user;
        private boolean hasJoined;

        Recorder(int user) {
            this.user = user;
        }

        @Override
        public void attached(String address) {
            sessions.attached(user, address, System.nanoTime());
            if (!hasJoined) {
                hasJoined = true;
                joined++;
                attach();
            }
        }

        @Override
        public void disconnected() {
            sessions.disconnected(user, System.nanoTime());
        }

        @Override
        public void acknowledged(int message) {
            messages.acknowledged(message);
        }

        @Override
        public void received(int message) {
            messages.received(user, message, System.nanoTime());
        }

        @Override
        public void sendFailed(String reason) {
            messages.failed();
            recordError("could not send: " + reason);
        }

        @Override
        public void gaveUp(String reason) {
            gaveUp++;
            recordError("was refused: " + reason);
        }

        private void recordError(String what) {
            if (firstError.isEmpty()) {
                firstError = Optional.of(users.get(user).name() + " " + what);
            }
        }
    }
}
