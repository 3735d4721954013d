package io.peerlink.server.tls;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.ServerConfig.RouterAddress;
import io.peerlink.server.config.ServerConfig.TlsVersion;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A router's TLS credentials for its client and Raft ports. Thread-safe, except for {@link #reload}. */
public final class RouterTls {
    private static final List<String> TLS_1_3_ONLY = List.of("TLSv1.3");
    private static final List<String> WITH_TLS_1_2 = List.of("TLSv1.3", "TLSv1.2");

    private final Credentials clients;
    private final Credentials raft;
    private final List<String> clientProtocols;

    private RouterTls(ServerConfig.Tls files, RouterAddress self) throws IOException {
        this.clients = Credentials.read(files.clients(), self.client().host());
        this.raft = Credentials.read(files.raft(), self.raft().host());
        this.clientProtocols = files.minVersion() == TlsVersion.V1_3 ? TLS_1_3_ONLY : WITH_TLS_1_2;
    }

    /**
     * Loads all files. Returns empty if TLS is not configured.
     *
     * @throws IOException naming the unusable file and the reason
     */
    public static Optional<RouterTls> of(ServerConfig config) throws IOException {
        return config.tls().isPresent()
                ? Optional.of(new RouterTls(config.tls().get(), config.self()))
                : Optional.empty();
    }

    /** Reloads changed files for new connections. Reads six small files. Only one thread may call this. */
    public void reload() {
        clients.reload();
        raft.reload();
    }

    /** Returns the earliest expiry on any port. */
    public Expiry expiry() {
        return clients.expiry().earlier(raft.expiry());
    }

    /** Returns the credentials for the client port and for calls to other routers' client ports. */
    public Credentials clients() {
        return clients;
    }

    /** Returns the credentials for the Raft port. */
    public Credentials raft() {
        return raft;
    }

    /** Returns the JDK names of the TLS versions that clients may use. */
    public List<String> clientProtocols() {
        return clientProtocols;
    }

    /** Returns the JDK names of the TLS versions that routers use with each other. */
    public List<String> routerProtocols() {
        return TLS_1_3_ONLY;
    }
}
