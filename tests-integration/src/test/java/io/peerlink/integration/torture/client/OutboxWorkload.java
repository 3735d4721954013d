package io.peerlink.integration.torture.client;

import com.google.gson.JsonObject;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.admin.OperatorToken;
import io.peerlink.integration.support.web.WebhookEndpoint;
import io.peerlink.integration.torture.history.HistoryWriter;
import io.peerlink.integration.torture.history.OutboxEvents;
import io.peerlink.integration.torture.history.OutboxEvents.Erasure;
import io.peerlink.integration.torture.history.OutboxEvents.Target;
import io.peerlink.integration.torture.nemesis.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Runs the peers that schedule, cancel, retract, erase and use a webhook, each on its own thread. They run in the harness's process, which
 * no fault kills, and share no conversation with the other peers.
 */
public final class OutboxWorkload implements AutoCloseable {
    private static final Duration PACE = Duration.ofMillis(100);
    private static final Duration WEBHOOK_PACE = Duration.ofMillis(300);
    private static final Duration ERASURE_INTERVAL = Duration.ofSeconds(20);
    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(60);
    private static final Duration ERASURE_LIMIT = Duration.ofMinutes(2);

    private final ClientSettings settings;
    private final HttpApi senderApi;
    private final List<HttpApi> readerApis;
    private final OutboxSender sender;
    private final List<OutboxReceiver> readers;
    private final OutboxReceiver worker;
    private final ErasedPeers erased;
    private final WebhookPeers hooked;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<CompletableFuture<Void>> producers = new ArrayList<>();
    private final List<CompletableFuture<Void>> consumers = new ArrayList<>();
    private volatile boolean producing = true;
    private volatile boolean consuming = true;

    /**
     * Registers the peers, and creates their group and queue.
     *
     * @param purges whether every erasure must reach PURGED
     */
    public OutboxWorkload(ClientSettings settings, HistoryWriter history, WebhookEndpoint endpoint, boolean purges) {
        this.settings = settings;
        senderApi = register(settings, OutboxSender.NAME, 0);
        senderApi
                .postOnce("/v1/groups", "{\"name\":\"" + Target.GROUP.address() + "\"}")
                .require();
        senderApi
                .postOnce(
                        "/v1/queues",
                        "{\"name\":\"" + Target.QUEUE.address()
                                + "\",\"max_attempts\":100,\"lease\":\"2s\",\"backoff\":\"50ms\"}")
                .require();
        readerApis = IntStream.range(0, OutboxEvents.RECEIVERS.size())
                .mapToObj(i -> register(settings, OutboxEvents.RECEIVERS.get(i), 1 + i))
                .toList();
        readerApis.forEach(api -> api.postOnce("/v1/groups/" + Target.GROUP.address() + "/join", "")
                .require());
        sender = new OutboxSender(senderApi, history, settings.seed());
        readers = IntStream.range(0, readerApis.size())
                .mapToObj(i -> new OutboxReceiver(readerApis.get(i), history, i, settings.seed() + i))
                .toList();
        worker = new OutboxReceiver(senderApi, history, 0, -settings.seed());
        erased = new ErasedPeers(settings, history, purges ? Erasure.PURGED : Erasure.DELETED);
        hooked = new WebhookPeers(
                register(settings, WebhookPeers.SENDER, 1),
                register(settings, WebhookPeers.RECIPIENT, 2),
                endpoint,
                history);
    }

    private static HttpApi register(ClientSettings settings, String name, int firstRouter) {
        HttpApi api = new HttpApi(settings, firstRouter, router -> {});
        api.authenticate(name);
        return api;
    }

    /** Returns the response, or empty if no router gave one. Any refusal throws, and so fails the run. */
    static Optional<JsonObject> accepted(HttpApi.Result result) {
        return result.isRefusedAs(ErrorCode.UNAVAILABLE.name()) ? Optional.empty() : Optional.of(result.require());
    }

    static long timeMs(JsonObject json, String field) {
        return Instant.parse(json.get(field).getAsString()).toEpochMilli();
    }

    public void start() {
        producers.add(repeat(() -> producing, () -> {
            sender.act();
            pause(PACE);
        }));
        producers.add(repeat(() -> producing, () -> pause(erased.eraseNext() ? ERASURE_INTERVAL : PACE)));
        producers.add(repeat(() -> producing, () -> {
            hooked.send();
            pause(WEBHOOK_PACE);
        }));
        consumers.add(repeat(() -> consuming, hooked::readReceipts));
        readers.forEach(reader -> consumers.add(repeat(() -> consuming, reader::receive)));
        consumers.add(repeat(() -> consuming, worker::work));
        consumers.add(repeat(() -> consuming, this::readReceipts));
    }

    private CompletableFuture<Void> repeat(BooleanSupplier proceeds, Runnable step) {
        return CompletableFuture.runAsync(
                () -> {
                    while (proceeds.getAsBoolean()) {
                        step.run();
                    }
                },
                threads);
    }

    private void pause(Duration time) {
        Waiting.isMetWithin(settings.paced(time), () -> !producing);
    }

    private boolean readReceipts() {
        return OutboxReceiver.poll(
                senderApi, items -> items.forEach(item -> sender.recordItem(item.getAsJsonObject())));
    }

    /** Stops sending and erasing. The recipients continue. */
    public void stop() {
        producing = false;
    }

    /** Waits until everything has ended, and records the final states. If a wait times out, the checker reports what remains. */
    public void finish(OperatorToken token) {
        producers.forEach(CompletableFuture::join);
        Waiting.isMetWithin(DRAIN_LIMIT, sender::isDrained);
        Waiting.isMetWithin(DRAIN_LIMIT, hooked::isDrained);
        consuming = false;
        consumers.forEach(CompletableFuture::join);
        readers.stream()
                .map(reader ->
                        CompletableFuture.supplyAsync(() -> Waiting.isMetWithin(DRAIN_LIMIT, reader::receive), threads))
                .toList()
                .forEach(CompletableFuture::join);
        Waiting.isMetWithin(DRAIN_LIMIT, this::readReceipts);
        sender.recordStatuses();
        HttpApi operator = new HttpApi(settings, 0, router -> {});
        operator.useToken(token.secret());
        erased.expeditePurge(operator);
        Waiting.isMetWithin(ERASURE_LIMIT, () -> erased.areFinished(operator));
        erased.recordResults(operator, readerApis.get(0));
    }

    @Override
    public void close() {
        producing = false;
        consuming = false;
        threads.shutdownNow();
    }
}
