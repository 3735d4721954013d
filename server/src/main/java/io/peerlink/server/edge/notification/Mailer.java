package io.peerlink.server.edge.notification;

import io.peerlink.server.config.NotificationConfig;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Sends mails one at a time on a thread of its own, and tracks the health of the relay. Thread-safe. */
final class Mailer implements AutoCloseable {
    /** About 2 MiB. */
    private static final int WAITING_MAX = 1_000;
    /** The pauses between the attempts for a mail that nobody waits for. */
    private static final List<Duration> RETRIES =
            List.of(Duration.ofSeconds(5), Duration.ofMinutes(1), Duration.ofMinutes(5));

    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("mail").daemon().factory());
    private final Semaphore room = new Semaphore(WAITING_MAX);
    private final Health health = new Health("the mail relay");
    private final Tally tally = new Tally(() -> List.of(health));
    private final Relay relay;
    private final LongSupplier clockMs;

    Mailer(NotificationConfig.Mail config, LongSupplier clockMs) {
        this.relay = new Relay(config);
        this.clockMs = clockMs;
    }

    Tally tally() {
        return tally;
    }

    /** As {@link Health#admit}. */
    long admit(long nowMs) {
        return health.admit(nowMs);
    }

    /** Makes one attempt. */
    CompletableFuture<Relay.Answer> send(String peer, Relay.Letter letter) {
        return send(peer, letter, Duration.ZERO);
    }

    /** Repeats a failed attempt for some minutes. Only this router's memory holds the mail. */
    void sendWithRetries(String peer, Relay.Letter letter) {
        CompletableFuture<Relay.Answer> last = send(peer, letter);
        for (Duration pause : RETRIES) {
            last = last.thenCompose(answer -> answer.result() == Tally.Result.FAILED
                    ? send(peer, letter, pause)
                    : CompletableFuture.completedFuture(answer));
        }
    }

    private CompletableFuture<Relay.Answer> send(String peer, Relay.Letter letter, Duration delay) {
        if (!room.tryAcquire()) {
            return CompletableFuture.completedFuture(
                    new Relay.Answer(tally.add(Tally.Result.FAILED), "too many mails are waiting"));
        }
        Executor later = task -> {
            var _ = thread.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
        };
        return CompletableFuture.supplyAsync(() -> attempt(peer, letter), later);
    }

    private Relay.Answer attempt(String peer, Relay.Letter letter) {
        room.release();
        Relay.Answer answer = relay.send(letter);
        if (tally.add(answer.result()) == Tally.Result.FAILED) {
            health.failed(peer, answer.error(), clockMs.getAsLong(), Duration.ZERO);
        } else {
            health.succeeded();
        }
        return answer;
    }

    /** Drops the waiting mails, and closes the connection after the attempt in progress. */
    @Override
    public void close() {
        thread.getQueue().clear();
        thread.execute(relay::close);
        thread.shutdown();
    }
}
