package io.peerlink.integration.sdk.scenarios;

import com.google.gson.JsonObject;
import io.peerlink.client.ChannelWatch;
import io.peerlink.client.DeliveryTracker;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.Job;
import io.peerlink.client.JobStatus;
import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.QueueOptions;
import io.peerlink.client.SubscribeOptions;
import io.peerlink.client.WorkOptions;
import io.peerlink.client.Worker;
import io.peerlink.client.identity.ApiToken;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs steps with the Java SDK. */
final class JavaDriver implements Driver {
    private final List<String> servers;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, Peer> peers = new ConcurrentHashMap<>();

    JavaDriver(List<String> servers) {
        this.servers = servers;
    }

    @Override
    public CompletableFuture<String> start(JsonObject step) {
        Peer peer = peers.computeIfAbsent(
                text(step, "token"),
                token -> new Peer(PeerLinkClient.builder()
                        .servers(servers)
                        .token(ApiToken.of(token))
                        .requestTimeout(time(step, "patience"))
                        .build()));
        return CompletableFuture.supplyAsync(() -> peer.run(step), threads).exceptionally(failure -> {
            Throwable cause = Objects.requireNonNull(failure.getCause());
            return "!"
                    + (cause instanceof PeerLinkException error
                            ? error.category()
                            : cause.getClass().getSimpleName());
        });
    }

    @Override
    public void close() {
        peers.values().forEach(peer -> peer.finish.complete(null));
        CompletableFuture.allOf(peers.values().stream()
                        .map(peer -> peer.client.closeAsync())
                        .toArray(CompletableFuture<?>[]::new))
                .join();
        threads.shutdownNow();
    }

    private static String text(JsonObject step, String option) {
        return step.has(option) ? step.get(option).getAsString() : "";
    }

    private static Duration time(JsonObject step, String option) {
        return Duration.ofMillis(step.get(option).getAsLong());
    }

    private static OutgoingMessage message(JsonObject step) {
        OutgoingMessage message = OutgoingMessage.text(text(step, "target"), text(step, "text"));
        message = step.has("ttl") ? message.withTtl(time(step, "ttl")) : message;
        message = step.has("once") ? message.withIdempotencyKey(text(step, "once")) : message;
        return step.has("key") ? message.withOrderKey(text(step, "key")) : message;
    }

    private static final class Peer {
        private final PeerLinkClient client;
        private final List<String> calls = new CopyOnWriteArrayList<>();
        private final CompletableFuture<Worker> worker = new CompletableFuture<>();
        private final CompletableFuture<Void> finish = new CompletableFuture<>();
        private volatile @Nullable ChannelWatch watch;

        Peer(PeerLinkClient client) {
            this.client = client;
        }

        String run(JsonObject step) {
            String target = text(step, "target");
            return switch (text(step, "verb")) {
                case "send" -> client.send(message(step)).id().toString();
                case "request" ->
                    client.request(message(step), time(step, "timeout")).text();
                case "state" ->
                    client.status(MessageId.parse(target))
                            .join()
                            .recipients()
                            .get(0)
                            .state()
                            .name();
                case "job" -> {
                    JobStatus job =
                            client.status(MessageId.parse(target)).join().job().orElseThrow();
                    yield job.state()
                            + job.history().stream()
                                    .map(each -> " " + each.result())
                                    .collect(Collectors.joining());
                }
                case "calls" -> String.join(" ", calls);
                default -> {
                    act(step, target);
                    yield "ok";
                }
            };
        }

        private void act(JsonObject step, String target) {
            int attempts = step.get("attempts").getAsInt();
            switch (text(step, "verb")) {
                case "connect" -> client.awaitAttached(time(step, "timeout"));
                case "close" -> client.close();
                case "schedule" ->
                    client.schedules()
                            .sendAfter(message(step), time(step, "delay"))
                            .join();
                case "track" -> {
                    DeliveryTracker tracker = client.track(MessageId.parse(target));
                    CompletableFuture<?> done =
                            step.has("text") ? tracker.delivered(text(step, "text")) : tracker.worker();
                    done.copy()
                            .orTimeout(time(step, "timeout").toMillis(), TimeUnit.MILLISECONDS)
                            .join();
                }
                case "ensure-group" -> client.ensureGroup(target).join();
                case "ensure-queue" ->
                    client.queue(target)
                            .ensure(new QueueOptions(attempts, time(step, "lease"), Duration.ofMillis(1), false))
                            .join();
                case "listen" ->
                    client.subscribe(
                            SubscribeOptions.auto().withMaxAttempts(attempts),
                            message -> handle("", message.text(), message.attempt(), message::reply, message::reject));
                case "work" -> {
                    WorkOptions options = WorkOptions.defaults()
                            .withConcurrency(step.get("concurrency").getAsInt())
                            .withInstance(text(step, "instance"));
                    worker.complete(client.queue(target)
                            .work(
                                    step.has("limit") ? options.withTimeLimit(time(step, "limit")) : options,
                                    this::handle));
                }
                case "watch" ->
                    watch = client.chat().watchChannel(target, step.get("after").getAsLong(), this::watched);
                case "finish" -> finish.complete(null);
                case "abandon" -> worker.join().close(Duration.ZERO);
                case "stopped" -> (watch == null ? worker.join().stopped() : watch.ended()).join();
                default -> throw new UnsupportedOperationException();
            }
        }

        private void handle(String key, String text, int attempt, Consumer<String> reply, Consumer<String> reject) {
            calls.add(key + text + "#" + attempt);
            if (text.equals("throw") || (text.equals("flaky") && attempt == 1)) {
                throw new IllegalStateException("boom");
            } else if (text.equals("reply")) {
                reply.accept("answer");
            } else if (text.equals("reject")) {
                reject.accept("corrupt");
            }
        }

        private void watched(HistoryMessage message) {
            calls.add(message.text() + "#" + message.id().sequence());
            if (message.text().equals("linger")) {
                finish.join();
                calls.add("finished");
            }
        }

        private void handle(Job job) {
            handle(job.orderKey().map(key -> key + ":").orElse(""), job.text(), job.attempt(), job::reply, job::reject);
            if (job.text().equals("later") && job.attempt() == 1) {
                job.retryAfter(Duration.ofMillis(10));
            } else if (job.text().equals("stop")) {
                worker.join().close();
            } else if (job.text().equals("linger") && job.attempt() == 1) {
                finish.join();
                calls.add("finished");
            } else if (job.text().equals("hang")) {
                PeerLinkException reason = job.aborted().join();
                calls.add("aborted");
                throw reason;
            }
        }
    }
}
