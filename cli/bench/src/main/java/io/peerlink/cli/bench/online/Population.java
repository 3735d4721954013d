package io.peerlink.cli.bench.online;

import io.peerlink.cli.bench.user.User;
import io.peerlink.cli.bench.user.UserEvents;
import io.peerlink.cli.bench.user.UserLoop;
import io.peerlink.protocol.v1.CreateGroup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** All users of a run. It starts them, makes them chat, and records their events. Call it only on the {@link UserLoop}. */
final class Population {
    /** Limits only the first attach. After a fault, users return as fast as their backoff allows. */
    private static final int ATTACHING_MAX = 100;

    private static final String ANNOUNCEMENTS = "announcements";

    private final List<User> users = new ArrayList<>();
    private final MessageLedger messages = new MessageLedger();
    private final SessionLedger sessions;
    private final OnlinePlan plan;
    private final GroupSetup groups = new GroupSetup(users);
    /** Seeded, so that runs with the same options have the same conversations. */
    private final Random random = new Random(1);

    private Optional<StormLedger> storm = Optional.empty();
    private int started;
    private int joined;
    private int gaveUp;
    private int openQueries;
    private long longestLagNanos;
    private Optional<String> firstError = Optional.empty();

    Population(UserLoop loop, OnlinePlan plan, List<String> addresses, JwtIssuer issuer) {
        this.plan = plan;
        int size = plan.users();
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

    void createGroups() {
        for (int first = 0; plan.groupSize() > 0 && first < users.size(); first += plan.groupSize()) {
            groups.add(CreateGroup.newBuilder().setGroup(groupOf(first)), first, plan.groupSize());
        }
        if (plan.announce() > 0) {
            groups.add(CreateGroup.newBuilder().setGroup(ANNOUNCEMENTS).setAnnouncements(true), 0, plan.announce());
        }
    }

    int missingMemberships() {
        return groups.missing();
    }

    private String groupOf(int user) {
        return "group-" + user / plan.groupSize();
    }

    /** Returns the number of the announcement. */
    int announce() {
        int message = messages.scheduled(0, 0, plan.announce(), System.nanoTime(), false);
        users.get(0).send(ANNOUNCEMENTS, message);
        return message;
    }

    /** Lets a random user read its group's history. */
    void query() {
        int user = ThreadLocalRandom.current().nextInt(users.size());
        openQueries++;
        users.get(user).readHistory(groupOf(user), failure -> {
            openQueries--;
            firstError = firstError.or(() -> failure.map(reason -> "a query failed: " + reason));
        });
    }

    int openQueries() {
        return openQueries;
    }

    /** Sends one message from a random user to another, or to its group. */
    void chat(long dueNanos, boolean measured) {
        if (measured) {
            longestLagNanos = Math.max(longestLagNanos, System.nanoTime() - dueNanos);
        }
        int from = random.nextInt(users.size());
        if (plan.groupSize() > 0) {
            users.get(from)
                    .send(
                            groupOf(from),
                            messages.scheduled(
                                    from, from - from % plan.groupSize(), plan.groupSize(), dueNanos, measured));
            return;
        }
        int to = (from + 1 + random.nextInt(users.size() - 1)) % users.size();
        users.get(from).send(users.get(to).name(), messages.scheduled(from, to, dueNanos, measured));
    }

    void beginFault() {
        messages.beginFault();
        sessions.beginFault();
    }

    /** Breaks the connections of the storm's users. */
    void beginStorm() {
        storm = Optional.of(new StormLedger(plan.stormUsers(), System.nanoTime()));
        users.subList(0, plan.stormUsers()).forEach(User::loseConnection);
    }

    Optional<StormLedger.Figures> stormFigures() {
        return storm.map(ledger -> ledger.figures(System.nanoTime()));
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
        public void connecting() {
            storm.ifPresent(ledger -> ledger.connecting(user));
        }

        @Override
        public void attached(String address) {
            storm.ifPresent(ledger -> ledger.attached(user, System.nanoTime()));
            sessions.attached(user, address, System.nanoTime());
            if (!hasJoined) {
                hasJoined = true;
                joined++;
                attach();
            }
        }

        @Override
        public void disconnected() {
            storm.ifPresent(ledger -> ledger.disconnected(user, System.nanoTime()));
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
