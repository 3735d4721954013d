package io.peerlink.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.peerlink.cli.local.CheckoutCluster;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.Theme;
import io.peerlink.client.ClientBuilder;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.ClusterClient;
import io.peerlink.client.admin.OperatorToken;
import io.peerlink.client.home.UserDirectories;
import io.peerlink.client.identity.ApiToken;
import io.peerlink.client.identity.Identity;
import io.peerlink.client.identity.KnownRouters;
import io.peerlink.client.session.Endpoint;
import io.peerlink.text.IssuerNames;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Options that every command takes, before or after its name. */
public final class CommonOptions {
    /** When to colour. */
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
            description = "sign administrative calls as this operator (env PEERLINK_OPERATOR; see peerlink operator)")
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

    /** A switch with words. */
    enum OnOff {
        ON,
        OFF
    }

    /** The options given to the command line that this command belongs to. */
    public static CommonOptions of(CommandSpec spec) {
        return ((PeerLinkCli) spec.root().userObject()).options();
    }

    public List<String> servers() {
        return servers;
    }

    /**
     * How routers are told from others: by the authority that was given, or as the cluster in this checkout has it; or by what was
     * seen first, if that is asked for, or was once for one of these routers. Otherwise in plain text.
     *
     * @throws CliException if that would leave this machine, and nobody said that it may
     */
    public RouterTrust trust() {
        if (!authority.isEmpty()) {
            return trust(authority);
        }
        Optional<Path> ofCheckout = CheckoutCluster.authority(servers);
        if (ofCheckout.isPresent()) {
            return RouterTrust.authority(ofCheckout.get());
        }
        if (!tls && CheckoutCluster.isPlain(servers)) {
            // Its ports may have been another cluster's, or its own before it was wiped.
            return RouterTrust.plainText();
        }
        if (tls || hasKnownRouter()) {
            return RouterTrust.firstSight(KnownRouters.defaultFile());
        }
        if (!insecure) {
            requireLoopback();
        }
        return RouterTrust.plainText();
    }

    private boolean hasKnownRouter() {
        if (UserDirectories.ofProcess().data().isEmpty()) {
            return false;
        }
        KnownRouters known = new KnownRouters(KnownRouters.defaultFile());
        return servers.stream().anyMatch(server -> known.fingerprint(server).isPresent());
    }

    /** Whether TLS was asked for. Without it {@link #trust} may find that the routers speak it. */
    public boolean asksForTls() {
        return tls || !authority.isEmpty();
    }

    private void requireLoopback() {
        for (String server : servers) {
            if (!isLoopback(Endpoint.of(server).host())) {
                throw new CliException(
                        ExitCode.USAGE,
                        "USAGE",
                        "refusing to connect to " + server + " without TLS: the traffic could be read and forged",
                        "add --ca FILE (the cluster's ca.pem) or --tls; on a trusted network, add --insecure");
            }
        }
    }

    private static boolean isLoopback(String host) {
        try {
            return Arrays.stream(InetAddress.getAllByName(host)).allMatch(InetAddress::isLoopbackAddress);
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private static RouterTrust trust(String authority) {
        try {
            return RouterTrust.authority(Path.of(authority));
        } catch (IllegalArgumentException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    "USAGE",
                    String.valueOf(e.getMessage()),
                    "set --ca (or PEERLINK_CA) to the cluster's ca.pem, created by peerlink tls init");
        }
    }

    /** For questions to routers. */
    public ClusterClient cluster() {
        return cluster(timeout);
    }

    /** As {@link #cluster()}; no answer takes longer than {@code atMost}. */
    public ClusterClient cluster(Duration atMost) {
        Duration limit = timeout.compareTo(atMost) < 0 ? timeout : atMost;
        return operatorToken()
                .map(token -> new ClusterClient(limit, trust(), token))
                .orElseGet(() -> new ClusterClient(limit, trust(), operator()));
    }

    /** For changes of the cluster. */
    public ClusterAdmin admin() {
        return operatorToken()
                .map(token -> new ClusterAdmin(servers, timeout, trust(), token))
                .orElseGet(() -> new ClusterAdmin(servers, timeout, trust(), operator()));
    }

    /** An operator's key takes precedence. The token has no option, which would show it in {@code ps}. */
    private Optional<OperatorToken> operatorToken() {
        return operator.isEmpty() ? secret("PEERLINK_OPERATOR_TOKEN").map(OperatorToken::of) : Optional.empty();
    }

    /** Where operators' keys lie. */
    public static Path operatorsDirectory() {
        return Identity.defaultDirectory().resolve("operators");
    }

    /** The key that {@code --operator} names; empty without that option. */
    public Optional<Identity> operator() {
        return operator.isEmpty() ? Optional.empty() : Optional.of(operator(operator));
    }

    /** The key of an operator on this machine. */
    public static Identity operator(String name) {
        if (!Identity.exists(operatorsDirectory(), name)) {
            throw new CliException(
                    ExitCode.NOT_AUTHORISED,
                    "BAD_IDENTITY",
                    "no key for operator " + name + " on this machine",
                    "create one with peerlink operator init " + name + ", or copy it to " + operatorsDirectory());
        }
        return Identity.load(operatorsDirectory(), name);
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

    /** Sets what applies before any command runs. */
    void apply() {
        if (debug) {
            ((Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME)).setLevel(Level.DEBUG);
            ((Logger) LoggerFactory.getLogger("io.grpc")).setLevel(Level.INFO);
        }
    }

    /** Whether a person sits at both ends; the start script knows, Java's own word changed with JDK 22. */
    public static boolean isInteractive() {
        return Boolean.getBoolean("peerlink.stdin.terminal") && stdoutIsTerminal();
    }

    private static boolean stdoutIsTerminal() {
        return Boolean.getBoolean("peerlink.stdout.terminal");
    }

    /** Whether a person sees what goes to standard error; the start script knows. */
    public static boolean stderrIsTerminal() {
        return Boolean.getBoolean("peerlink.stderr.terminal");
    }

    public OutputFormat format() {
        if (output != null) {
            return output;
        }
        return stdoutIsTerminal() ? OutputFormat.TABLE : OutputFormat.PLAIN;
    }

    public Theme theme() {
        return new Theme(ansi());
    }

    Ansi ansi() {
        return switch (colour) {
            case AUTO -> stdoutIsTerminal() ? Ansi.AUTO : Ansi.OFF;
            case ALWAYS -> Ansi.ON;
            case NEVER -> Ansi.OFF;
        };
    }

    /** Prints to standard output, each line at once. */
    public Printer printer() {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        return new Printer(format(), statesShown(), theme(), out::println);
    }

    /** Refuses to go on if what was printed reached nobody: the reader of a pipe has gone, or a disk is full. Java says it to who asks only. */
    public static void requireOutput() {
        if (System.out.checkError()) {
            throw new CliException(
                    ExitCode.FAILED,
                    "OUTPUT_LOST",
                    "cannot write to standard output",
                    "the remaining messages were not acknowledged and will be redelivered");
        }
    }

    /** The name given, as typed; empty if none was. */
    public String idOrEmpty() {
        return id;
    }

    /** The name to act as; usage error without one. */
    public String requireId() {
        if (id.isEmpty()) {
            throw new CliException(ExitCode.USAGE, "USAGE", "no peer name given", "add --id NAME, or set PEERLINK_ID");
        }
        return id;
    }

    /** A client for a name that has a key on this machine, not connected yet. */
    public ClientBuilder existingPeer(String name) {
        if (!Identity.exists(Identity.defaultDirectory(), name)) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    "NOT_REGISTERED",
                    "no key for " + name + " on this machine",
                    "register first: peerlink register --id " + name);
        }
        return peer(Identity.load(Identity.defaultDirectory(), name)).registerIfUnknown(false);
    }

    /** A client that registers its name if nobody has it; makes a key if there is none. */
    public ClientBuilder newPeer(String name) {
        return peer(Identity.loadOrCreate(Identity.defaultDirectory(), name)).registerIfUnknown(true);
    }

    /** As {@link #existingPeer} or {@link #newPeer}, with end-to-end encryption: keys and lists lie beside the identities. */
    public static ClientBuilder sealing(ClientBuilder peer) {
        return peer.endToEnd(Identity.defaultDirectory());
    }

    /** As {@link #sealing}, for a look or a message: the peer's sealed messages go on being readable where it lives. */
    public static ClientBuilder visiting(ClientBuilder peer) {
        if (token().isPresent()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "USAGE",
                    "end-to-end encryption needs the peer's key, not a token",
                    "unset PEERLINK_TOKEN");
        }
        return peer.endToEndVisiting(Identity.defaultDirectory());
    }

    /**
     * As {@link #sealing} or {@link #visiting}, where that is of use but not asked for: without, if nothing can be written beside
     * the identities.
     */
    public static ClientBuilder opening(ClientBuilder peer, boolean visits) {
        Path directory = Identity.defaultDirectory();
        if (Files.isDirectory(directory) && !Files.isWritable(directory)) {
            return peer;
        }
        return visits ? peer.endToEndVisiting(directory) : sealing(peer);
    }

    /** A client that acts with this very key. */
    public ClientBuilder peer(Identity identity) {
        return client().identity(identity);
    }

    /** Returns a client for {@code PEERLINK_TOKEN}, or empty if that is not set. */
    public Optional<ClientBuilder> tokenHolder() {
        return token().map(this::holderOf);
    }

    private ClientBuilder holderOf(String text) {
        if (JwtText.isJwt(text)) {
            String name = id.isEmpty()
                    ? JwtText.subject(text)
                            .filter(IssuerNames::isPlain)
                            .orElseGet(
                                    () -> new ClusterAdmin(servers, timeout, trust(), Optional.empty()).peerName(text))
                    : id;
            return client().fixedJwt(name, text);
        }
        ApiToken token = ApiToken.of(text);
        if (!id.isEmpty() && !id.equalsIgnoreCase(token.name())) {
            throw new CliException(
                    ExitCode.USAGE,
                    "USAGE",
                    "PEERLINK_TOKEN belongs to " + token.name() + ", not to " + id,
                    "unset PEERLINK_TOKEN to use the key of " + id);
        }
        return client().token(token);
    }

    /** The API token or JWT for one-shot commands. It has no option, which would show it in {@code ps}. */
    public static Optional<String> token() {
        return secret("PEERLINK_TOKEN");
    }

    private static Optional<String> secret(String variable) {
        return Optional.ofNullable(System.getenv(variable)).map(String::strip).filter(text -> !text.isEmpty());
    }

    private ClientBuilder client() {
        return PeerLinkClient.builder()
                .servers(servers)
                .trust(trust())
                .connectTimeout(timeout)
                .reportFailures()
                .agent("peerlink-cli");
    }

    /**
     * Attaches as the peer of {@code PEERLINK_TOKEN}, or else of {@code --id}. The caller closes it.
     *
     * @param settings what this client needs beyond what the options say
     */
    public PeerLinkClient connect(UnaryOperator<ClientBuilder> settings) {
        PeerLinkClient client = start(settings);
        try {
            return client.connect();
        } catch (RuntimeException e) {
            client.close();
            throw e;
        }
    }

    /** Like {@link #connect}, but returns at once and attaches in the background. */
    public PeerLinkClient start(UnaryOperator<ClientBuilder> settings) {
        return settings.apply(
                        tokenHolder().orElseGet(() -> existingPeer(requireId())).requestTimeout(timeout))
                .build();
    }
}
