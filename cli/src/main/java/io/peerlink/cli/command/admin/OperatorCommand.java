package io.peerlink.cli.command.admin;

import io.peerlink.cli.connect.OperatorClients;
import io.peerlink.cli.local.OperatorEntry;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Table;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.OperatorToken;
import io.peerlink.client.identity.Identity;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink operator}. */
@Command(
        name = "operator",
        header = "Manage operator keys and tokens for cluster administration.",
        description = {
            "A router with operator keys in its configuration accepts administrative calls only from those operators.",
            "Pass --operator NAME to such commands. Each router records the calls in its audit.log."
        })
public final class OperatorCommand implements Runnable {
    private static final String READ_ONLY =
            "print an entry for an operator who can inspect the cluster, but not change it";

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                Objects.requireNonNull(spec).commandLine(), "operator needs a command: init, show or token");
    }

    @Command(header = "Create an operator key and print its entry for the router configuration.")
    int init(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--read-only", description = READ_ONLY) boolean readOnly) {
        print(Identity.loadOrCreate(OperatorClients.keyDirectory(), name), readOnly);
        return 0;
    }

    @Command(header = "Print the configuration entry of an existing operator key.")
    int show(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--read-only", description = READ_ONLY) boolean readOnly) {
        print(OperatorClients.loadKey(name), readOnly);
        return 0;
    }

    @Command(
            header = "Create a short-lived operator token and print it.",
            description = "Use it in PEERLINK_OPERATOR_TOKEN, or as the bearer token of an HTTP or gRPC call.")
    int token(
            @Parameters(paramLabel = "NAME") String name,
            @Option(
                            names = "--ttl",
                            paramLabel = "TIME",
                            defaultValue = "1h",
                            description = "validity (default: ${DEFAULT-VALUE})")
                    Duration ttl) {
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        OperatorToken token = new ClusterAdmin(
                        options.servers(),
                        options.timeout(),
                        options.trust(),
                        Optional.of(OperatorClients.loadKey(name)))
                .createToken(ttl);
        if (options.format() == OutputFormat.JSON) {
            options.printer()
                    .print(new Table(
                            List.of("token", "expires_at"),
                            List.of(List.<Object>of(token.secret(), token.expiresAt()))));
        } else {
            System.out.println(token.secret());
        }
        return 0;
    }

    private static void print(Identity operator, boolean readOnly) {
        System.out.println(
                "# on every router, in the file that access.operators-file names (or under peerlink.access):");
        System.out.println(OperatorEntry.of(operator, readOnly));
    }
}
