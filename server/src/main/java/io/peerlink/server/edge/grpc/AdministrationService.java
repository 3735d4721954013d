package io.peerlink.server.edge.grpc;

import static io.peerlink.server.edge.grpc.OperatorProofInterceptor.call;
import static io.peerlink.server.edge.grpc.UnaryCalls.respond;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.peerlink.protocol.v1.AdministrationGrpc;
import io.peerlink.protocol.v1.BackupPart;
import io.peerlink.protocol.v1.BackupRequest;
import io.peerlink.protocol.v1.ChangeMembersRequest;
import io.peerlink.protocol.v1.ChangeMembersResponse;
import io.peerlink.protocol.v1.CreateCheckpointRequest;
import io.peerlink.protocol.v1.CreateCheckpointResponse;
import io.peerlink.protocol.v1.CreateInviteRequest;
import io.peerlink.protocol.v1.CreateInviteResponse;
import io.peerlink.protocol.v1.GetChallengeRequest;
import io.peerlink.protocol.v1.GetChallengeResponse;
import io.peerlink.protocol.v1.ListInvitesRequest;
import io.peerlink.protocol.v1.ListInvitesResponse;
import io.peerlink.protocol.v1.LockPeerRequest;
import io.peerlink.protocol.v1.LockPeerResponse;
import io.peerlink.protocol.v1.RevokeInviteRequest;
import io.peerlink.protocol.v1.RevokeInviteResponse;
import io.peerlink.protocol.v1.TransferLeadershipRequest;
import io.peerlink.protocol.v1.TransferLeadershipResponse;
import io.peerlink.server.edge.admin.AdminHandler;

/** The gRPC front of {@link AdminHandler}. */
final class AdministrationService extends AdministrationGrpc.AdministrationImplBase {
    private final AdminHandler admin;

    AdministrationService(AdminHandler admin) {
        this.admin = admin;
    }

    @Override
    public void getChallenge(GetChallengeRequest request, StreamObserver<GetChallengeResponse> response) {
        response.onNext(admin.challenge());
        response.onCompleted();
    }

    @Override
    public void createInvite(CreateInviteRequest request, StreamObserver<CreateInviteResponse> response) {
        respond(response, () -> admin.createInvite(call(AdministrationGrpc.getCreateInviteMethod(), request)));
    }

    @Override
    public void listInvites(ListInvitesRequest request, StreamObserver<ListInvitesResponse> response) {
        respond(response, () -> admin.listInvites(call(AdministrationGrpc.getListInvitesMethod(), request)));
    }

    @Override
    public void revokeInvite(RevokeInviteRequest request, StreamObserver<RevokeInviteResponse> response) {
        respond(response, () -> admin.revokeInvite(call(AdministrationGrpc.getRevokeInviteMethod(), request)));
    }

    @Override
    public void lockPeer(LockPeerRequest request, StreamObserver<LockPeerResponse> response) {
        respond(response, () -> admin.lockPeer(call(AdministrationGrpc.getLockPeerMethod(), request)));
    }

    @Override
    public void changeMembers(ChangeMembersRequest request, StreamObserver<ChangeMembersResponse> response) {
        respond(response, () -> admin.changeMembers(call(AdministrationGrpc.getChangeMembersMethod(), request)));
    }

    @Override
    public void transferLeadership(
            TransferLeadershipRequest request, StreamObserver<TransferLeadershipResponse> response) {
        respond(
                response,
                () -> admin.transferLeadership(call(AdministrationGrpc.getTransferLeadershipMethod(), request)));
    }

    @Override
    public void createCheckpoint(CreateCheckpointRequest request, StreamObserver<CreateCheckpointResponse> response) {
        respond(response, () -> admin.createCheckpoint(call(AdministrationGrpc.getCreateCheckpointMethod(), request)));
    }

    @Override
    public void backup(BackupRequest request, StreamObserver<BackupPart> response) {
        GrpcBackupSink sink = new GrpcBackupSink((ServerCallStreamObserver<BackupPart>) response);
        admin.backup(call(AdministrationGrpc.getBackupMethod(), request), sink).whenComplete((done, failure) -> {
            if (failure != null) {
                response.onError(GrpcErrors.status(failure));
            } else {
                response.onCompleted();
            }
        });
    }
}
