package io.peerlink.server.edge.grpc;

import io.grpc.stub.StreamObserver;
import io.peerlink.protocol.v1.AccountsGrpc;
import io.peerlink.protocol.v1.CreateTokenRequest;
import io.peerlink.protocol.v1.CreateTokenResponse;
import io.peerlink.protocol.v1.ListTokensRequest;
import io.peerlink.protocol.v1.ListTokensResponse;
import io.peerlink.protocol.v1.RegisterRequest;
import io.peerlink.protocol.v1.RevokeTokenRequest;
import io.peerlink.protocol.v1.RevokeTokenResponse;
import io.peerlink.protocol.v1.RotateKeyRequest;
import io.peerlink.protocol.v1.RotateKeyResponse;
import io.peerlink.server.edge.query.PeerQueries;
import io.peerlink.server.edge.session.AccountHandler;
import io.peerlink.server.edge.session.TokenHandler;

/** The gRPC front of {@link AccountHandler} and {@link TokenHandler}. */
final class AccountService extends AccountsGrpc.AccountsImplBase {
    private final PeerCalls calls;
    private final AccountHandler accounts;
    private final TokenHandler tokens;

    AccountService(PeerCalls calls, AccountHandler accounts, TokenHandler tokens) {
        this.calls = calls;
        this.accounts = accounts;
        this.tokens = tokens;
    }

    @Override
    public void rotateKey(RotateKeyRequest request, StreamObserver<RotateKeyResponse> response) {
        String sessionToken = CredentialsInterceptor.current().sessionToken();
        calls.handle(response, caller -> accounts.rotateKey(caller, sessionToken, request));
    }

    @Override
    public void register(RegisterRequest request, StreamObserver<CreateTokenResponse> response) {
        UnaryCalls.respond(
                response,
                () -> tokens.register(request, CredentialsInterceptor.current().remote()));
    }

    @Override
    public void createToken(CreateTokenRequest request, StreamObserver<CreateTokenResponse> response) {
        calls.handle(response, caller -> tokens.create(caller, request));
    }

    @Override
    public void listTokens(ListTokensRequest request, StreamObserver<ListTokensResponse> response) {
        calls.query(response, PeerQueries::listTokens);
    }

    @Override
    public void revokeToken(RevokeTokenRequest request, StreamObserver<RevokeTokenResponse> response) {
        calls.handle(response, caller -> tokens.revoke(caller, request));
    }
}
