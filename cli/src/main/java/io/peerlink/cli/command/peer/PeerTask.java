package io.peerlink.cli.command.peer;

import io.peerlink.cli.connect.ClusterWait;
import io.peerlink.cli.connect.EndToEnd;
import io.peerlink.cli.connect.ImportBackEnd;
import io.peerlink.cli.connect.PeerClients;
import io.peerlink.cli.connect.Secrets;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.options.ListOptions;
import io.peerlink.cli.output.Printer;
import io.peerlink.client.ClientBuilder;
import io.peerlink.client.ConnectionEvent;
import io.peerlink.client.Page;
import io.peerlink.client.PeerLinkClient;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Model.CommandSpec;

/** Runs a command as an attached peer: connect, act, close. */
final class PeerTask {
    private static final Duration CLIENT_GRACE = Duration.ofSeconds(2);

    private final CommonOptions options;
    private final PeerLinkClient client;

    private final CompletableFuture<Void> refusal;

    PeerTask(CommonOptions options, PeerLinkClient client, CompletableFuture<Void> refusal) {
        this.options = options;
        this.client = client;
        this.refusal = refusal;
    }

    /** The body of a command, which runs after the client has attached. */
    interface Action {
        void run(PeerTask task) throws Exception;
    }

    static int run(CommandSpec spec, Action action) throws Exception {
        return run(spec, UnaryOperator.identity(), action);
    }

    /**
     * Like {@link #run(CommandSpec, Action)}.
     *
     * @param settings applies the command's own client settings
     */
    static int run(CommandSpec spec, UnaryOperator<ClientBuilder> settings, Action action) throws Exception {
        CommonOptions options = peerOptions(spec);
        return run(options, options.peers(), settings, action);
    }

    /** Runs the action as the peer that the options name. If they name only an operator, it runs as that operator's back end for the issuer. */
    static int runAsBackEnd(CommandSpec spec, String issuer, Action action) throws Exception {
        CommonOptions options = CommonOptions.of(spec);
        PeerClients peers =
                options.namesOnlyAnOperator() ? ImportBackEnd.prepare(options.operators(), issuer) : options.peers();
        return run(options, peers, UnaryOperator.identity(), action);
    }

    private static int run(
            CommonOptions options, PeerClients peers, UnaryOperator<ClientBuilder> settings, Action action)
            throws Exception {
        CompletableFuture<Void> refusal = new CompletableFuture<>();
        try (PeerLinkClient client = peers.connect(
                builder -> settings.apply(builder).connectionListener(event -> noteRefusal(event, refusal)))) {
            action.run(new PeerTask(options, client, refusal));
        }
        return ExitCode.OK.number();
    }

    /** Runs a long-running command. It waits for the cluster without a limit, unless {@code stop} completes. */
    static int serve(CommandSpec spec, UnaryOperator<ClientBuilder> settings, Future<?> stop, Action action)
            throws Exception {
        CommonOptions options = peerOptions(spec);
        CompletableFuture<Void> refusal = new CompletableFuture<>();
        Optional<PeerClients> peers = options.peers().awaitName(stop);
        if (peers.isEmpty()) {
            return ExitCode.OK.number();
        }
        try (PeerLinkClient client = peers.get()
                .start(builder -> settings.apply(builder).connectionListener(event -> noteRefusal(event, refusal)))) {
            if (ClusterWait.untilAttached(client, stop)) {
                action.run(new PeerTask(options, client, refusal));
            }
        }
        return ExitCode.OK.number();
    }

    private static CommonOptions peerOptions(CommandSpec spec) {
        CommonOptions options = CommonOptions.of(spec);
        if (options.namesOnlyAnOperator()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "USAGE",
                    "no peer name given",
                    "add --id NAME, or set PEERLINK_ID; --operator does not apply to this command");
        }
        return options;
    }

    /** Lets the client open sealed messages, unless it uses a token and so has no key. */
    static UnaryOperator<ClientBuilder> opening(boolean visits) {
        return builder -> Secrets.peerToken().isPresent() ? builder : EndToEnd.enableIfWritable(builder, visits);
    }

    private static void noteRefusal(ConnectionEvent event, CompletableFuture<Void> refusal) {
        if (event instanceof ConnectionEvent.Refused refused) {
            refusal.completeExceptionally(refused.error());
        }
    }

    PeerLinkClient client() {
        return client;
    }

    Printer printer() {
        return options.printer();
    }

    CommonOptions options() {
        return options;
    }

    /** Prints the pages of a list up to its limit. {@code pages} takes a cursor and a page size. */
    <T> void print(
            ListOptions list,
            BiFunction<String, Integer, CompletableFuture<Page<T>>> pages,
            ListOptions.Layout<T> layout)
            throws InterruptedException {
        list.print(printer(), (cursor, size) -> await(pages.apply(cursor, size)), layout);
    }

    /** Waits for an event without a timeout. Fails if the routers end the session permanently. */
    void awaitUnlessRefused(CompletableFuture<Void> event) throws InterruptedException, ExecutionException {
        CompletableFuture.anyOf(event, refusal).get();
    }

    /**
     * Waits for a response. The client's own request timeout normally fires first, with a more precise error. If it does not, this method
     * reports an unknown outcome.
     */
    <T> T await(CompletableFuture<T> future) throws InterruptedException {
        Duration limit = options.timeout();
        try {
            return ClusterWait.forResponse(client, future, limit.plus(CLIENT_GRACE));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException(e.getCause());
        } catch (TimeoutException e) {
            throw new CliException(
                    ExitCode.UNKNOWN_OUTCOME,
                    "OUTCOME_UNKNOWN",
                    "no response within " + limit.toSeconds() + " s; the request may or may not have been applied",
                    "check peerlink cluster status, or increase --timeout");
        }
    }
}
