package io.peerlink.statemachine;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Admission;
import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.CreateToken;
import io.peerlink.log.v1.OpenSession;
import io.peerlink.log.v1.PeerRequest;
import io.peerlink.log.v1.RegisterPeer;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.RevokeToken;
import io.peerlink.log.v1.TokenGrant;

/** Builds the commands that involve API tokens. A token is named by a short text, which stands for its secret. */
final class TokenCommands {
    private static final int TOKENS_MAX = 3;

    private TokenCommands() {}

    static Caller byKey(String peer) {
        return Caller.newBuilder().setPeer(peer).setIncarnation(1).build();
    }

    static Caller byToken(String peer, String token) {
        return Caller.newBuilder().setPeer(peer).setToken(Commands.hash(token)).build();
    }

    static Command createToken(Caller caller, String token, int scopes, long ttlMs) {
        return Command.newBuilder()
                .setCreateToken(CreateToken.newBuilder()
                        .setCaller(caller)
                        .setToken(grant(token, scopes).setTtlMs(ttlMs))
                        .setTokensMax(TOKENS_MAX))
                .build();
    }

    static Command revoke(Caller caller, String token) {
        return Command.newBuilder()
                .setRevokeToken(RevokeToken.newBuilder()
                        .setCaller(caller)
                        .setId(Commands.hash(token).substring(0, 8)))
                .build();
    }

    static Command revokeByOperator(String peer, String token) {
        Command.Builder command = revoke(byKey(peer), token).toBuilder();
        command.getRevokeTokenBuilder().setOperator("olive");
        return command.build();
    }

    static Command register(String name, String token, Admission admission, ByteString invite) {
        return Command.newBuilder()
                .setRegisterPeer(RegisterPeer.newBuilder()
                        .setName(name)
                        .setAdmission(admission)
                        .setInvite(invite)
                        .setToken(grant(token, 7)))
                .build();
    }

    static Command open(String peer, String token) {
        return Command.newBuilder()
                .setOpenSession(OpenSession.newBuilder().setPeer(peer).setToken(Commands.hash(token)))
                .build();
    }

    static Command submit(Caller caller, Request request) {
        return Command.newBuilder()
                .setPeerRequest(PeerRequest.newBuilder().setCaller(caller).setRequest(request))
                .build();
    }

    /** Returns a request with an idempotency key, whose content is identified by {@code content}. */
    static Command submitOnce(Caller caller, String to, long key, String content, Request request) {
        Command.Builder command = submit(caller, request).toBuilder();
        command.getPeerRequestBuilder()
                .getIdempotencyBuilder()
                .setTo(to)
                .setKeyHigh(key)
                .setKeyLow(-key)
                .setContent(Commands.hash(content));
        return command.build();
    }

    private static TokenGrant.Builder grant(String token, int scopes) {
        return TokenGrant.newBuilder().setHash(Commands.hash(token)).setScopes(scopes);
    }
}
