package io.peerlink.server.edge.grpc;

import io.grpc.stub.StreamObserver;
import io.peerlink.protocol.v1.GetHistoryRequest;
import io.peerlink.protocol.v1.GetHistoryResponse;
import io.peerlink.protocol.v1.GetPeerKeysRequest;
import io.peerlink.protocol.v1.GetPeerKeysResponse;
import io.peerlink.protocol.v1.GetStatusRequest;
import io.peerlink.protocol.v1.GetStatusResponse;
import io.peerlink.protocol.v1.ListBlockedRequest;
import io.peerlink.protocol.v1.ListBlockedResponse;
import io.peerlink.protocol.v1.ListGroupsRequest;
import io.peerlink.protocol.v1.ListGroupsResponse;
import io.peerlink.protocol.v1.ListInvitationsRequest;
import io.peerlink.protocol.v1.ListInvitationsResponse;
import io.peerlink.protocol.v1.ListMembersRequest;
import io.peerlink.protocol.v1.ListMembersResponse;
import io.peerlink.protocol.v1.ListPendingRequest;
import io.peerlink.protocol.v1.ListPendingResponse;
import io.peerlink.protocol.v1.QueriesGrpc;
import io.peerlink.server.edge.query.PeerQueries;

/** The gRPC front of {@link PeerQueries}. */
final class QueryService extends QueriesGrpc.QueriesImplBase {
    private final PeerCalls calls;

    QueryService(PeerCalls calls) {
        this.calls = calls;
    }

    @Override
    public void getStatus(GetStatusRequest request, StreamObserver<GetStatusResponse> response) {
        calls.query(response, (caller, view) -> PeerQueries.getStatus(caller, view, request));
    }

    @Override
    public void listPending(ListPendingRequest request, StreamObserver<ListPendingResponse> response) {
        calls.query(response, (caller, view) -> PeerQueries.listPending(caller, view, request));
    }

    @Override
    public void getHistory(GetHistoryRequest request, StreamObserver<GetHistoryResponse> response) {
        calls.query(response, (caller, view) -> PeerQueries.getHistory(caller, view, request));
    }

    @Override
    public void listGroups(ListGroupsRequest request, StreamObserver<ListGroupsResponse> response) {
        calls.query(response, (caller, view) -> PeerQueries.listGroups(caller, view, request));
    }

    @Override
    public void listMembers(ListMembersRequest request, StreamObserver<ListMembersResponse> response) {
        calls.query(response, (caller, view) -> PeerQueries.listMembers(caller, view, request));
    }

    @Override
    public void getPeerKeys(GetPeerKeysRequest request, StreamObserver<GetPeerKeysResponse> response) {
        calls.query(response, (caller, view) -> PeerQueries.getPeerKeys(caller, view, request));
    }

    @Override
    public void listInvitations(ListInvitationsRequest request, StreamObserver<ListInvitationsResponse> response) {
        calls.query(response, (caller, view) -> PeerQueries.listInvitations(caller, view, request));
    }

    @Override
    public void listBlocked(ListBlockedRequest request, StreamObserver<ListBlockedResponse> response) {
        calls.query(response, (caller, view) -> PeerQueries.listBlocked(caller, view, request));
    }
}
