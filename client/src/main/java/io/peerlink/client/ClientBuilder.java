package io.peerlink.client;

import io.peerlink.client.encryption.EndToEnd;
import io.peerlink.client.encryption.Opener;
import io.peerlink.client.identity.ApiToken;
import io.peerlink.client.identity.Identity;
import io.peerlink.client.inbox.Inbox;
import io.peerlink.client.inbox.InboxSettings;
import io.peerlink.client.inbox.ReceiptBook;
import io.peerlink.client.outbox.Outbox;
import io.peerlink.client.session.Credential;
import io.peerlink.client.session.Endpoint;
import io.peerlink.client.session.Platform;
import io.peerlink.client.session.Rpc;
import io.peerlink.client.session.Session;
import io.peerlink.client.session.SessionSettings;
import io.peerlink.protocol.v1.GetPeerKeysRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Configures and creates a {@link PeerLinkClient}. Obtain one from {@link PeerLinkClient#builder()}. Only
 * {@link #identity} is required.
 *
 * <p>Every setter returns this builder. Setters for timeouts and limits throw {@link IllegalArgumentException} unless
 * the value is positive. The builder is not thread-safe.
 */
public final class ClientBuilder {
    /** The routers' maximum for {@code Subscribe.credit}. Credit is returned in quarters, so a much larger value would stall deliveries. */
    private static final int CREDIT_MAX = 1_000_000;

    private List<String> servers = List.of("localhost:7401", "localhost:7402", "localhost:7403");
    private @Nullable Credential credential;
    private String inviteCode = "";
    private boolean registerIfUnknown = true;
    private Duration connectTimeout = Duration.ofSeconds(10);
    private Duration ackTimeout = Duration.ofSeconds(2);
    private Duration requestTimeout = Duration.ofSeconds(60);
    private int maxInFlight = 1_000;
    private long maxBufferedBytes = 8L << 20;
    private OverflowPolicy onFull = OverflowPolicy.BLOCK;
    private int credit = 1_000;
    private long prefetchBytes = 8L << 20;
    private @Nullable Executor callbackExecutor;
    private @Nullable ConnectionListener connectionListener;
    private @Nullable ErrorListener errorListener;
    private @Nullable CursorStore cursorStore;
    private String agent = "peerlink-java";
    private RouterTrust trust = RouterTrust.plainText();
    private boolean ownConnection;
    private @Nullable Path endToEndDirectory;
    private boolean keepsPublishedKey;

    ClientBuilder() {}

    /**
     * Sets the routers to contact first. The client learns the other routers when it attaches. The default is
     * {@code localhost:7401}, {@code localhost:7402} and {@code localhost:7403}.
     *
     * @param hostPort the routers' client addresses, each as host:port
     * @throws IllegalArgumentException if no address is given, or one is not host:port with a port from 1 to 65535
     */
    public ClientBuilder servers(String... hostPort) {
        return servers(List.of(hostPort));
    }

    /**
     * Sets the routers to contact first, like {@link #servers(String...)}.
     *
     * @throws IllegalArgumentException if the list is empty, or an address is not host:port with a port from 1 to 65535
     */
    public ClientBuilder servers(List<String> hostPort) {
        if (hostPort.isEmpty()) {
            throw new IllegalArgumentException("at least one server address is required");
        }
        hostPort.forEach(Endpoint::of);
        servers = List.copyOf(hostPort);
        return this;
    }

    /** Sets whether the client uses TLS and how it verifies routers. The default is {@link RouterTrust#plainText()}. */
    public ClientBuilder trust(RouterTrust routers) {
        trust = routers;
        return this;
    }

    /**
     * Gives this client a dedicated connection. By default, up to 50 clients in the JVM with an equal {@link #trust}
     * share one connection, which is much cheaper for both clients and routers. Use a dedicated connection for a client
     * whose traffic would delay the others.
     */
    public ClientBuilder ownConnection(boolean own) {
        ownConnection = own;
        return this;
    }

    /** Sets the peer name and key with which the client authenticates. This, {@link #token} or {@link #jwt} is required. */
    public ClientBuilder identity(Identity identity) {
        credential = new Credential.Key(identity);
        return this;
    }

    /**
     * Authenticates with an API token instead of a key. The token's scopes limit the client: a request outside them
     * fails with NOT_PERMITTED, and a subscription outside them closes the client. So does revoking the token, with
     * BAD_TOKEN. End-to-end encryption needs the key, so it is not available.
     */
    public ClientBuilder token(ApiToken token) {
        credential = new Credential.Token(token);
        return this;
    }

    /**
     * Authenticates with a JWT from an issuer that the routers trust. The name is registered on first use. Scopes and end-to-end encryption
     * are as for {@link #token}.
     *
     * <p>The client calls the supplier on the callback executor before every attach. When the JWT expires, the router ends the session, and
     * the client resumes it with the supplier's next JWT; no message is lost or duplicated. If the supplier throws or the routers reject
     * its JWT, the client keeps trying, with a backoff of up to 5 seconds. The third consecutive rejection is reported to the {@link
     * ErrorListener}, and {@link PeerLinkClient#connect} fails with it after its timeout.
     *
     * <p>A suspension of the user is final for the client, as it is with every other credential. The client becomes {@link
     * ConnectionState#REFUSED}, fails its calls with SUSPENDED, and stops calling the supplier. A send that was in flight can fail with
     * OUTCOME_UNKNOWN. Build a new client once the user is restored. It receives the messages that waited.
     *
     * @param name the peer's name; {@link io.peerlink.client.identity.JwtNames} computes it from the JWT's name claim
     * @param supplier returns a valid JWT; it may block
     */
    public ClientBuilder jwt(String name, Supplier<String> supplier) {
        credential = new Credential.Jwt(name.toLowerCase(Locale.ROOT), supplier, true);
        return this;
    }

    /** Like {@link #jwt}, with one JWT that cannot be renewed. The client closes with BAD_TOKEN once the routers reject it. */
    public ClientBuilder fixedJwt(String name, String jwt) {
        credential = new Credential.Jwt(name.toLowerCase(Locale.ROOT), () -> jwt, false);
        return this;
    }

    /**
     * Sets whether the client registers its name, with this identity's key, if the name is unused. The default is true.
     */
    public ClientBuilder registerIfUnknown(boolean register) {
        registerIfUnknown = register;
        return this;
    }

    /** Sets the invite code, which is needed to register in an invite-only cluster or to unlock a locked name. */
    public ClientBuilder inviteCode(String code) {
        inviteCode = code;
        return this;
    }

    /**
     * Sets how long {@link PeerLinkClient#connect} waits, and how long one connection attempt to one router may take.
     * The default is 10 seconds.
     */
    public ClientBuilder connectTimeout(Duration limit) {
        connectTimeout = positive(limit);
        return this;
    }

    /**
     * Sets how long the router may stay silent while a response is outstanding before the client disconnects from it.
     * After half of this time, the client starts to look for another leader in parallel. Any byte from the router ends the silence.
     * The default is 2 seconds.
     */
    public ClientBuilder ackTimeout(Duration limit) {
        ackTimeout = positive(limit);
        return this;
    }

    /**
     * Sets how long a request or query may wait for its outcome before its future fails. The same timeout limits how
     * long a send blocks when the send window is full. It does not count {@link PeerLinkClient#slowLinkTime}.
     * The default is 60 seconds.
     */
    public ClientBuilder requestTimeout(Duration limit) {
        requestTimeout = positive(limit);
        return this;
    }

    /** Sets the size of the send window: the maximum number of sends that await an outcome. The default is 1,000. */
    public ClientBuilder maxInFlight(int requests) {
        maxInFlight = (int) positive(requests);
        return this;
    }

    /**
     * Sets the maximum total body size of the sends that await an outcome. A single message is always accepted, even if
     * it is larger. The default is 8 MiB.
     */
    public ClientBuilder maxBufferedBytes(long bytes) {
        maxBufferedBytes = positive(bytes);
        return this;
    }

    /**
     * Sets what a send does when {@link #maxInFlight} or {@link #maxBufferedBytes} is reached. The default is
     * {@link OverflowPolicy#BLOCK}.
     */
    public ClientBuilder onFull(OverflowPolicy policy) {
        onFull = policy;
        return this;
    }

    /**
     * Sets the prefetch limit: the maximum number of deliveries that are in flight or waiting for the handler. The
     * default is 1,000. Larger values than 1,000,000, the routers' maximum, are capped.
     */
    public ClientBuilder credit(int deliveries) {
        credit = (int) Math.min(positive(deliveries), CREDIT_MAX);
        return this;
    }

    /**
     * Sets the maximum total body size of the messages that are in flight or waiting for the handler. The last message
     * may exceed it. The default is 8 MiB.
     *
     * <p>A message stops counting when the handler returns. With {@link AckMode#MANUAL}, only {@link #credit} limits
     * the messages that the application still holds.
     */
    public ClientBuilder maxPrefetchBytes(long bytes) {
        prefetchBytes = positive(bytes);
        return this;
    }

    /**
     * Sets the executor that runs handlers and listeners and completes futures. By default, all clients in the JVM
     * share a pool of daemon threads.
     *
     * <p>A client uses the executor for three ordered queues, each of which runs one task at a time, and for one more
     * task per query response. The executor must not run tasks on the calling thread, because that thread handles
     * network I/O for several clients. If callbacks block on queries, it needs a spare thread to complete them. The
     * application owns the executor and shuts it down.
     */
    public ClientBuilder callbackExecutor(Executor executor) {
        callbackExecutor = executor;
        return this;
    }

    /**
     * Sets the listener for connection events. By default, the client logs a permanent rejection at WARN and all other
     * events at DEBUG.
     */
    public ClientBuilder connectionListener(ConnectionListener listener) {
        connectionListener = listener;
        return this;
    }

    /** Sets the listener for handler failures and other asynchronous errors. By default, the client logs them. */
    public ClientBuilder errorListener(ErrorListener listener) {
        errorListener = listener;
        return this;
    }

    /** Sets a store that records the last handled message across restarts. By default there is none. */
    public ClientBuilder cursorStore(CursorStore store) {
        cursorStore = store;
        return this;
    }

    /**
     * Enables end-to-end encryption. The client publishes an encryption key, decrypts sealed messages, and can send
     * {@link OutgoingMessage#sealed} messages. It is disabled by default.
     *
     * <p>The published key replaces one that this peer published from another machine, unless that machine's key is
     * also in the directory. After a replacement, only this machine can decrypt new messages.
     *
     * @param directory stores the encryption key (next to the identity key; generated if missing), the pinned keys of
     *     other peers, and the list of decrypted messages. The command line uses {@link Identity#defaultDirectory}.
     */
    public ClientBuilder endToEnd(Path directory) {
        endToEndDirectory = directory;
        keepsPublishedKey = false;
        return this;
    }

    /**
     * Enables end-to-end encryption like {@link #endToEnd}, but does not replace a key that this peer published from
     * another machine. Use it on a secondary machine, so that the primary one can still decrypt new messages.
     */
    public ClientBuilder endToEndVisiting(Path directory) {
        endToEndDirectory = directory;
        keepsPublishedKey = true;
        return this;
    }

    /** Has no effect: the client always reports FAILED. */
    public ClientBuilder reportFailures() {
        return this;
    }

    /** Has no effect: the client always reports CANCELLED. */
    public ClientBuilder reportCancellations() {
        return this;
    }

    /** Has no effect: the client always reports every state as it is. */
    public ClientBuilder exactStates() {
        return this;
    }

    /** Sets the application's name and version, which the router logs. The default is {@code peerlink-java}. */
    public ClientBuilder agent(String program) {
        agent = program;
        return this;
    }

    /**
     * Creates the client, which starts to connect in the background. Call {@link PeerLinkClient#connect()} to wait for
     * the connection.
     *
     * @throws IllegalStateException if no identity is set
     * @throws PeerLinkException BAD_IDENTITY if end-to-end encryption is enabled and its key cannot be read or created
     */
    public PeerLinkClient build() {
        return build(Platform.system(trust, ownConnection));
    }

    /**
     * <b>Internal:</b> not part of the SDK's API, and may change in any release. Applications use {@link #build()}.
     *
     * <p>Creates a client with the given clock, session thread and channels, for simulation and tests. Callbacks still
     * run on the shared threads unless {@link #callbackExecutor} is also set.
     */
    public PeerLinkClient build(Platform platform) {
        Credential peerCredential = credential;
        if (peerCredential == null) {
            throw new IllegalStateException(
                    "an identity is required: call identity(Identity.loadOrCreate(directory, name)) or token(...)");
        }
        if (endToEndDirectory != null && !(peerCredential instanceof Credential.Key)) {
            throw new IllegalStateException("end-to-end encryption needs an identity, not a token");
        }
        SessionSettings settings = new SessionSettings(
                peerCredential,
                registerIfUnknown,
                inviteCode,
                servers,
                connectTimeout,
                ackTimeout,
                requestTimeout,
                agent,
                trust);
        ReceiptBook receipts = new ReceiptBook();

        Callbacks callbacks = new Callbacks(callbackExecutor, connectionListener, errorListener, receipts);
        Duration blockTimeout = onFull == OverflowPolicy.BLOCK ? requestTimeout : Duration.ZERO;
        Outbox outbox = new Outbox(maxInFlight, maxBufferedBytes, blockTimeout, callbacks.completions());
        Session session = new Session(settings, outbox, callbacks, callbacks.answers(), platform);
        Optional<SealedSends> sealed = Optional.ofNullable(endToEndDirectory)
                .map(directory -> new SealedSends(
                        endToEnd(((Credential.Key) peerCredential).identity(), directory, session, platform),
                        session,
                        outbox,
                        callbacks));
        Inbox inbox = new Inbox(
                new InboxSettings(
                        peerCredential.name(),
                        credit,
                        prefetchBytes,
                        Optional.ofNullable(cursorStore),
                        callbacks.errors(),
                        sealed.map(SealedSends::opener).orElseGet(Opener::none)),
                callbacks.deliveries(),
                session,
                receipts);
        sealed.ifPresent(sends -> sends.publishWhenAttached(!keepsPublishedKey));
        session.start(inbox);
        return new SessionClient(
                settings, new SessionClient.Parts(session, outbox, inbox, receipts, callbacks, sealed));
    }

    private static EndToEnd endToEnd(Identity identity, Path directory, Session session, Platform platform) {
        return new EndToEnd(
                identity,
                new EndToEnd.Dependencies(
                        directory,
                        peer -> session.queries()
                                .callOnSessionThread(
                                        Rpc.GET_PEER_KEYS,
                                        GetPeerKeysRequest.newBuilder()
                                                .setPeer(peer)
                                                .build()),
                        () -> session.attachment()
                                .map(Attachment::clusterId)
                                .orElseThrow(() ->
                                        new IllegalStateException("the cluster id is unknown before the first attach")),
                        platform.nanoTime()));
    }

    private static Duration positive(Duration limit) {
        if (limit.isNegative() || limit.isZero()) {
            throw new IllegalArgumentException("a timeout must be positive: " + limit);
        }
        return limit;
    }

    private static long positive(long number) {
        if (number < 1) {
            throw new IllegalArgumentException("a limit must be at least 1: " + number);
        }
        return number;
    }
}
