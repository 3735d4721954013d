package io.peerlink.cli.options;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.peerlink.cli.connect.OperatorClients;
import io.peerlink.cli.connect.PeerClients;
import io.peerlink.cli.connect.Secrets;
import io.peerlink.cli.connect.TrustPolicy;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.StandardStreams;
import io.peerlink.cli.output.Theme;
import io.peerlink.client.RouterTrust;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Options that every command takes, before or after its name. */
public final class CommonOptions {
    /** The name under which the root command mixes in these options. */
    public static final String MIXIN = "common";

    /** The values of {@code --color}. */
    public enum ColourWhen {
        AUTO,
        ALWAYS,
        NEVER
    }

    @Option(
            names = "--servers",
            scope = ScopeType.INHERIT,
            split = ",",
            paramLabel = "HOST:PORT",
            defaultValue = "${PEERLINK_SERVERS:-127.0.0.1:7401,127.0.0.1:7402,127.0.0.1:7403}",
            description = "routers to connect to (env PEERLINK_SERVERS; default: ports 7401 to 7403 on 127.0.0.1)")
    private List<String> servers = List.of();

    @Option(
            names = "--ca",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            defaultValue = "${PEERLINK_CA:-}",
            description = "use TLS and verify routers against this CA certificate (env PEERLINK_CA)")
    private String authority = "";

    @Option(
            names = "--tls",
            scope = ScopeType.INHERIT,
            description = "use TLS and, without --ca, pin each router's certificate on first use")
    private boolean tls;

    @Option(
            names = "--insecure",
            scope = ScopeType.INHERIT,
            defaultValue = "${PEERLINK_INSECURE:-false}",
            fallbackValue = "true",
            description = "allow remote connections without TLS; trusted networks only (env PEERLINK_INSECURE)")
    private boolean insecure;

    @Option(
            names = "--id",
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            defaultValue = "${PEERLINK_ID:-}",
            description = "the peer to act as (env PEERLINK_ID; see also peerlink token)")
    private String id = "";

    @Option(
            names = "--operator",
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            defaultValue = "${PEERLINK_OPERATOR:-}",
            description = "administer and inspect as this operator (env PEERLINK_OPERATOR; see peerlink operator)")
    private String operator = "";

    @Option(
            names = {"-o", "--output"},
            scope = ScopeType.INHERIT,
            paramLabel = "FORMAT",
            description = "plain, table or json (default: table on a terminal, else plain)")
    private @Nullable OutputFormat output;

    @Option(
            names = "--timeout",
            scope = ScopeType.INHERIT,
            paramLabel = "TIME",
            defaultValue = "10s",
            description = "how long to wait for the cluster (default: ${DEFAULT-VALUE})")
    private Duration timeout = Duration.ofSeconds(10);

    @Option(
            names = "--color",
            scope = ScopeType.INHERIT,
            paramLabel = "WHEN",
            defaultValue = "auto",
            description = "auto, always or never (default: ${DEFAULT-VALUE}; NO_COLOR is honoured)")
    private ColourWhen colour = ColourWhen.AUTO;

    @Option(
            names = "--states",
            scope = ScopeType.INHERIT,
            paramLabel = "on|off",
            defaultValue = "on",
            description = "show Sent, Delivered and Read (default: ${DEFAULT-VALUE})")
    private OnOff states = OnOff.ON;

    @Option(names = "--debug", scope = ScopeType.INHERIT, description = "log to standard error")
    private boolean debug;

    enum OnOff {
        ON,
        OFF
    }

    /** Returns the options of the root command. */
    public static CommonOptions of(CommandSpec spec) {
        return (CommonOptions)
                Objects.requireNonNull(spec.root().mixins().get(MIXIN)).userObject();
    }

    public List<String> servers() {
        return servers;
    }

    /** Returns true if an option requests TLS. {@link #trust} may also choose TLS without one. */
    public boolean asksForTls() {
        return tls || !authority.isEmpty();
    }

    /** See {@link TrustPolicy#trust}. */
    public RouterTrust trust() {
        return trustPolicy().trust();
    }

    public PeerClients peers() {
        return new PeerClients(trustPolicy(), timeout, id);
    }

    public OperatorClients operators() {
        return new OperatorClients(trustPolicy(), timeout, operator);
    }

    /** Returns true if the options and the environment name an operator, but no peer. */
    public boolean namesOnlyAnOperator() {
        return id.isEmpty() && Secrets.peerToken().isEmpty() && operators().hasCredential();
    }

    private TrustPolicy trustPolicy() {
        return new TrustPolicy(servers, authority, tls, insecure);
    }

    public Duration timeout() {
        return timeout;
    }

    public boolean debug() {
        return debug;
    }

    public boolean statesShown() {
        return states == OnOff.ON;
    }

    /** Applies {@code --debug}. Called before any command runs. */
    public void apply() {
        if (debug) {
            ((Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME)).setLevel(Level.DEBUG);
            ((Logger) LoggerFactory.getLogger("io.grpc")).setLevel(Level.INFO);
        }
    }

    public OutputFormat format() {
        if (output != null) {
            return output;
        }
        return StandardStreams.stdoutIsTerminal() ? OutputFormat.TABLE : OutputFormat.PLAIN;
    }

    public Theme theme() {
        return new Theme(ansi());
    }

    private Ansi ansi() {
        return switch (colour) {
            case AUTO -> StandardStreams.stdoutIsTerminal() ? Ansi.AUTO : Ansi.OFF;
            case ALWAYS -> Ansi.ON;
            case NEVER -> Ansi.OFF;
        };
    }

    /** Creates a printer for standard output that flushes each line. */
    public Printer printer() {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        return new Printer(format(), statesShown(), theme(), out::println);
    }

    /** Returns {@code --id} as typed, or an empty string. */
    public String idOrEmpty() {
        return id;
    }
}
