package io.peerlink.client.session;

import io.grpc.MethodDescriptor;
import io.peerlink.protocol.v1.AcknowledgeRequest;
import io.peerlink.protocol.v1.AcknowledgeResponse;
import io.peerlink.protocol.v1.AwaitReplyRequest;
import io.peerlink.protocol.v1.AwaitReplyResponse;
import io.peerlink.protocol.v1.ChatGrpc;
import io.peerlink.protocol.v1.DeadLetterChange;
import io.peerlink.protocol.v1.DeadLetterSelection;
import io.peerlink.protocol.v1.ExtendLeaseRequest;
import io.peerlink.protocol.v1.ExtendLeaseResponse;
import io.peerlink.protocol.v1.GetPresenceRequest;
import io.peerlink.protocol.v1.GetPresenceResponse;
import io.peerlink.protocol.v1.GetProfileRequest;
import io.peerlink.protocol.v1.GetProfileResponse;
import io.peerlink.protocol.v1.GetQueueRequest;
import io.peerlink.protocol.v1.LeaseJobsRequest;
import io.peerlink.protocol.v1.LeaseJobsResponse;
import io.peerlink.protocol.v1.ListConversationsRequest;
import io.peerlink.protocol.v1.ListConversationsResponse;
import io.peerlink.protocol.v1.ListDeadLettersRequest;
import io.peerlink.protocol.v1.ListDeadLettersResponse;
import io.peerlink.protocol.v1.ListQueuesRequest;
import io.peerlink.protocol.v1.ListQueuesResponse;
import io.peerlink.protocol.v1.QueueInfo;
import io.peerlink.protocol.v1.QueuesGrpc;
import io.peerlink.protocol.v1.RouterGrpc;
import io.peerlink.protocol.v1.SearchPeersRequest;
import io.peerlink.protocol.v1.SearchPeersResponse;
import io.peerlink.protocol.v1.SendTypingRequest;
import io.peerlink.protocol.v1.SendTypingResponse;
import io.peerlink.protocol.v1.SettleJobsRequest;
import io.peerlink.protocol.v1.SettleJobsResponse;

/** A unary method of the protocol. It lets other packages name a method without depending on gRPC. */
public final class Rpc<Q, R> {
    public static final Rpc<AwaitReplyRequest, AwaitReplyResponse> AWAIT_REPLY =
            new Rpc<>(RouterGrpc.getAwaitReplyMethod());
    public static final Rpc<AcknowledgeRequest, AcknowledgeResponse> ACKNOWLEDGE_REPLY =
            new Rpc<>(RouterGrpc.getAcknowledgeReplyMethod());
    public static final Rpc<LeaseJobsRequest, LeaseJobsResponse> LEASE_JOBS =
            new Rpc<>(QueuesGrpc.getLeaseJobsMethod());
    public static final Rpc<ExtendLeaseRequest, ExtendLeaseResponse> EXTEND_LEASE =
            new Rpc<>(QueuesGrpc.getExtendLeaseMethod());
    public static final Rpc<SettleJobsRequest, SettleJobsResponse> SETTLE_JOBS =
            new Rpc<>(QueuesGrpc.getSettleJobsMethod());
    public static final Rpc<GetQueueRequest, QueueInfo> GET_QUEUE = new Rpc<>(QueuesGrpc.getGetQueueMethod());
    public static final Rpc<ListQueuesRequest, ListQueuesResponse> LIST_QUEUES =
            new Rpc<>(QueuesGrpc.getListQueuesMethod());
    public static final Rpc<ListDeadLettersRequest, ListDeadLettersResponse> LIST_DEAD_LETTERS =
            new Rpc<>(QueuesGrpc.getListDeadLettersMethod());
    public static final Rpc<DeadLetterSelection, DeadLetterChange> RETRY_DEAD_LETTERS =
            new Rpc<>(QueuesGrpc.getRetryDeadLettersMethod());
    public static final Rpc<DeadLetterSelection, DeadLetterChange> PURGE_DEAD_LETTERS =
            new Rpc<>(QueuesGrpc.getPurgeDeadLettersMethod());
    public static final Rpc<ListConversationsRequest, ListConversationsResponse> LIST_CONVERSATIONS =
            new Rpc<>(ChatGrpc.getListConversationsMethod());
    public static final Rpc<GetPresenceRequest, GetPresenceResponse> GET_PRESENCE =
            new Rpc<>(ChatGrpc.getGetPresenceMethod());
    public static final Rpc<SendTypingRequest, SendTypingResponse> SEND_TYPING =
            new Rpc<>(ChatGrpc.getSendTypingMethod());
    public static final Rpc<SearchPeersRequest, SearchPeersResponse> SEARCH_PEERS =
            new Rpc<>(ChatGrpc.getSearchPeersMethod());
    public static final Rpc<GetProfileRequest, GetProfileResponse> GET_PROFILE =
            new Rpc<>(ChatGrpc.getGetProfileMethod());

    private final MethodDescriptor<Q, R> method;

    private Rpc(MethodDescriptor<Q, R> method) {
        this.method = method;
    }

    MethodDescriptor<Q, R> method() {
        return method;
    }
}
