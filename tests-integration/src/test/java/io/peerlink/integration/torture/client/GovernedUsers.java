package io.peerlink.integration.torture.client;

import com.google.gson.JsonObject;
import io.peerlink.client.admin.OperatorToken;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.torture.client.GovernedGroup.Caller;
import io.peerlink.integration.torture.history.GoverningEvents;
import io.peerlink.integration.torture.history.HistoryWriter;
import io.peerlink.integration.torture.nemesis.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * An issuer's users, who talk in a managed group while their back end sends, and suspends and restores them. They run in the harness's
 * process. A new user replaces one whose suspension or restoration had an unknown outcome, because that attempt may still take effect.
 */
public final class GovernedUsers implements AutoCloseable {
    private static final String ISSUER_NAME = "torture";
    private static final TestIssuer ISSUER = new TestIssuer(ISSUER_NAME);
    private static final String ISSUER_PATH = "/v1/issuers/" + ISSUER_NAME;
    private static final int SEATS = 3;
    private static final int ROUNDS_PER_ROUTER = 4;
    private static final Duration PACE = Duration.ofMillis(400);
    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(60);
    /** Longer than any clock jump. */
    private static final Duration JWT_LIFETIME = Duration.ofDays(365);

    private final ClientSettings settings;
    private final HistoryWriter history;
    private final GovernedGroup group;
    private final Caller backEnd;
    private final AtomicInteger users = new AtomicInteger();
    /** The users that {@link #govern} changes. Only its thread removes one, and so hands it back to the user's own thread. */
    private final List<User> governed = new CopyOnWriteArrayList<>();

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<CompletableFuture<Void>> tasks = new ArrayList<>();
    private volatile boolean running = true;
    private volatile long stoppedAt;

    private static final class User {
        private final int number;
        private final String jwt;
        private boolean suspended;

        private User(int number) {
            this.number = number;
            jwt = ISSUER.valid(GovernedGroup.userName(number), JWT_LIFETIME);
        }
    }

    /** Registers the back end, and creates its group. */
    public GovernedUsers(ClientSettings settings, HistoryWriter history, OperatorToken token) {
        this.settings = settings;
        this.history = history;
        group = new GovernedGroup(history);
        backEnd = new Caller(GoverningEvents.BACK_END, api("", 0));
        backEnd.api().authenticate(GovernedGroup.BACK_END);
        api(token.secret(), 0)
                .put("/v1/peers/" + GovernedGroup.BACK_END + "/grant", "{\"issuer\":\"" + ISSUER_NAME + "\"}")
                .require();
        backEnd.api().put(ISSUER_PATH + "/groups/" + GovernedGroup.NAME, "{}").require();
    }

    /** Returns the routers' configuration of the issuer. The users never reach the rate limit, but every replica must count alike. */
    public static String config() {
        return ISSUER.config("isolated = true, sends-per-minute = 6000") + "\n";
    }

    private HttpApi api(String token, int firstRouter) {
        HttpApi api = new HttpApi(settings, firstRouter, router -> {});
        api.useToken(token);
        return api;
    }

    public void start() {
        CompletableFuture<Void> governing = CompletableFuture.runAsync(this::govern, threads);
        tasks.add(governing);
        tasks.add(CompletableFuture.runAsync(this::announce, threads));
        for (int seat = 0; seat < SEATS; seat++) {
            int router = seat;
            tasks.add(CompletableFuture.runAsync(() -> occupy(router, governing), threads));
        }
    }

    private void govern() {
        Random random = new Random(settings.seed());
        for (int round = 0; running; round++) {
            if (!governed.isEmpty()) {
                toggle(governed.get(round % governed.size()), random, round);
            }
            pause();
        }
    }

    private void announce() {
        while (running) {
            group.send(backEnd);
            group.receive(backEnd, "200ms");
            pause();
        }
    }

    /** Changes the user once or twice. A request of the user follows at once, so it can reach a router that has not applied the change. */
    private void toggle(User user, Random random, int router) {
        boolean certain = change(user, !user.suspended) && (random.nextInt(4) > 0 || change(user, !user.suspended));
        Caller caller = new Caller(user.number, api(user.jwt, router + random.nextInt(2)));
        if (random.nextBoolean()) {
            group.send(caller);
        } else {
            group.readMembers(caller);
        }
        if (!certain) {
            governed.remove(user);
        }
    }

