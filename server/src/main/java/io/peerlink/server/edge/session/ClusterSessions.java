package io.peerlink.server.edge.session;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.relay.v1.LinkMessage;
import io.peerlink.relay.v1.SessionHolder;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.link.LinkHandler;
import io.peerlink.server.link.RouterLinks;
import io.peerlink.server.raft.LinearizableReads;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/** Makes session tokens valid on every router. A token names the router of its session, and the other routers ask that one. Thread-safe. */
public final class ClusterSessions implements SessionLookup, LinkHandler {
    /** Any client can present a token, so the requests in flight are limited. */
    private static final int REQUESTS_MAX = 1_000;

    private final SessionRegistry sessions;
    private final RouterLinks links;
    private final LinearizableReads reads;
    private final Semaphore requests = new Semaphore(REQUESTS_MAX);

    public ClusterSessions(SessionRegistry sessions, RouterLinks links, LinearizableReads reads) {
        this.sessions = sessions;
        this.links = links;
        this.reads = reads;
        links.add(this);
    }

    @Override
    public CompletableFuture<Optional<Principal>> find(String token) {
        Optional<Principal> local = sessions.principalOf(token);
        if (local.isPresent()) {
            return CompletableFuture.completedFuture(local);
        }
        String router = SessionRegistry.routerOf(token);
        if (!links.isOtherMember(router)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        if (!requests.tryAcquire()) {
            return CompletableFuture.failedFuture(new RejectedExecutionException("too many session lookups"));
        }
        return links.request(router, LinkMessage.newBuilder().setSessionToken(token))
                .thenApply(response -> {
                    requests.release();
                    // Only a response that the other router sent has a request id.
                    if (response.getRequestId() == 0 || response.getSessionUnconfirmed()) {
                        // Every released client repeats a call after this code.
                        throw new RouterException(
                                ErrorCode.NOT_LEADER,
                                "router " + router + ", which has the session, cannot confirm its token now",
                                "retry shortly, or attach again");
                    }
                    return Optional.of(response)
                            .filter(LinkMessage::hasSessionHolder)
                            .map(found -> principal(found.getSessionHolder()));
                });
    }

    @Override
    public void onMessage(String router, LinkMessage message, Consumer<LinkMessage.Builder> respond) {
        if (!message.hasSessionToken()) {
            return;
        }
        if (sessions.principalOf(message.getSessionToken()).isEmpty()) {
            respond.accept(LinkMessage.newBuilder());
            return;
        }
        // The barrier ends the session if its credential was revoked before the request.
        reads.awaitReadIndex().whenComplete((passed, failure) -> {
            LinkMessage.Builder response = LinkMessage.newBuilder();
            sessions.principalOf(message.getSessionToken()).ifPresent(peer -> {
                if (failure == null) {
                    response.setSessionHolder(holder(peer));
                } else {
                    response.setSessionUnconfirmed(true);
                }
            });
            respond.accept(response);
        });
    }

    private static SessionHolder holder(Principal peer) {
        return SessionHolder.newBuilder()
                .setPeer(peer.peer())
                .setScopes(peer.scopes())
                .setTokenHash(peer.tokenHash())
                .setIssuer(peer.issuer())
                .setSubject(peer.subject())
                .setExpiresAtMs(peer.expiresAtMs())
                .setIncarnation(peer.incarnation())
                .build();
    }

    private static Principal principal(SessionHolder holder) {
        return new Principal(
                holder.getPeer(),
                holder.getScopes(),
                holder.getTokenHash(),
                holder.getIssuer(),
                holder.getSubject(),
                holder.getExpiresAtMs(),
                holder.getIncarnation());
    }
}
