package io.peerlink.cli.command.admin;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Table;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.OperatorToken;
import io.peerlink.client.admin.WebEndpoint;
import io.peerlink.client.identity.Identity;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code peerlink console}. */
@Command(
        name = "console",
        header = "Print a link that opens the web console as an operator.",
        description = {
            "The link contains a short-lived token of the operator that --operator names, so treat it like a password.",
            "Without that option, it contains the token in PEERLINK_OPERATOR_TOKEN, and --ttl has no effect.",
            "If the routers need no operator key, the command prints the plain address."
        })
public final class ConsoleCommand implements Runnable {
    private static final Pattern BASE_URL = Pattern.compile("(?i)https?://[^\\s/?#@]+/?");

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            defaultValue = "1h",
            description = "validity of the link (default: ${DEFAULT-VALUE})")
    private Duration ttl = Duration.ofHours(1);

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "the address at which your browser reaches the console (default: ask the routers)")
    private @Nullable String url;

    @Override
    public void run() {
        CommandSpec command = Objects.requireNonNull(spec);
        if (url != null && !BASE_URL.matcher(url).matches()) {
            throw new ParameterException(
                    command.commandLine(),
                    "--url must be an address without a path, such as https://peerlink.example.com");
        }
        if (ttl.toMillis() <= 0) {
            throw new ParameterException(command.commandLine(), "--ttl must be greater than 0");
        }
        CommonOptions options = CommonOptions.of(command);
        Optional<Identity> key = options.operators().key();
        ClusterAdmin admin = new ClusterAdmin(options.servers(), options.timeout(), options.trust(), key);
        WebEndpoint endpoint = admin.webEndpoint();
        String base = Optional.ofNullable(url).or(endpoint::url).orElseThrow(ConsoleCommand::webPortDisabled);
        String page = base.replaceFirst("/?$", "/console");
        if (!endpoint.operatorTokenNeeded()) {
            print(options, List.of("url"), List.of(page));
            return;
        }
        OperatorToken token = key.map(_ -> admin.createToken(ttl))
                .or(options.operators()::operatorToken)
                .orElseThrow(() -> new CliException(
                        ExitCode.NOT_AUTHORISED,
                        "OPERATOR_NEEDED",
                        "a sign-in link for this cluster needs an operator's key",
                        "add --operator NAME; peers can use the console at " + page + " without one"));
        print(options, List.of("url", "expires_at"), List.of(page + "#operator=" + token.secret(), token.expiresAt()));
    }

    private static CliException webPortDisabled() {
        return new CliException(
                ExitCode.UNAVAILABLE,
                "UNAVAILABLE",
                "the web port is disabled on every router that responded",
                "set web.port in the routers' configuration and restart them");
    }

    /** Prints all fields as JSON, and otherwise only the first. */
    private static void print(CommonOptions options, List<String> names, List<Object> values) {
        if (options.format() == OutputFormat.JSON) {
            options.printer().print(new Table(names, List.of(values)));
        } else {
            System.out.println(values.get(0));
        }
    }
}
