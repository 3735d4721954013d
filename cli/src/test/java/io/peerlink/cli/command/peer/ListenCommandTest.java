package io.peerlink.cli.command.peer;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.error.Failure;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.client.ConnectionState;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PendingMessages;
import java.lang.reflect.Proxy;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class ListenCommandTest {
    /** Otherwise a script would treat the messages as done, and receive them again. */
    @Test
    void failsIfPrintedMessagesAreNotConfirmed() {
        Failure failure =
                Failure.of(catchThrowable(() -> ListenCommand.requireConfirmed(task(false, ConnectionState.ATTACHED))));

        assertThat(failure.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(failure.hint()).contains("redelivered");
        assertThat(catchThrowable(() -> ListenCommand.requireConfirmed(task(true, ConnectionState.REFUSED))))
                .as("a refused client fails without waiting")
                .isNotNull();
        assertThatCode(() -> ListenCommand.requireConfirmed(task(true, ConnectionState.ATTACHED)))
                .doesNotThrowAnyException();
    }

    @Test
    void waitingEndsOnlyWhenTheRoutersReportAnEmptyInbox() {
        Iterator<PendingMessages> answers = List.of(
                        new PendingMessages(3, false, List.of()),
                        // The messages are queued behind many receipts.
                        new PendingMessages(0, true, List.of()),
                        new PendingMessages(0, false, List.of()))
                .iterator();
        CompletableFuture<Void> ended = new CompletableFuture<>();

        ListenCommand.endWhenBacklogIsEmpty(
                client(method -> CompletableFuture.completedFuture(answers.next())),
                ended,
                () -> false,
                () -> ended.complete(null));

        assertThat(ended).succeedsWithin(PATIENCE);
        assertThat(answers).isExhausted();
    }

    /** Peeked messages stay pending, and another session may confirm some that this one expects. */
    @Test
    void peekEndsWhenNoMoreMessagesArrive() {
        AtomicLong left = new AtomicLong(3);
        CompletableFuture<Void> ended = new CompletableFuture<>();
        AtomicInteger looks = new AtomicInteger();
        AtomicBoolean printing = new AtomicBoolean(true);

        ListenCommand.endWhenBacklogIsEmpty(
                client(method -> {
                    if (looks.incrementAndGet() == 3) {
                        left.decrementAndGet();
                        printing.set(false);
                    }
                    return CompletableFuture.completedFuture(new PendingMessages(3, true, List.of()));
                }),
                ended,
                ListenCommand.peekFinished(left, printing),
                () -> ended.complete(null));

        assertThat(ended).succeedsWithin(PATIENCE);
        assertThat(looks).as("a slow reader is waited for").hasValue(4);
    }

    private static PeerTask task(boolean drains, ConnectionState state) {
        PeerLinkClient client = client(method -> method.equals("drain") ? drains : state);
        return new PeerTask(new CommonOptions(), client, new CompletableFuture<>());
    }

    private static PeerLinkClient client(Function<String, Object> answers) {
        return (PeerLinkClient) Proxy.newProxyInstance(
                PeerLinkClient.class.getClassLoader(),
                new Class<?>[] {PeerLinkClient.class},
                (proxy, method, given) -> answers.apply(method.getName()));
    }
}
