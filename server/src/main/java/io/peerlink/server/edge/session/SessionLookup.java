package io.peerlink.server.edge.session;

import io.peerlink.server.edge.auth.Principal;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Finds the peer whose session holds a token. */
public interface SessionLookup {
    /** The result is empty if no attached session is known to have the token. The future may complete on any thread. */
    CompletableFuture<Optional<Principal>> find(String sessionToken);
}
