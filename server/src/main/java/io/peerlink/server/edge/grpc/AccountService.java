package io.peerlink.server.edge.grpc;

import io.grpc.stub.StreamObserver;
import io.peerlink.protocol.v1.AccountsGrpc;
import io.peerlink.protocol.v1.RotateKeyRequest;
import io.peerlink.protocol.v1.RotateKeyResponse;
import io.peerlink.server.edge.session.AccountHandler;

/** The gRPC front of {@link AccountHandler}. */
final class AccountService extends AccountsGrpc.AccountsImplBase {
    private final AccountHandler accounts;

    AccountService(AccountHandler accounts) {
        this.accounts = accounts;
    }

    @Override
    public void rotateKey(RotateKeyRequest request, StreamObserver<RotateKeyResponse> response) {
        UnaryCalls.respond(response, () -> accounts.rotateKey(SessionTokenInterceptor.current(), request));
    }
}
