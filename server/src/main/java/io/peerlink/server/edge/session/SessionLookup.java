package io.peerlink.server.edge.session;

import io.peerlink.server.edge.auth.Principal;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Finds the peer whose session holds a token. */
public interface SessionLookup {
    /** The result is empty if no attached session has the token. The future fails if that is unknown, and may complete on any thread. */
    CompletableFuture<Optional<Principal>> find(String sessionToken);
}
