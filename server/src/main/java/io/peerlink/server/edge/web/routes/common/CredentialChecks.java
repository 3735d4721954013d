package io.peerlink.server.edge.web.routes.common;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.GetSelfRequest;
import io.peerlink.protocol.v1.GetSelfResponse;
import io.peerlink.protocol.v1.TokenScope;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Checks a credential before a route starts work that a later refusal could not undo. */
public final class CredentialChecks {
    private static final Duration TICKET_LIFETIME_MAX = Duration.ofMinutes(15);

    private CredentialChecks() {}

    /** Authenticates an event stream by its query parameter {@code ticket} or else by its bearer token. */
    public static CompletableFuture<GetSelfResponse> authenticateStream(Exchange exchange) {
        Optional<String> ticket = exchange.query().text("ticket");
        ticket.ifPresent(exchange::useToken);
        exchange.requireToken();
        return self(exchange).thenApply(credential -> {
            if (ticket.isPresent()) {
                requireTicket(credential, exchange.services().context().clock().millis());
            }
            return credential;
        });
    }

    /** Fails with 403 unless the caller has the scope receive. */
    public static CompletableFuture<GetSelfResponse> requireReceiver(Exchange exchange) {
        return self(exchange).thenApply(credential -> {
            if (!credential.getScopesList().contains(TokenScope.SCOPE_RECEIVE)) {
                throw new Problem(
                        403,
                        ErrorCode.NOT_PERMITTED,
                        "the token lacks the scope receive",
                        "use a token with that scope");
            }
            return credential;
        });
    }

    private static CompletableFuture<GetSelfResponse> self(Exchange exchange) {
        return exchange.call(Operations.GET_SELF, GetSelfRequest.getDefaultInstance());
    }

    /** Requires a receive-only, short-lived token, because URLs end up in logs and browser histories. */
    private static void requireTicket(GetSelfResponse credential, long nowMs) {
        long latestMs = nowMs + TICKET_LIFETIME_MAX.toMillis();
        if (!credential.getScopesList().equals(List.of(TokenScope.SCOPE_RECEIVE))
                || credential.getExpiresAtMs() == 0
                || credential.getExpiresAtMs() > latestMs) {
            throw new Problem(
                    403,
                    ErrorCode.NOT_PERMITTED,
                    "a ticket must have only the scope receive and expire within 15 minutes",
                    "revoke this token, because it appeared in a URL, and create one with scopes [receive] and ttl 10m");
        }
    }
}
