package io.peerlink.client;

import io.peerlink.client.identity.ApiToken;
import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.client.session.TokenMapper;
import io.peerlink.protocol.v1.CreateTokenRequest;
import io.peerlink.protocol.v1.ListTokensRequest;
import io.peerlink.protocol.v1.RevokeTokenRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Implements {@link Tokens} with the unary calls of a session. */
record SessionTokens(Queries queries) implements Tokens {
    @Override
    public CompletableFuture<Created> create(Set<TokenScope> scopes, Optional<Duration> ttl, String label) {
        CreateTokenRequest.Builder request = CreateTokenRequest.newBuilder().setLabel(label);
        // MANAGE includes SELF.
        scopes.stream()
                .filter(scope -> scope != TokenScope.SELF || !scopes.contains(TokenScope.MANAGE))
                .forEach(scope -> request.addScopes(TokenMapper.wire(scope)));
        // Round up to 1 ms, because 0 means no expiry.
        ttl.ifPresent(given -> request.setTtlMs(Math.max(1, given.toMillis())));
        return queries.call(Rpc.CREATE_TOKEN, request.build())
                .thenApply(response ->
                        new Created(ApiToken.of(response.getToken()), TokenMapper.info(response.getInfo())));
    }

    @Override
    public CompletableFuture<List<TokenInfo>> list() {
        return queries.call(Rpc.LIST_TOKENS, ListTokensRequest.getDefaultInstance())
                .thenApply(response ->
                        response.getTokensList().stream().map(TokenMapper::info).toList());
    }

    @Override
    public CompletableFuture<Void> revoke(String id) {
        RevokeTokenRequest request = RevokeTokenRequest.newBuilder().setId(id).build();
        return queries.call(Rpc.REVOKE_TOKEN, request).thenApply(response -> null);
    }

    @Override
    public CompletableFuture<Void> revokeCompromised(String id) {
        RevokeTokenRequest request = RevokeTokenRequest.newBuilder().setId(id).build();
        return queries.call(Rpc.REVOKE_COMPROMISED_TOKEN, request).thenApply(response -> null);
    }
}
