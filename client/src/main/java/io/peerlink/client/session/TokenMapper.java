package io.peerlink.client.session;

import io.peerlink.client.TokenInfo;
import io.peerlink.client.TokenScope;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts tokens and their scopes between the protocol and the SDK. */
public final class TokenMapper {
    private TokenMapper() {}

    public static TokenInfo info(io.peerlink.protocol.v1.TokenInfo token) {
        return new TokenInfo(
                token.getId(),
                Arrays.stream(TokenScope.values())
                        .filter(scope -> token.getScopesList().contains(wire(scope)))
                        .collect(Collectors.toSet()),
                token.getLabel(),
                Instant.ofEpochMilli(token.getCreatedAtMs()),
                Optional.of(token.getExpiresAtMs()).filter(ms -> ms != 0).map(Instant::ofEpochMilli));
    }

    public static io.peerlink.protocol.v1.TokenScope wire(TokenScope scope) {
        return switch (scope) {
            case SEND -> io.peerlink.protocol.v1.TokenScope.SCOPE_SEND;
            case RECEIVE -> io.peerlink.protocol.v1.TokenScope.SCOPE_RECEIVE;
            case MANAGE -> io.peerlink.protocol.v1.TokenScope.SCOPE_MANAGE;
            case SELF -> io.peerlink.protocol.v1.TokenScope.SCOPE_SELF;
            case INTERACT -> io.peerlink.protocol.v1.TokenScope.SCOPE_INTERACT;
        };
    }
}
