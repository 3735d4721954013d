package io.peerlink.server.edge.grpc;

import com.google.protobuf.MessageLite;
import io.grpc.stub.ServerCallStreamObserver;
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
import io.peerlink.server.edge.query.QueryHandler;
import io.peerlink.server.edge.session.EdgeContext;
import io.peerlink.statemachine.StateView;
import java.util.function.BiFunction;

/** The gRPC front of {@link PeerQueries}. The caller is the peer whose session token the call carries. */
final class QueryService extends QueriesGrpc.QueriesImplBase {
    private final EdgeContext context;
    private final QueryHandler queries;

    QueryService(EdgeContext context, QueryHandler queries) {
        this.context = context;
        this.queries = queries;
    }

    @Override
    public void getStatus(GetStatusRequest request, StreamObserver<GetStatusResponse> response) {
        answer(response, (caller, view) -> PeerQueries.getStatus(caller, view, request));
    }

    @Override
    public void listPending(ListPendingRequest request, StreamObserver<ListPendingResponse> response) {
        answer(response, (caller, view) -> PeerQueries.listPending(caller, view, request));
    }

    @Override
    public void getHistory(GetHistoryRequest request, StreamObserver<GetHistoryResponse> response) {
        answer(response, (caller, view) -> PeerQueries.getHistory(caller, view, request));
    }

    @Override
    public void listGroups(ListGroupsRequest request, StreamObserver<ListGroupsResponse> response) {
        answer(response, (caller, view) -> PeerQueries.listGroups(caller, view, request));
    }

    @Override
    public void listMembers(ListMembersRequest request, StreamObserver<ListMembersResponse> response) {
        answer(response, (caller, view) -> PeerQueries.listMembers(caller, view, request));
    }

    @Override
    public void getPeerKeys(GetPeerKeysRequest request, StreamObserver<GetPeerKeysResponse> response) {
        answer(response, (caller, view) -> PeerQueries.getPeerKeys(caller, view, request));
    }

    @Override
    public void listInvitations(ListInvitationsRequest request, StreamObserver<ListInvitationsResponse> response) {
        answer(response, (caller, view) -> PeerQueries.listInvitations(caller, view, request));
    }

    @Override
    public void listBlocked(ListBlockedRequest request, StreamObserver<ListBlockedResponse> response) {
        answer(response, (caller, view) -> PeerQueries.listBlocked(caller, view, request));
    }

    private <T extends MessageLite> void answer(StreamObserver<T> response, BiFunction<String, StateView, T> query) {
        var call = (ServerCallStreamObserver<T>) response;
        UnaryCalls.respond(response, () -> {
            String caller =
                    context.requireSession(SessionTokenInterceptor.current()).peer();
            return queries.run(caller, view -> query.apply(caller, view), release -> {
                call.setOnCloseHandler(release);
                call.setOnCancelHandler(release);
            });
        });
    }
}
