package io.peerlink.server.config;

import com.google.common.collect.Comparators;
import com.google.protobuf.ByteString;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A router's validated configuration. {@code conf/peerlink.conf} documents each key.
 *
 * @param diskFreeMin the free bytes on the disk of dataDir below which new messages are rejected
 * @param routers all routers, including this one, in configured order
 * @param bindHost the address to listen on; if empty, the host in this router's entry
 * @param joinWhenEmpty whether a router without data asks all others before it starts, and joins a running cluster
 * @param preferListeners whether a voter redirects sessions while a listener accepts them
 * @param searchEnabled whether this router runs searches for messages
 * @param drain the longest time over which the router spreads the ends of its sessions
 * @param tls empty if TLS is disabled
 * @param insecure whether the router may listen beyond loopback without TLS
 * @param development whether the web port may accept administrative calls without a key
 */
public record ServerConfig(
        String routerId,
        String clusterId,
        Path dataDir,
        long diskFreeMin,
        List<RouterAddress> routers,
        String bindHost,
        Http http,
        Web web,
        Raft raft,
        Limits limits,
        Connections connections,
        Access access,
        Retention retention,
        Webhooks webhooks,
        NotificationConfig notifications,
        Backups backups,
        boolean joinWhenEmpty,
        boolean preferListeners,
        boolean searchEnabled,
        Duration tick,
        Duration drain,
        Optional<Tls> tls,
        boolean insecure,
        boolean development) {
    /** The audit log's name for a caller that needs no authentication. */
    public static final String NO_OPERATOR = "loopback";

    /** The audit log's name for the router's own events. */
    public static final String ROUTER_ITSELF = "router";

    /** The audit log's name for a caller that failed authentication. */
    public static final String UNAUTHENTICATED = "stranger";

    /** The largest cluster with listeners. Each pair of routers keeps a link, and the leader sends the log to each. */
    public static final int ROUTERS_MAX = 9;

    /** Reserved names that an operator cannot have. */
    static final List<String> NOT_OPERATORS = List.of(NO_OPERATOR, ROUTER_ITSELF, UNAUTHENTICATED);

    static final Pattern ID = Pattern.compile("[a-z0-9][a-z0-9._-]{0,63}");

    public ServerConfig {
        routers = List.copyOf(routers);
    }

    /** Returns this router's own addresses. */
    public RouterAddress self() {
        return routers.stream()
                .filter(router -> router.id().equals(routerId))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Returns the host to listen on: {@code bind-host} if it is set, and otherwise the host of the address. The Raft port of a single
     * development router stays on its loopback address, because anyone who reached it could write the log.
     */
    public String bindHost(HostPort address) {
        boolean privateRaftPort = development
                && routers.size() == 1
                && address.equals(routers.get(0).raft())
                && Web.isLoopbackName(address.host());
        return bindHost.isEmpty() || privateRaftPort ? address.host() : bindHost;
    }

    /** Returns true if other machines can reach one of this router's ports. A host that cannot be resolved counts as reachable. */
    public boolean listensBeyondLoopback() {
        return !servesOnlyLoopback() || !isLoopback(bindHost(self().raft()));
    }

    /** Returns true if only this machine can reach the client port and the web port. */
    public boolean servesOnlyLoopback() {
        return isLoopback(bindHost(self().client()));
    }

    /** Returns true if the configuration indicates a proxy in front of this router. A loopback caller may then be remote. */
    public boolean declaresProxy() {
        return !connections.trustedProxies().isEmpty()
                || connections.proxyProtocol()
                || !web.hosts().isEmpty()
                || !web.urls().stream().map(Web::hostOf).allMatch(Web::isLoopbackName);
    }

    /** Returns true if the routers sign the users of an issuer in. */
    public boolean hasCommunity() {
        return access.issuers().stream().anyMatch(issuer -> issuer.signIn().isPresent());
    }

    /** Returns true if the configuration lists an operator or an operators file. */
    public boolean listsOperators() {
        return !access.operators().isEmpty() || access.operatorsFile().isPresent();
    }

    /**
     * Returns true if every administrative call needs an operator's credential. Resolves host names, so do not call it on an event loop.
     */
    public boolean needsOperator() {
        return listsOperators() || declaresProxy() || listensBeyondLoopback();
    }

    /** Returns the registration mode with AUTO resolved for a client that no proxy forwards. Resolves host names, so do not call it on an event loop. */
    public Registration registration() {
        return switch (access.registration()) {
            case AUTO -> listensBeyondLoopback() || declaresProxy() ? Registration.INVITE : Registration.OPEN;
            case OPEN, INVITE, CLOSED -> access.registration();
        };
    }

    private static boolean isLoopback(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** Returns the configured routers that vote. */
    public List<RouterAddress> voters() {
        return routers.stream().filter(router -> !router.listener()).toList();
    }

    /** One router of the cluster. A listener stores the log and serves clients, but never votes or leads. */
    public record RouterAddress(String id, HostPort client, HostPort raft, boolean listener) {
        /** Creates a voter. */
        public RouterAddress(String id, HostPort client, HostPort raft) {
            this(id, client, raft, false);
        }
    }

    /** Returns true if the text is a valid router or cluster id. */
    public static boolean isRouterId(String text) {
        return ID.matcher(text).matches();
    }

    /** A host name or address and a port from 1 to 65535. */
    public record HostPort(String host, int port) {
        private static final Pattern FORM = Pattern.compile("(?:\\[([0-9a-fA-F:]+)]|([^:\\s_]+)):([0-9]{1,5})");

        /** Parses {@code host:port}, with an IPv6 address in brackets. Rejects hosts with an underscore, which gRPC cannot connect to. */
        public static Optional<HostPort> parse(String text) {
            Matcher matcher = FORM.matcher(text);
            int port = matcher.matches() ? Integer.parseInt(matcher.group(3)) : 0;
            return port < 1 || port > 65535
                    ? Optional.empty()
                    : Optional.of(new HostPort(matcher.group(1) != null ? matcher.group(1) : matcher.group(2), port));
        }

        /** Parses text that is known to be valid. Throws IllegalArgumentException if it is not. */
        public static HostPort of(String text) {
            return parse(text).orElseThrow(() -> new IllegalArgumentException(text));
        }

        @Override
        public String toString() {
            return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
        }
    }

    /**
     * The monitoring port.
     *
     * @param bind the address to listen on
     * @param port 0 if it is disabled
     */
    public record Http(String bind, int port) {}

    /** Returns the base URL of this router's web port at the host of its client address; empty if the port is disabled. */
    public String webUrl() {
        return web.port() == 0
                ? ""
                : (tls.isPresent() ? "https://" : "http://")
                        + new HostPort(self().client().host(), web.port());
    }

    /**
     * The HTTP API. It listens on the same address as the client port.
     *
     * @param port 0 if it is disabled
     * @param origins browser origins that may use it, in lower case; {@code *} allows all
     * @param hosts host names, in lower case, that it accepts on loopback in addition to loopback names
     * @param urls the origins of all routers' web ports as browsers reach them, in lower case
     * @param chat whether it serves the chat app
     */
    public record Web(int port, List<String> origins, List<String> hosts, List<String> urls, boolean chat) {
        private static final Pattern LOOPBACK =
                Pattern.compile("([a-z0-9.-]+\\.)?localhost\\.?|127(\\.[0-9]{1,3}){3}|\\[::1]");

        public Web {
            origins = List.copyOf(origins);
            hosts = List.copyOf(hosts);
            urls = List.copyOf(urls);
        }

        /** Returns the host of a base URL. */
        public static String hostOf(String url) {
            return url.substring(url.indexOf("://") + "://".length()).replaceFirst(":[0-9]*$", "");
        }

        /** Returns true if a host in lower case always means the local machine. Resolves no name. */
        public static boolean isLoopbackName(String host) {
            return LOOPBACK.matcher(host).matches();
        }
    }

    /** The settings of the replicated log. */
    public record Raft(
            Duration electionTimeoutMin,
            Duration electionTimeoutMax,
            int batchesInFlight,
            int batchBytes,
            int batchCommands,
            long waitingBytes,
            int checkpointEntries,
            long checkpointBytes,
            int keepEntries,
            long keepBytes,
            long catchUpBytes,
            int checkpointsKept) {
        /** Returns the time without contact after which a router stops serving and a link counts as broken. It outlasts an election. */
        public Duration staleAfter() {
            return patience().multipliedBy(3);
        }

        /** Returns the time without progress after which a command has an unknown outcome and a read fails. */
        public Duration giveUpAfter() {
            return patience().multipliedBy(5);
        }

        private Duration patience() {
            return Duration.ofMillis(Math.max(1_000, electionTimeoutMax.toMillis()));
        }
    }

    /**
     * This router's TLS settings.
     *
     * @param clients the certificate for the client port, and the CA for calls to other routers' client ports
     * @param minVersion the lowest TLS version that clients may use
     * @param raft the certificate and CA for the Raft port
     */
    public record Tls(PemFiles clients, TlsVersion minVersion, PemFiles raft) {}

    /** The paths of a certificate, its private key, and the CA that verifies the other side's certificates. */
    public record PemFiles(Path certificate, Path key, Path authority) {}

    public enum TlsVersion {
        V1_2("1.2"),
        V1_3("1.3");

        private final String number;

        TlsVersion(String number) {
            this.number = number;
        }

        /** Returns the version as it is written in the configuration. */
        public String number() {
            return number;
        }
    }

    /** Limits on clients. Zero means unlimited for the rates, the inbox and schedule limits, and the limits on groups, invitations and blocked peers. */
    public record Limits(
            int bodyBytes,
            int unsettledRequests,
            Duration ttl,
            int sessions,
            int sessionsPerPeer,
            int sendsPerSecond,
            int deliveriesPerSecond,
            int registrationsPerSecond,
            int sessionsPerSecond,
            long inboxMessages,
            long inboxBytes,
            int groupsPerPeer,
            int managedGroupsPerPeer,
            int membersPerGroup,
            int membersPerChannel,
            int invitationsPerPeer,
            int blockedPerPeer,
            int tokensPerPeer,
            long schedulesPerPeer,
            long scheduleBytesPerPeer,
            Duration attachTimeout,
            Duration editWindow) {}

    /**
     * Access control for registration and administration.
     *
     * @param operators the operators listed in the configuration itself
     * @param operatorsFile a file with more operators, which {@link OperatorList} reloads when it changes
     * @param auditBytes the size at which an audit log file is rotated
     * @param auditKeepBytes cap on the rotated files of the audit log; 0 keeps all
     * @param operatorTokenTtl the longest lifetime of an operator token that this router accepts
     * @param issuers the issuers whose JWTs authenticate peers
     */
    public record Access(
            Registration registration,
            List<Operator> operators,
            Optional<Path> operatorsFile,
            long auditBytes,
            long auditKeepBytes,
            Duration operatorTokenTtl,
            List<Issuer> issuers) {
        public Access {
            operators = List.copyOf(operators);
            issuers = List.copyOf(issuers);
        }
    }

    /** The policy for registering a new name. */
    public enum Registration {
        /** OPEN if the router listens only on loopback, and INVITE otherwise. */
        AUTO,
        OPEN,
        INVITE,
        CLOSED
    }

    /**
     * An administrator of the cluster.
     *
     * @param publicKey an Ed25519 key, as a DER-encoded X.509 SubjectPublicKeyInfo
     */
    public record Operator(String name, ByteString publicKey, boolean readOnly) {}

    /**
     * Limits on client connections.
     *
     * @param perAddress connections per network address
     * @param unattachedPerAddress connections without an attached session, per network address
     * @param unattached connections without an attached session, in total
     * @param unattachedPerMinute new connections that never attach, in total; 0 for no limit
     * @param newPerSecond new connections per network address; 0 for no limit
     * @param calls concurrent calls per connection
     * @param resetsPerMinute cancelled calls per connection
     * @param controlFramesPerSecond HTTP/2 frames without payload per connection; 0 for no limit
     * @param halfRequestBytes the total size of partially received requests; 0 for no limit
     * @param headerBytes the size of a call's headers
     * @param handshakeTimeout the time allowed for the TLS and HTTP/2 handshakes
     * @param idle how long a connection may have no call
     * @param idlePingInterval the longest ping interval that a crowded router asks of idle clients; zero to ask for none
     * @param age the connection age at which a client must reconnect
     * @param trustedProxies load balancers that may report a client's real address
     * @param proxyProtocol whether they report it on the gRPC port, with the PROXY protocol
     */
    public record Connections(
            int perAddress,
            int unattachedPerAddress,
            int unattached,
            int unattachedPerMinute,
            int newPerSecond,
            int calls,
            int resetsPerMinute,
            int controlFramesPerSecond,
            long halfRequestBytes,
            int headerBytes,
            Duration handshakeTimeout,
            Duration idle,
            Duration idlePingInterval,
            Duration age,
            List<AddressRange> trustedProxies,
            boolean proxyProtocol) {
        /** A client that sends no pings of its own may rely on this interval to check the router. */
        private static final Duration KEEP_ALIVE_MAX = Duration.ofSeconds(20);
        /** An idle client's own ping normally arrives before the router would send one. */
        private static final Duration PING_MARGIN = Duration.ofSeconds(4);

        /** Returns how long a client that sends pings of its own may be silent until the router pings it. */
        public Duration silenceBeforePing() {
            return idlePingInterval.isZero() ? KEEP_ALIVE_MAX : idlePingInterval.plus(PING_MARGIN);
        }

        /** Returns the interval of the pings and heartbeats that keep any other idle stream open at a proxy. */
        public Duration keepAliveInterval() {
            return Comparators.min(silenceBeforePing(), KEEP_ALIVE_MAX);
        }
    }

    /**
     * The limits on outgoing webhooks.
     *
     * @param allow origins in lower case without a default port, or {@link #ANY_PUBLIC}
     * @param privateNetworks where a host name in {@code allow} may lead, besides public addresses
     */
    public record Webhooks(List<String> allow, List<AddressRange> privateNetworks, Duration timeout, int max) {
        public static final String ANY_PUBLIC = "https://*";
    }

    /**
     * The schedule of this router's backups.
     *
     * @param dir empty if the router takes none
     * @param offset how long after each multiple of the interval, counted from the Unix epoch, a backup is due
     */
    public record Backups(Optional<Path> dir, Duration interval, Duration offset, int keep, boolean keepIsSet) {}
}
