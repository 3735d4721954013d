package io.peerlink.server.edge.auth;

import io.peerlink.server.config.Issuer;
import io.peerlink.server.raft.LinearizableReads;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The configured JWT issuers and the names that they own. Without an issuer, the JOSE library is not loaded. Thread-safe. */
public final class JwtIssuers {
    private final LinearizableReads state;
    private final @Nullable JwtVerifier verifier;

    private JwtIssuers(LinearizableReads state, @Nullable JwtVerifier verifier) {
        this.state = state;
        this.verifier = verifier;
    }

    /** Accepts no JWT. */
    public static JwtIssuers none(LinearizableReads state) {
        return new JwtIssuers(state, null);
    }

    /**
     * Reads the issuers' secrets. Key sets are downloaded on first use.
     *
     * @param work verifies signatures after a download
     */
    public static JwtIssuers of(List<Issuer> issuers, LinearizableReads state, Executor work) throws IOException {
        return issuers.isEmpty()
                ? none(state)
                : new JwtIssuers(state, new JwtVerifier(issuers, work, System::nanoTime));
    }

    /** Whether a bearer token is to be verified as a JWT, and not as an API token. */
    public boolean handles(String token) {
        return verifier != null && !token.startsWith("plk_") && token.indexOf('.') > 0;
    }

    /**
     * Checks a JWT's signature and claims, but not who owns its name. It computes a signature, so never call it on an
     * event loop. It does not block while keys are downloaded. Fails with {@link JwtException}.
     */
    public CompletableFuture<Principal> verify(String jwt, long nowMs) {
        return verifier == null
                ? CompletableFuture.failedFuture(JwtException.invalid("no JWT issuer is configured"))
                : verifier.verify(jwt, nowMs);
    }

    /** See {@link io.peerlink.statemachine.StateView#issuerOf}. Call it only on the leader, and never on an event loop. */
    public Optional<String> issuerOf(String peer) {
        return state.read(view -> view.issuerOf(peer));
    }

    /** Whether the holder's issuer owns the name. See {@link LinearizableReads#find} for the cost and the executor. */
    public CompletableFuture<Boolean> owns(Principal holder, Executor work) {
        return state.find(view -> view.issuerOf(holder.peer()).filter(holder.issuer()::equals), work)
                .thenApply(Optional::isPresent);
    }
}
