package io.peerlink.client;

import io.peerlink.client.identity.ApiToken;
import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.protocol.v1.CreateTokenRequest;
import io.peerlink.protocol.v1.ListTokensRequest;
import io.peerlink.protocol.v1.RevokeTokenRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Implements {@link Tokens} with the unary calls of a session. */
record SessionTokens(Queries queries) implements Tokens {
    @Override
    public CompletableFuture<Created> create(Set<TokenScope> scopes, Optional<Duration> ttl, String label) {
        CreateTokenRequest.Builder request = CreateTokenRequest.newBuilder().setLabel(label);
        scopes.forEach(scope -> request.addScopes(wire(scope)));
        // Round up to 1 ms, because 0 means no expiry.
        ttl.ifPresent(given -> request.setTtlMs(Math.max(1, given.toMillis())));
        return queries.call(Rpc.CREATE_TOKEN, request.build())
                .thenApply(response -> new Created(ApiToken.of(response.getToken()), info(response.getInfo())));
    }

    @Override
    public CompletableFuture<List<TokenInfo>> list() {
        return queries.call(Rpc.LIST_TOKENS, ListTokensRequest.getDefaultInstance())
                .thenApply(response -> response.getTokensList().stream()
                        .map(SessionTokens::info)
                        .toList());
    }

    @Override
    public CompletableFuture<Void> revoke(String id) {
        RevokeTokenRequest request = RevokeTokenRequest.newBuilder().setId(id).build();
        return queries.call(Rpc.REVOKE_TOKEN, request).thenApply(response -> null);
    }

    private static TokenInfo info(io.peerlink.protocol.v1.TokenInfo token) {
        return new TokenInfo(
                token.getId(),
                Arrays.stream(TokenScope.values())
                        .filter(scope -> token.getScopesList().contains(wire(scope)))
                        .collect(Collectors.toSet()),
                token.getLabel(),
                Instant.ofEpochMilli(token.getCreatedAtMs()),
                Optional.of(token.getExpiresAtMs()).filter(ms -> ms != 0).map(Instant::ofEpochMilli));
    }

    private static io.peerlink.protocol.v1.TokenScope wire(TokenScope scope) {
        return switch (scope) {
            case SEND -> io.peerlink.protocol.v1.TokenScope.SCOPE_SEND;
            case RECEIVE -> io.peerlink.protocol.v1.TokenScope.SCOPE_RECEIVE;
            case MANAGE -> io.peerlink.protocol.v1.TokenScope.SCOPE_MANAGE;
        };
    }
}
