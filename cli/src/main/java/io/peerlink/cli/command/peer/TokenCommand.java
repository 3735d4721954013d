package io.peerlink.cli.command.peer;

import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.TokenTables;
import io.peerlink.client.TokenInfo;
import io.peerlink.client.TokenScope;
import io.peerlink.client.Tokens;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink token}. */
@Command(
        name = "token",
        header = "Create, list and revoke API tokens.",
        description = {
            "A token lets a script or service act as your peer without its key. One-shot commands use the token in",
            "PEERLINK_TOKEN if it is set. Rotating your key revokes all your tokens."
        })
public final class TokenCommand implements Runnable {

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec().commandLine(), "token needs a command: create, ls or revoke");
    }

    @Command(header = "Create a token and print it. It cannot be shown again.")
    int create(
            @Option(
                            names = "--scope",
                            split = ",",
                            paramLabel = "SCOPE",
                            description = "send, interact, receive, self or manage (default: all that you have)")
                    @Nullable List<TokenScope> scopes,
            @Option(names = "--ttl", paramLabel = "TIME", description = "validity (default: no expiry)") @Nullable Duration ttl,
            @Option(names = "--label", paramLabel = "TEXT", defaultValue = "", description = "a note for token ls")
                    String label)
            throws Exception {
        return PeerTask.run(spec(), task -> {
            Tokens.Created created = task.await(task.client()
                    .tokens()
                    .create(scopes == null ? Set.of() : Set.copyOf(scopes), Optional.ofNullable(ttl), label));
            String secret = created.token().secret();
            if (task.printer().format() == OutputFormat.PLAIN) {
                // Alone on standard output, so that a script can capture it.
                task.printer().note(secret);
            } else {
                task.printer().print(TokenTables.created(created));
            }
        });
    }

    @Command(name = "ls", header = "List your valid tokens.")
    int list(
            @Parameters(paramLabel = "PEER", arity = "0..1", description = "for an operator: the peer") @Nullable String peer)
            throws Exception {
        return OperatorTask.runEither(
                spec(),
                operator -> operator.printer()
                        .print(TokenTables.tokens(operator.admin().recovery().tokens(OperatorTask.requirePeer(peer)))),
                task -> {
                    OperatorTask.requireNoPeer(peer);
                    List<TokenInfo> tokens = task.await(task.client().tokens().list());
                    task.printer().print(TokenTables.tokens(tokens));
                });
    }

    @Command(header = "Revoke a token and close its sessions.")
    int revoke(
            @Parameters(paramLabel = "ID", description = "as token ls shows it") String id,
            @Option(
                            names = "--compromised",
                            description = "also pause the webhooks and fail the schedules that it created")
                    boolean compromised)
            throws Exception {
        return PeerTask.run(spec(), task -> {
            Tokens tokens = task.client().tokens();
            task.await(compromised ? tokens.revokeCompromised(id) : tokens.revoke(id));
            task.printer().note("Revoked");
        });
    }

    private CommandSpec spec() {
        return Objects.requireNonNull(spec);
    }
}
