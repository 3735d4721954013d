package io.peerlink.cli.bench.training;

import io.peerlink.cli.bench.online.JwtIssuer;
import io.peerlink.cli.bench.support.Pacer;
import io.peerlink.cli.bench.user.Protocol;
import io.peerlink.cli.bench.user.User;
import io.peerlink.cli.bench.user.UserEvents;
import io.peerlink.cli.bench.user.UserLoop;
import io.peerlink.cli.local.Polling;
import io.peerlink.client.RouterTrust;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * WebSocket users that log in with JWTs and exchange direct messages, with receipts, confirmations and pings. The phases are bounded by
 * time, so a slow machine serves fewer users instead of taking longer. The mutable fields belong to the {@link UserLoop}.
 */
final class ChatLoad implements AutoCloseable {
    /** Fits a limit of 1,024 file descriptors, which some container builds have. */
    private static final int ONLINE_MAX = 400;

    private static final int LOGINS_AT_ONCE = 50;
    private static final int MESSAGES_PER_SECOND = 200;
    private static final int MESSAGES_PER_RECONNECT = 10;

    private final UserLoop loop = new UserLoop(Protocol.WEBSOCKET, RouterTrust.plainText(), 1);
    private final JwtIssuer issuer;
    private final Duration timeout;
    private final Random random = new Random(1);
    /** The users that have logged in and not left, oldest first. */
    private final List<User> online = new ArrayList<>();

    /** Where new users connect, in turn. It is empty outside a wave of logins. */
    private List<String> addresses = List.of();

    private int created;
    private int loggingIn;
    private int sent;
    private int received;
    private @Nullable String refusal;

    /** @param timeout how long to wait for the last logins of a wave, and for a first delivery */
    ChatLoad(JwtIssuer issuer, Duration timeout) {
        this.issuer = issuer;
        this.timeout = timeout;
    }

    /** Logs in new users as fast as the routers accept them. Beyond {@link #ONLINE_MAX}, the oldest users leave. */
    void logIn(List<String> webAddresses, Duration time) throws InterruptedException {
        loop.execute(() -> {
            addresses = webAddresses;
            for (int i = 0; i < LOGINS_AT_ONCE; i++) {
                logInNext();
            }
        });
        Thread.sleep(time.toMillis());
        loop.execute(() -> addresses = List.of());
        await("the users' logins", () -> loggingIn == 0);
    }

    /** Lets random users chat, ping and reconnect. Call {@link #logIn} first. */
    void chat(Duration time) throws InterruptedException {
        int before = loop.call(() -> received);
        try (Pacer pacer = new Pacer(MESSAGES_PER_SECOND, due -> loop.execute(this::chatOnce))) {
            Thread.sleep(time.toMillis());
            pacer.stop();
        }
        await("a chat message", () -> received > before);
    }

    private void logInNext() {
        if (!addresses.isEmpty()) {
            loggingIn++;
            new Member("chatter-" + created, addresses.get(created % addresses.size())).user.start();
            created++;
        }
    }

    /** The pings are explicit, because a user's own are too rare for a run of seconds. */
    private void chatOnce() {
        anyUser().send(anyUser().name(), sent++);
        anyUser().ping();
        if (sent % MESSAGES_PER_RECONNECT == 0) {
            anyUser().loseConnection();
        }
    }

    private User anyUser() {
        return online.get(random.nextInt(online.size()));
    }

    private void await(String what, BooleanSupplier condition) throws InterruptedException {
        Polling.until(what, timeout, () -> loop.call(() -> refusal != null || condition.getAsBoolean()));
        if (loop.call(() -> refusal != null)) {
            throw new IllegalStateException("the routers refused a user of the training run: " + refusal);
        }
    }

    @Override
    public void close() {
        loop.execute(() -> online.forEach(User::stop));
        loop.close();
    }

    private final class Member implements UserEvents {
        private final User user;
        private boolean hasLoggedIn;

        Member(String name, String address) {
            user = loop.newUser(name, issuer.tokenOf(name), List.of(address), this);
        }

        @Override
        public void attached(String address) {
            if (hasLoggedIn) {
                return;
            }
            hasLoggedIn = true;
            loggingIn--;
            online.add(user);
            if (online.size() > ONLINE_MAX) {
                online.remove(0).stop();
            }
            logInNext();
        }

        @Override
        public void received(int message) {
            received++;
        }

        @Override
        public void gaveUp(String reason) {
            refusal = reason;
        }

        @Override
        public void connecting() {}

        @Override
        public void disconnected() {}

        @Override
        public void acknowledged(int message) {}

        /** A single failure does not matter to the training. {@link #chat} fails if no message arrives. */
        @Override
        public void sendFailed(String reason) {}
    }
}
