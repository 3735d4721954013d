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

    enum OnOff {
        ON,
        OFF
    }

    /** Returns the options of the root command. */
    public static CommonOptions of(CommandSpec spec) {
        return ((PeerLinkCli) spec.root().userObject()).options();
    }

    public List<String> servers() {
        return servers;
    }

    /**
     * Returns how to authenticate routers. In order of precedence: the CA from {@code --ca}; the settings of this checkout's local cluster;
     * trust on first use, if requested or if one of the routers is already pinned; plain text.
     *
     * @throws CliException if plain text would leave this machine and {@code --insecure} is not set
     */
    public RouterTrust trust() {
        if (!authority.isEmpty()) {
            return trust(authority);
        }
        Optional<Path> localAuthority = CheckoutCluster.authority(servers);
        if (localAuthority.isPresent()) {
            return RouterTrust.authority(localAuthority.get());
        }
        if (!tls && CheckoutCluster.isPlain(servers)) {
            // Ignore pinned certificates: they may belong to an earlier cluster on the same ports.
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

    /** Returns true if an option requests TLS. {@link #trust} may also choose TLS without one. */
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

    /** Creates a client for status queries. */
    public ClusterClient cluster() {
        return cluster(timeout);
    }

    /** Like {@link #cluster()}, with the timeout capped at {@code atMost}. */
    public ClusterClient cluster(Duration atMost) {
        Duration limit = timeout.compareTo(atMost) < 0 ? timeout : atMost;
        return operatorToken()
                .map(token -> new ClusterClient(limit, trust(), token))
                .orElseGet(() -> new ClusterClient(limit, trust(), operator()));
    }

    /** Creates a client for administrative calls. */
    public ClusterAdmin admin() {
        return operatorToken()
                .map(token -> new ClusterAdmin(servers, timeout, trust(), token))
                .orElseGet(() -> new ClusterAdmin(servers, timeout, trust(), operator()));
    }

    /** An operator's key takes precedence. The token has no option, which would show it in {@code ps}. */
    private Optional<OperatorToken> operatorToken() {
        return operator.isEmpty() ? secret("PEERLINK_OPERATOR_TOKEN").map(OperatorToken::of) : Optional.empty();
    }

    /** Returns the directory that holds operator keys. */
    public static Path operatorsDirectory() {
        return Identity.defaultDirectory().resolve("operators");
    }

    /** The key that {@code --operator} names; empty without that option. */
    public Optional<Identity> operator() {
        return operator.isEmpty() ? Optional.empty() : Optional.of(operator(operator));
    }

    /** Loads an operator's key from this machine. */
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

    /** Applies {@code --debug}. Called before any command runs. */
    void apply() {
        if (debug) {
            ((Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME)).setLevel(Level.DEBUG);
            ((Logger) LoggerFactory.getLogger("io.grpc")).setLevel(Level.INFO);
        }
    }

    /**
     * Returns true if standard input and output are terminals. The start script detects this, because {@code System.console()} changed its
     * meaning in JDK 22.
     */
    public static boolean isInteractive() {
        return Boolean.getBoolean("peerlink.stdin.terminal") && stdoutIsTerminal();
    }

    private static boolean stdoutIsTerminal() {
        return Boolean.getBoolean("peerlink.stdout.terminal");
    }

    /** Returns true if standard error is a terminal, as detected by the start script. */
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

    /** Creates a printer for standard output that flushes each line. */
    public Printer printer() {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        return new Printer(format(), statesShown(), theme(), out::println);
    }

    /** Throws if a write to standard output failed, for example on a closed pipe or a full disk. {@code PrintStream} hides such errors. */
    public static void requireOutput() {
        if (System.out.checkError()) {
            throw new CliException(
                    ExitCode.FAILED,
                    "OUTPUT_LOST",
                    "cannot write to standard output",
                    "the remaining messages were not acknowledged and will be redelivered");
        }
    }

    /** Returns {@code --id} as typed, or an empty string. */
    public String idOrEmpty() {
        return id;
    }

    /** Returns {@code --id}, or throws a usage error if it is missing. */
    public String requireId() {
        if (id.isEmpty()) {
            throw new CliException(ExitCode.USAGE, "USAGE", "no peer name given", "add --id NAME, or set PEERLINK_ID");
        }
        return id;
    }

    /** Returns a client builder for a peer whose key is on this machine. */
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

    /** Returns a client builder that registers the name if it is free. Creates a key if there is none. */
    public ClientBuilder newPeer(String name) {
        return peer(Identity.loadOrCreate(Identity.defaultDirectory(), name)).registerIfUnknown(true);
    }

    /** Enables end-to-end encryption, with its key files in the identity directory. */
    public static ClientBuilder sealing(ClientBuilder peer) {
        return peer.endToEnd(Identity.defaultDirectory());
    }

    /** Enables end-to-end encryption for a one-shot command. It keeps the published key, so the peer's main device can still decrypt. */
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

    /** Enables end-to-end encryption unless the identity directory is read-only. For commands that decrypt if they can. */
    public static ClientBuilder opening(ClientBuilder peer, boolean visits) {
        Path directory = Identity.defaultDirectory();
        if (Files.isDirectory(directory) && !Files.isWritable(directory)) {
            return peer;
        }
        return visits ? peer.endToEndVisiting(directory) : sealing(peer);
    }

    /** Returns a client builder for the given key. */
    public ClientBuilder peer(Identity identity) {
        return client().identity(identity);
    }

    /** Returns a client for {@code PEERLINK_TOKEN}, or empty if that is not set. */
    public Optional<ClientBuilder> tokenHolder() {
        return token().map(this::tokenClient);
    }

    private ClientBuilder tokenClient(String text) {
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
     * Attaches as the peer of {@code PEERLINK_TOKEN}, or else of {@code --id}. The caller closes the client.
     *
     * @param settings applies the command's own client settings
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
