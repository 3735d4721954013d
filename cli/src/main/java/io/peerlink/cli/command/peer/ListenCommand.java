package io.peerlink.cli.command.peer;

import io.peerlink.cli.CliException;
import io.peerlink.cli.CommonOptions;
import io.peerlink.cli.ExitCode;
import io.peerlink.cli.output.OutputEvent;
import io.peerlink.cli.output.Printer;
import io.peerlink.client.ConnectionState;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PendingMessages;
import io.peerlink.client.SubscribeOptions;
import io.peerlink.client.Subscription;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code peerlink listen}. */
@Command(
        name = "listen",
        header = "Print incoming messages: first the backlog, then new ones.",
        description = {
            "Each printed message is acknowledged, so its sender sees Delivered, unless --peek is given.%n",
            "  peerlink --id bob listen --count 1",
            "  peerlink --id bob listen --waiting",
            "  peerlink --id bob --output json listen | jq -r .text"
        })
public final class ListenCommand implements Callable<Integer> {
    /** What waits for who listens on. */
    private static final PendingMessages ENDLESS = new PendingMessages(Long.MAX_VALUE, false, List.of());

    private static final Executor LATER = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = {"-n", "--count"},
            paramLabel = "N",
            description = "exit after N messages (default: no limit)")
    private long count = Long.MAX_VALUE;

    @Option(names = "--waiting", description = "exit after the current backlog, or immediately if it is empty")
    private boolean waiting;

    @Option(names = "--peek", description = "do not acknowledge anything")
    private boolean peek;

    @Override
    public Integer call() throws Exception {
        if (count < 1) {
            throw new IllegalArgumentException("--count must be at least 1");
        }
        return PeerTask.run(Objects.requireNonNull(spec), PeerTask.opening(peek), task -> {
            Printer printer = task.printer();
            PendingMessages now = waiting ? task.await(task.client().pending(Optional.empty())) : ENDLESS;
            if (now.count() == 0 && !now.more()) {
                return;
            }
            // The routers tell when none waits any more, however many they counted at first.
            AtomicLong left = new AtomicLong(now.more() ? count : Math.min(count, now.count()));
            CompletableFuture<Void> enough = new CompletableFuture<>();
            CompletableFuture<Subscription> subscription = new CompletableFuture<>();
            SubscribeOptions options = peek ? SubscribeOptions.peek() : SubscribeOptions.manual();
            AtomicBoolean printing = new AtomicBoolean();
            subscription.complete(task.client().subscribe(options, message -> {
                printing.set(true);
                printer.print(OutputEvent.Received.of(message));
                try {
                    CommonOptions.requireOutput();
                } catch (CliException e) {
                    subscription.join().close();
                    enough.completeExceptionally(e);
                    return;
                }
                message.ack();
                printing.set(false);
                if (left.decrementAndGet() == 0) {
                    // From within, so that none is opened which is not shown: it would be marked as a repeat later.
                    subscription.join().close();
                    enough.complete(null);
                }
            }));
            if (waiting) {
                endWhenNoneWaits(task.client(), enough, peek ? standstillOf(left, printing) : () -> false, () -> {
                    subscription.join().close();
                    enough.complete(null);
                });
            }
            task.awaitUnlessRefused(enough);
            if (!peek) {
                requireConfirmed(task);
            }
        });
    }

    /**
     * What is only looked at goes on waiting. All of it was shown if no more came since the last look, and none waits for a slow reader of
     * ours.
     */
    static BooleanSupplier standstillOf(AtomicLong left, AtomicBoolean printing) {
        AtomicLong before = new AtomicLong(-1);
        return () -> {
            long now = printing.get() ? -1 : left.get();
            return before.getAndSet(now) == now && now >= 0;
        };
    }

    /** Asks the routers now and then: another session of this peer may have confirmed some of what waited. */
    static void endWhenNoneWaits(
            PeerLinkClient client, CompletableFuture<Void> enough, BooleanSupplier allCame, Runnable end) {
        LATER.execute(() -> client.pending(Optional.empty()).whenComplete((now, failure) -> {
            if (failure != null) {
                enough.completeExceptionally(failure);
            } else if ((now.count() == 0 && !now.more()) || allCame.getAsBoolean()) {
                end.run();
            } else if (!enough.isDone()) {
                endWhenNoneWaits(client, enough, allCame, end);
            }
        }));
    }

    static void requireConfirmed(PeerTask task) {
        Duration limit = task.options().timeout();
        if (!task.client().drain(limit) || task.client().state() == ConnectionState.REFUSED) {
            throw new CliException(
                    ExitCode.UNAVAILABLE,
                    "NOT_CONFIRMED",
                    "the printed messages could not be acknowledged within " + limit.toSeconds() + " s",
                    "they will be redelivered to the next listen or shell");
        }
    }
}