    /** Returns true if the change was acknowledged, and no attempt of it can take effect later. */
    private boolean change(User user, boolean suspended) {
        history.append(GoverningEvents.changing(user.number));
        HttpApi.Result result = backEnd.api().put(path(user), "{\"suspended\":" + suspended + "}");
        history.append(GoverningEvents.changed(user.number, suspended, result.isAccepted(), result.ambiguous()));
        user.suspended = suspended;
        return OutboxWorkload.accepted(result).isPresent() && !result.ambiguous();
    }

    private static String path(User user) {
        return ISSUER_PATH + "/users/" + GovernedGroup.userName(user.number);
    }

    /** Runs one user after another. Each starts at this router. */
    private void occupy(int router, CompletableFuture<Void> governing) {
        while (running && !governing.isDone()) {
            User user = admit();
            Caller caller = new Caller(user.number, api(user.jwt, router));
            for (int round = 1; governed.contains(user) && !governing.isDone(); round++) {
                group.send(caller).ifPresent(sequence -> group.readStatus(caller, sequence));
                group.receive(caller, "200ms");
                if (round % ROUNDS_PER_ROUTER == 0) {
                    caller.api().moveToNextRouter();
                }
                pause();
            }
            retire(user, caller);
        }
    }

    private User admit() {
        User user = new User(users.incrementAndGet());
        String members = "{\"members\":[\"" + GovernedGroup.userName(user.number) + "\"]}";
        insist(() -> OutboxWorkload.accepted(backEnd.api().put(path(user), "{}")));
        insist(() ->
                OutboxWorkload.accepted(backEnd.api().put(ISSUER_PATH + "/groups/" + GovernedGroup.NAME, members)));
        history.append(GoverningEvents.joined(user.number));
        governed.add(user);
        return user;
    }

    /** Restores the user, and removes it once it has received a later message than all that it is owed. */
    private void retire(User user, Caller caller) {
        history.append(GoverningEvents.leaving(user.number));
        long last = insist(() -> group.send(backEnd));
        boolean drained = false;
        while (!drained && !isOverdue()) {
            Optional<List<JsonObject>> page = group.receive(caller, "1s");
            if (page.isEmpty()) {
                // A delayed suspension can also follow the restoration.
                change(user, false);
            }
            drained = page.orElse(List.of()).stream()
                    .anyMatch(item ->
                            GovernedGroup.isMessage(item) && HttpApi.id(item).sequence() >= last);
        }
        HttpApi.Result removed = backEnd.api()
                .delete("/v1/groups/" + GovernedGroup.NAME + "/members/" + GovernedGroup.userName(user.number));
        if (!(removed.ambiguous() && removed.isRefusedAs("PEER_NOT_A_MEMBER"))) {
            OutboxWorkload.accepted(removed);
        }
    }

    private <T> T insist(Supplier<Optional<T>> request) {
        Optional<T> response = request.get();
        while (response.isEmpty() && !isOverdue()) {
            response = request.get();
        }
        return response.orElseThrow(
                () -> new Waiting.WaitTimeoutException("a router answers the back end", DRAIN_LIMIT));
    }

    private boolean isOverdue() {
        return !running && System.nanoTime() - stoppedAt > DRAIN_LIMIT.toNanos();
    }

    private void pause() {
        Waiting.isMetWithin(settings.paced(PACE), () -> !running);
    }

    /** Stops the changes. Each user then reads the rest of its inbox. */
    public void stop() {
        stoppedAt = System.nanoTime();
        running = false;
    }

    /** Waits for the users, and records the back end's inbox and the group's history. */
    public void finish() {
        tasks.forEach(CompletableFuture::join);
        Waiting.until(
                "the back end's inbox is empty",
                DRAIN_LIMIT,
                () -> group.receive(backEnd, "500ms").filter(List::isEmpty).isPresent());
        group.recordHistory(backEnd.api());
    }

    @Override
    public void close() {
        stop();
        threads.shutdownNow();
    }
}
