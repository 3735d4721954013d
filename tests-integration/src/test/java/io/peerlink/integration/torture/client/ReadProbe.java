package io.peerlink.integration.torture.client;

import com.google.gson.JsonObject;
import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.HistoryWriter;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Sends messages through random routers, and queries the history on every router right after each acknowledgement. Each router has its own
 * reader, so an isolated router is queried while the others accept more messages. Nothing is confirmed, so nothing is trimmed.
 */
public final class ReadProbe implements AutoCloseable {
    private static final String NAME = "read-probe";
    private static final Duration PACE = Duration.ofMillis(200);

    private final ClientSettings settings;
    private final HistoryWriter history;
    private final HttpApi sender;
    private final List<Semaphore> readers;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<CompletableFuture<Void>> tasks = new ArrayList<>();
    private volatile boolean running = true;

    /** Registers the peer. */
    public ReadProbe(ClientSettings settings, HistoryWriter history) {
        this.settings = settings;
        this.history = history;
        readers = settings.servers().stream().map(any -> new Semaphore(0)).toList();
        sender = new HttpApi(settings, 0, router -> {});
        sender.authenticate(NAME);
    }

    public void start() {
        tasks.add(CompletableFuture.runAsync(this::send, threads));
        IntStream.range(0, readers.size())
                .forEach(router -> tasks.add(CompletableFuture.runAsync(() -> read(router), threads)));
    }

    private void send() {
        Random random = new Random(settings.seed());
        for (long number = 1; running; number++) {
            // Frequent moves would leave the sender waiting at a faulty router for most of each fault.
            if (random.nextInt(20) == 0) {
                sender.moveTo(random.nextInt(readers.size()));
            }
            OutboxWorkload.accepted(sender.send(NAME, "probe-" + number, new byte[1]))
                    .ifPresent(sent -> {
                        history.append(
                                event(Kind.PROBE_SENT).place(HttpApi.id(sent).sequence()));
                        readers.forEach(Semaphore::release);
                    });
            LockSupport.parkNanos(settings.paced(PACE).toNanos());
        }
    }

    private void read(int router) {
        AtomicInteger answering = new AtomicInteger();
        HttpApi api = new HttpApi(settings, router, answering::set);
        api.authenticate(NAME);
        while (awaitSend(readers.get(router))) {
            api.moveTo(router);
            history.append(event(Kind.PROBE_QUERIED).number(router));
            OutboxWorkload.accepted(api.get("/v1/conversations/" + NAME + "/messages?limit=1"))
                    .ifPresent(page -> history.append(event(Kind.PROBE_ANSWERED)
                            .number(router)
                            .other(answering.get() + 1)
                            .place(lastSequence(page))));
        }
    }

    private boolean awaitSend(Semaphore sends) {
        if (running) {
            sends.acquireUninterruptibly();
            sends.drainPermits();
        }
        return running;
    }

    private static long lastSequence(JsonObject page) {
        return page.getAsJsonArray("messages").asList().stream()
                .mapToLong(message -> HttpApi.id(message.getAsJsonObject()).sequence())
                .max()
                .orElse(0);
    }

    private static Event event(Kind kind) {
        return Event.of(kind, Op.NONE, -1, 0, 0);
    }

    /** Waits for the requests in progress. It throws if a router refused any request of the run. */
    public void finish() {
        stop();
        tasks.forEach(CompletableFuture::join);
    }

    private void stop() {
        running = false;
        readers.forEach(Semaphore::release);
    }

    @Override
    public void close() {
        stop();
        threads.shutdownNow();
    }
}
