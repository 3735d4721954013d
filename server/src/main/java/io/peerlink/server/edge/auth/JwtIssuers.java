package io.peerlink.server.edge.auth;

import com.google.protobuf.ByteString;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.StateView.JwtOwner;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The configured JWT issuers and the names that they own. Without an issuer, the JOSE library is not loaded. Thread-safe. */
public final class JwtIssuers {
    private final LinearizableReads state;
    private final @Nullable JwtVerifier verifier;
    private final Map<String, OpenIdProvider> providers;

    private JwtIssuers(LinearizableReads state, @Nullable JwtVerifier verifier, Map<String, OpenIdProvider> providers) {
        this.providers = providers;
        this.state = state;
        this.verifier = verifier;
    }

    /** Returns an instance that accepts no JWT. */
    public static JwtIssuers none(LinearizableReads state) {
        return new JwtIssuers(state, null, Map.of());
    }

    /**
     * Reads the issuers' secrets.
     *
     * @param work verifies signatures after a download
     */
    public static JwtIssuers of(List<Issuer> issuers, LinearizableReads state, Executor work) throws IOException {
        Map<String, OpenIdProvider> providers = new HashMap<>();
        for (Issuer issuer : issuers) {
            if (issuer.provider().isPresent()) {
                providers.put(issuer.name(), new OpenIdProvider(issuer, issuers, work, System::nanoTime));
            }
        }
        return issuers.isEmpty()
                ? none(state)
                : new JwtIssuers(state, new JwtVerifier(issuers, work, System::nanoTime), Map.copyOf(providers));
    }

    /** Returns the provider through which the issuer's users sign in. */
    public Optional<OpenIdProvider> provider(String issuer) {
        return Optional.ofNullable(providers.get(issuer));
    }

    /** Returns the form in which the state stores a JWT's subject. */
    public static ByteString hashSubject(String subject) {
        return Signatures.sha256(ByteString.copyFromUtf8(subject));
    }

    /**
     * Starts downloading the key sets that are missing or old, and does not wait for them. Followers call it too, so that
     * a new leader has keys while the issuer is down.
     */
    public void refreshKeys() {
        if (verifier != null) {
            verifier.refreshKeys();
        }
    }

    /** Returns true if a bearer token is to be verified as a JWT, and not as an API token. */
    public boolean handles(String token) {
        return verifier != null && !token.startsWith("plk_") && token.indexOf('.') > 0;
    }

    /**
     * Checks a JWT's signature and claims, but not who owns its name. It computes a signature, so never call it on an
     * event loop. It does not block while keys are downloaded. Fails with {@link JwtException}.
     */
    public CompletableFuture<VerifiedJwt> verify(String jwt, long nowMs) {
        return verifier == null
                ? CompletableFuture.failedFuture(JwtException.invalid("no JWT issuer is configured"))
                : verifier.verify(jwt, nowMs);
    }

    /** See {@link io.peerlink.statemachine.StateView#jwtOwner}. Never call it on an event loop. */
    public Optional<JwtOwner> ownerOf(String peer) {
        return state.read(view -> view.jwtOwner(peer));
    }

    /** Returns the JWT under the name that its user has or will get. Never call it on an event loop. */
    public CompletableFuture<VerifiedJwt> named(VerifiedJwt jwt, Executor work) {
        if (!jwt.derived()) {
            return CompletableFuture.completedFuture(jwt);
        }
        // A lagging replica may lack the user or the issuer's secret, so only a current one names a new user.
        return state.find(
                        view -> Optional.of(named(view, jwt))
                                .filter(found ->
                                        view.jwtOwner(found.holder().peer()).isPresent()),
                        work)
                .thenApply(known -> known.orElseGet(() -> state.read(view -> named(view, jwt))));
    }

    private static VerifiedJwt named(StateView view, VerifiedJwt jwt) {
        String issuer = jwt.holder().issuer();
        return jwt.plain()
                .filter(plain -> owns(view, issuer, plain.holder().peer()))
                .orElseGet(() ->
                        jwt.as(UserNames.ofDerived(view, issuer, jwt.holder().peer())));
    }

    /** Returns true if the name is the issuer's. A locked or erased name counts, so that its user cannot start again under a derived one. */
    public static boolean owns(StateView view, String issuer, String name) {
        return view.jwtOwner(name)
                .filter(owner -> owner.registeredBy().equals(issuer))
                .isPresent();
    }

    /** Returns true if the peer is suspended. A lagging replica does not refuse a restored user. Never call it on an event loop. */
    public CompletableFuture<Boolean> isSuspended(String peer, Executor work) {
        return state.find(
                        view -> Optional.of(peer)
                                .filter(_ -> view.jwtOwner(peer)
                                        .filter(JwtOwner::suspended)
                                        .isEmpty()),
                        work)
                .thenApply(Optional::isEmpty);
    }

    /** Returns true if the JWT may act as its name. See {@link LinearizableReads#find} for the cost and the executor. */
    public CompletableFuture<Boolean> owns(VerifiedJwt jwt, Executor work) {
        return state.find(view -> view.jwtOwner(jwt.holder().peer()).filter(jwt::isAcceptedBy), work)
                .thenApply(Optional::isPresent);
    }
}
