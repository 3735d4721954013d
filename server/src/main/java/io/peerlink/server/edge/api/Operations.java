package io.peerlink.server.edge.api;

import static io.peerlink.server.edge.api.Operation.Trait.CURRENT_REPLICA;
import static io.peerlink.server.edge.api.Operation.Trait.LEADER_ONLY;
import static io.peerlink.server.edge.api.Operation.Trait.READ_ONLY;
import static io.peerlink.statemachine.Formats.APPLICATIONS;
import static io.peerlink.statemachine.Formats.BASELINE;
import static io.peerlink.statemachine.Formats.QUEUES_AND_CHAT;
import static io.peerlink.statemachine.Formats.TOKENS_AND_HEADERS;
import static io.peerlink.statemachine.Formats.VERSION_0_4;
import static io.peerlink.statemachine.Formats.VERSION_0_5;
import static io.peerlink.statemachine.Formats.VERSION_0_6;
import static io.peerlink.statemachine.Formats.VERSION_0_7;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.peerlink.protocol.v1.AccountsGrpc;
import io.peerlink.protocol.v1.AcknowledgeRequest;
import io.peerlink.protocol.v1.AcknowledgeResponse;
import io.peerlink.protocol.v1.AddMembersRequest;
import io.peerlink.protocol.v1.AddMembersResponse;
import io.peerlink.protocol.v1.AdministrationGrpc;
import io.peerlink.protocol.v1.AppointOwnerRequest;
import io.peerlink.protocol.v1.AppointOwnerResponse;
import io.peerlink.protocol.v1.AssignPeerRequest;
import io.peerlink.protocol.v1.AssignPeerResponse;
import io.peerlink.protocol.v1.AwaitReplyRequest;
import io.peerlink.protocol.v1.AwaitReplyResponse;
import io.peerlink.protocol.v1.BackEndsGrpc;
import io.peerlink.protocol.v1.CancelPeerScheduleRequest;
import io.peerlink.protocol.v1.ChangeGroup;
import io.peerlink.protocol.v1.ChangeMembersRequest;
import io.peerlink.protocol.v1.ChangeMembersResponse;
import io.peerlink.protocol.v1.ChatGrpc;
import io.peerlink.protocol.v1.ClearReactionRequest;
import io.peerlink.protocol.v1.ClearReactionResponse;
import io.peerlink.protocol.v1.ClusterGrpc;
import io.peerlink.protocol.v1.CreateCheckpointRequest;
import io.peerlink.protocol.v1.CreateCheckpointResponse;
import io.peerlink.protocol.v1.CreateInviteRequest;
import io.peerlink.protocol.v1.CreateInviteResponse;
import io.peerlink.protocol.v1.CreateTokenRequest;
import io.peerlink.protocol.v1.CreateTokenResponse;
import io.peerlink.protocol.v1.DeadLetterChange;
import io.peerlink.protocol.v1.DeadLetterSelection;
import io.peerlink.protocol.v1.Done;
import io.peerlink.protocol.v1.DrainSessionsRequest;
import io.peerlink.protocol.v1.DrainSessionsResponse;
import io.peerlink.protocol.v1.EditMessageRequest;
import io.peerlink.protocol.v1.EditMessageResponse;
import io.peerlink.protocol.v1.ErasePeerRequest;
import io.peerlink.protocol.v1.EraseSelfRequest;
import io.peerlink.protocol.v1.EraseSelfResponse;
import io.peerlink.protocol.v1.EraseUserRequest;
import io.peerlink.protocol.v1.Erasure;
import io.peerlink.protocol.v1.ExtendLeaseRequest;
import io.peerlink.protocol.v1.ExtendLeaseResponse;
import io.peerlink.protocol.v1.FreeNameRequest;
import io.peerlink.protocol.v1.FreeNameResponse;
import io.peerlink.protocol.v1.GetChallengeRequest;
import io.peerlink.protocol.v1.GetChallengeResponse;
import io.peerlink.protocol.v1.GetErasureRequest;
import io.peerlink.protocol.v1.GetFeedRequest;
import io.peerlink.protocol.v1.GetFeedResponse;
import io.peerlink.protocol.v1.GetGroupRequest;
import io.peerlink.protocol.v1.GetHistoryRequest;
import io.peerlink.protocol.v1.GetHistoryResponse;
import io.peerlink.protocol.v1.GetImportMarksRequest;
import io.peerlink.protocol.v1.GetImportMarksResponse;
import io.peerlink.protocol.v1.GetLeaderRequest;
import io.peerlink.protocol.v1.GetLeaderResponse;
import io.peerlink.protocol.v1.GetPeerKeysRequest;
import io.peerlink.protocol.v1.GetPeerKeysResponse;
import io.peerlink.protocol.v1.GetPresenceRequest;
import io.peerlink.protocol.v1.GetPresenceResponse;
import io.peerlink.protocol.v1.GetProfileRequest;
import io.peerlink.protocol.v1.GetProfileResponse;
import io.peerlink.protocol.v1.GetQueueRequest;
import io.peerlink.protocol.v1.GetRouterRequest;
import io.peerlink.protocol.v1.GetRouterResponse;
import io.peerlink.protocol.v1.GetSelfRequest;
import io.peerlink.protocol.v1.GetSelfResponse;
import io.peerlink.protocol.v1.GetStateHashRequest;
import io.peerlink.protocol.v1.GetStateHashResponse;
import io.peerlink.protocol.v1.GetStatusRequest;
import io.peerlink.protocol.v1.GetStatusResponse;
import io.peerlink.protocol.v1.GetUserRequest;
import io.peerlink.protocol.v1.GetUserResponse;
import io.peerlink.protocol.v1.GrantBackEndRequest;
import io.peerlink.protocol.v1.GrantBackEndResponse;
import io.peerlink.protocol.v1.GroupInfo;
import io.peerlink.protocol.v1.GroupsGrpc;
import io.peerlink.protocol.v1.HoldRequest;
import io.peerlink.protocol.v1.HoldState;
import io.peerlink.protocol.v1.ImportMessagesRequest;
import io.peerlink.protocol.v1.ImportMessagesResponse;
import io.peerlink.protocol.v1.InspectionGrpc;
import io.peerlink.protocol.v1.IntroduceRequest;
import io.peerlink.protocol.v1.IntroduceResponse;
import io.peerlink.protocol.v1.LeaseJobsRequest;
import io.peerlink.protocol.v1.LeaseJobsResponse;
import io.peerlink.protocol.v1.ListBansRequest;
import io.peerlink.protocol.v1.ListBansResponse;
import io.peerlink.protocol.v1.ListBlockedRequest;
import io.peerlink.protocol.v1.ListBlockedResponse;
import io.peerlink.protocol.v1.ListChangesRequest;
import io.peerlink.protocol.v1.ListChangesResponse;
import io.peerlink.protocol.v1.ListConversationsRequest;
import io.peerlink.protocol.v1.ListConversationsResponse;
import io.peerlink.protocol.v1.ListDeadJobsResponse;
import io.peerlink.protocol.v1.ListDeadLettersRequest;
import io.peerlink.protocol.v1.ListDeadLettersResponse;
import io.peerlink.protocol.v1.ListFailureReasonsRequest;
import io.peerlink.protocol.v1.ListFailureReasonsResponse;
import io.peerlink.protocol.v1.ListGroupsRequest;
import io.peerlink.protocol.v1.ListGroupsResponse;
import io.peerlink.protocol.v1.ListInstanceLabelsRequest;
import io.peerlink.protocol.v1.ListInstanceLabelsResponse;
import io.peerlink.protocol.v1.ListInvitationsRequest;
import io.peerlink.protocol.v1.ListInvitationsResponse;
import io.peerlink.protocol.v1.ListInvitesRequest;
import io.peerlink.protocol.v1.ListInvitesResponse;
import io.peerlink.protocol.v1.ListJobsRequest;
import io.peerlink.protocol.v1.ListJobsResponse;
import io.peerlink.protocol.v1.ListManagedGroupsRequest;
import io.peerlink.protocol.v1.ListManagedGroupsResponse;
import io.peerlink.protocol.v1.ListMembersRequest;
import io.peerlink.protocol.v1.ListMembersResponse;
import io.peerlink.protocol.v1.ListOwnImportsRequest;
import io.peerlink.protocol.v1.ListOwnImportsResponse;
import io.peerlink.protocol.v1.ListOwnReactionsRequest;
import io.peerlink.protocol.v1.ListOwnReactionsResponse;
import io.peerlink.protocol.v1.ListPeerSchedulesRequest;
import io.peerlink.protocol.v1.ListPeerTokensRequest;
import io.peerlink.protocol.v1.ListPeersRequest;
import io.peerlink.protocol.v1.ListPeersResponse;
import io.peerlink.protocol.v1.ListPendingRequest;
import io.peerlink.protocol.v1.ListPendingResponse;
import io.peerlink.protocol.v1.ListPublicGroupsRequest;
import io.peerlink.protocol.v1.ListPublicGroupsResponse;
import io.peerlink.protocol.v1.ListQueuesRequest;
import io.peerlink.protocol.v1.ListQueuesResponse;
import io.peerlink.protocol.v1.ListScheduledRequest;
import io.peerlink.protocol.v1.ListScheduledResponse;
import io.peerlink.protocol.v1.ListTokensRequest;
import io.peerlink.protocol.v1.ListTokensResponse;
import io.peerlink.protocol.v1.ListWebhooksRequest;
import io.peerlink.protocol.v1.ListWebhooksResponse;
import io.peerlink.protocol.v1.LockPeerRequest;
import io.peerlink.protocol.v1.LockPeerResponse;
import io.peerlink.protocol.v1.MessageSelection;
import io.peerlink.protocol.v1.OutboxGrpc;
import io.peerlink.protocol.v1.PurgeJobsRequest;
import io.peerlink.protocol.v1.PurgeJobsResponse;
import io.peerlink.protocol.v1.PutGroupRequest;
import io.peerlink.protocol.v1.PutGroupResponse;
import io.peerlink.protocol.v1.PutImportMarksRequest;
import io.peerlink.protocol.v1.PutImportMarksResponse;
import io.peerlink.protocol.v1.PutUserRequest;
import io.peerlink.protocol.v1.QueriesGrpc;
import io.peerlink.protocol.v1.QueueInfo;
import io.peerlink.protocol.v1.QueuesGrpc;
import io.peerlink.protocol.v1.ReceiveRequest;
import io.peerlink.protocol.v1.ReceiveResponse;
import io.peerlink.protocol.v1.RegisterRequest;
import io.peerlink.protocol.v1.RejectRequest;
import io.peerlink.protocol.v1.RejectResponse;
import io.peerlink.protocol.v1.RemoveAnyWebhookRequest;
import io.peerlink.protocol.v1.RemoveWebhookResponse;
import io.peerlink.protocol.v1.RevokeInviteRequest;
import io.peerlink.protocol.v1.RevokeInviteResponse;
import io.peerlink.protocol.v1.RevokePeerTokenRequest;
import io.peerlink.protocol.v1.RevokeTokenRequest;
import io.peerlink.protocol.v1.RevokeTokenResponse;
import io.peerlink.protocol.v1.RotateKeyRequest;
import io.peerlink.protocol.v1.RotateKeyResponse;
import io.peerlink.protocol.v1.RouterGrpc;
import io.peerlink.protocol.v1.ScheduleSelection;
import io.peerlink.protocol.v1.ScheduledMessage;
import io.peerlink.protocol.v1.SearchPeersRequest;
import io.peerlink.protocol.v1.SearchPeersResponse;
import io.peerlink.protocol.v1.SendTypingRequest;
import io.peerlink.protocol.v1.SendTypingResponse;
import io.peerlink.protocol.v1.SetMuteRequest;
import io.peerlink.protocol.v1.SetMuteResponse;
import io.peerlink.protocol.v1.SetReactionRequest;
import io.peerlink.protocol.v1.SetReactionResponse;
import io.peerlink.protocol.v1.SetWebhookRequest;
import io.peerlink.protocol.v1.SettleJobsRequest;
import io.peerlink.protocol.v1.SettleJobsResponse;
import io.peerlink.protocol.v1.SubmitRequest;
import io.peerlink.protocol.v1.SubmitResponse;
import io.peerlink.protocol.v1.SuspendPeerRequest;
import io.peerlink.protocol.v1.TransferLeadershipRequest;
import io.peerlink.protocol.v1.TransferLeadershipResponse;
import io.peerlink.protocol.v1.UpdateGroupRequest;
import io.peerlink.protocol.v1.UpdateQueueRequest;
import io.peerlink.protocol.v1.UserResponse;
import io.peerlink.protocol.v1.WebhookInfo;
import io.peerlink.protocol.v1.WebhookSecret;
import io.peerlink.protocol.v1.WebhookSelection;
import io.peerlink.protocol.v1.WebhookTestResult;
import io.peerlink.protocol.v1.WebhooksGrpc;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Every unary RPC of the public protocol, with the credential and the log format that it needs. {@link LocalApi} binds each to its handler,
 * and checks both before the handler runs. A handler checks only what depends on the request's content.
 */
public final class Operations {
    private static final Map<String, Operation<?, ?>> BY_METHOD = new LinkedHashMap<>();

    public static final Operation<SubmitRequest, SubmitResponse> SUBMIT =
            change(RouterGrpc.getSubmitMethod(), Access.ANY_PEER, TOKENS_AND_HEADERS);
    public static final Operation<ReceiveRequest, ReceiveResponse> RECEIVE =
            read(RouterGrpc.getReceiveMethod(), Access.RECEIVE_OR_INTERACT, BASELINE);
    public static final Operation<AcknowledgeRequest, AcknowledgeResponse> ACKNOWLEDGE =
            change(RouterGrpc.getAcknowledgeMethod(), Access.RECEIVE_OR_INTERACT, TOKENS_AND_HEADERS);
    public static final Operation<RejectRequest, RejectResponse> REJECT =
            change(RouterGrpc.getRejectMethod(), Access.RECEIVE, QUEUES_AND_CHAT);
    public static final Operation<AwaitReplyRequest, AwaitReplyResponse> AWAIT_REPLY =
            read(RouterGrpc.getAwaitReplyMethod(), Access.RECEIVE, QUEUES_AND_CHAT);
    public static final Operation<AcknowledgeRequest, AcknowledgeResponse> ACKNOWLEDGE_REPLY =
            change(RouterGrpc.getAcknowledgeReplyMethod(), Access.RECEIVE, QUEUES_AND_CHAT);

    public static final Operation<LeaseJobsRequest, LeaseJobsResponse> LEASE_JOBS =
            change(QueuesGrpc.getLeaseJobsMethod(), Access.RECEIVE, QUEUES_AND_CHAT);
    public static final Operation<ExtendLeaseRequest, ExtendLeaseResponse> EXTEND_LEASE =
            change(QueuesGrpc.getExtendLeaseMethod(), Access.RECEIVE, QUEUES_AND_CHAT);
    public static final Operation<SettleJobsRequest, SettleJobsResponse> SETTLE_JOBS =
            change(QueuesGrpc.getSettleJobsMethod(), Access.RECEIVE, QUEUES_AND_CHAT);
    public static final Operation<GetQueueRequest, QueueInfo> GET_QUEUE =
            read(QueuesGrpc.getGetQueueMethod(), Access.ANY_PEER, BASELINE);
    public static final Operation<ListQueuesRequest, ListQueuesResponse> LIST_QUEUES =
            read(QueuesGrpc.getListQueuesMethod(), Access.ANY_PEER, BASELINE);
    public static final Operation<ListDeadLettersRequest, ListDeadLettersResponse> LIST_DEAD_LETTERS =
            read(QueuesGrpc.getListDeadLettersMethod(), Access.RECEIVE, BASELINE);
    public static final Operation<DeadLetterSelection, DeadLetterChange> RETRY_DEAD_LETTERS =
            change(QueuesGrpc.getRetryDeadLettersMethod(), Access.MANAGE, QUEUES_AND_CHAT);
    public static final Operation<DeadLetterSelection, DeadLetterChange> PURGE_DEAD_LETTERS =
            change(QueuesGrpc.getPurgeDeadLettersMethod(), Access.MANAGE, QUEUES_AND_CHAT);
    public static final Operation<UpdateQueueRequest, QueueInfo> UPDATE_QUEUE =
            change(QueuesGrpc.getUpdateQueueMethod(), Access.MANAGE, APPLICATIONS);
    public static final Operation<ListJobsRequest, ListJobsResponse> LIST_JOBS =
            read(QueuesGrpc.getListJobsMethod(), Access.RECEIVE, APPLICATIONS);
    public static final Operation<PurgeJobsRequest, PurgeJobsResponse> PURGE_JOBS =
            change(QueuesGrpc.getPurgeJobsMethod(), Access.MANAGE, APPLICATIONS);
    public static final Operation<ListScheduledRequest, ListScheduledResponse> LIST_SCHEDULED_JOBS =
            read(QueuesGrpc.getListScheduledJobsMethod(), Access.RECEIVE, VERSION_0_4);

    public static final Operation<ListConversationsRequest, ListConversationsResponse> LIST_CONVERSATIONS =
            read(ChatGrpc.getListConversationsMethod(), Access.RECEIVE, QUEUES_AND_CHAT);
    public static final Operation<ListChangesRequest, ListChangesResponse> LIST_CHANGES =
            read(ChatGrpc.getListChangesMethod(), Access.RECEIVE, VERSION_0_4);
    public static final Operation<EditMessageRequest, EditMessageResponse> EDIT_MESSAGE =
            change(ChatGrpc.getEditMessageMethod(), Access.SEND, VERSION_0_4);
    public static final Operation<SetReactionRequest, SetReactionResponse> SET_REACTION =
            change(ChatGrpc.getSetReactionMethod(), Access.INTERACT, VERSION_0_4);
    public static final Operation<ClearReactionRequest, ClearReactionResponse> CLEAR_REACTION =
            change(ChatGrpc.getClearReactionMethod(), Access.MANAGE, VERSION_0_5);
    public static final Operation<ListOwnReactionsRequest, ListOwnReactionsResponse> LIST_OWN_REACTIONS =
            read(ChatGrpc.getListOwnReactionsMethod(), Access.RECEIVE, VERSION_0_4);
    public static final Operation<SetMuteRequest, SetMuteResponse> SET_MUTE =
            change(ChatGrpc.getSetMuteMethod(), Access.SELF, VERSION_0_4);
    public static final Operation<GetPresenceRequest, GetPresenceResponse> GET_PRESENCE =
            read(ChatGrpc.getGetPresenceMethod(), Access.ANY_PEER, BASELINE);
    public static final Operation<SendTypingRequest, SendTypingResponse> SEND_TYPING =
            read(ChatGrpc.getSendTypingMethod(), Access.INTERACT, BASELINE);
    public static final Operation<SearchPeersRequest, SearchPeersResponse> SEARCH_PEERS =
            read(ChatGrpc.getSearchPeersMethod(), Access.ANY_PEER, BASELINE);
    public static final Operation<GetProfileRequest, GetProfileResponse> GET_PROFILE =
            read(ChatGrpc.getGetProfileMethod(), Access.ANY_PEER, BASELINE);

    public static final Operation<GetStatusRequest, GetStatusResponse> GET_STATUS =
            read(QueriesGrpc.getGetStatusMethod(), Access.RECEIVE_OR_INTERACT, BASELINE);
    public static final Operation<ListPendingRequest, ListPendingResponse> LIST_PENDING =
            read(QueriesGrpc.getListPendingMethod(), Access.RECEIVE, BASELINE);
    public static final Operation<GetHistoryRequest, GetHistoryResponse> GET_HISTORY =
            read(QueriesGrpc.getGetHistoryMethod(), Access.RECEIVE, BASELINE);
    public static final Operation<ListGroupsRequest, ListGroupsResponse> LIST_GROUPS =
            read(QueriesGrpc.getListGroupsMethod(), Access.ANY_PEER, BASELINE);
    public static final Operation<ListMembersRequest, ListMembersResponse> LIST_MEMBERS =
            read(QueriesGrpc.getListMembersMethod(), Access.ANY_PEER, BASELINE);
    public static final Operation<ListInvitationsRequest, ListInvitationsResponse> LIST_INVITATIONS =
            read(QueriesGrpc.getListInvitationsMethod(), Access.SELF, BASELINE);
    public static final Operation<ListBlockedRequest, ListBlockedResponse> LIST_BLOCKED =
            read(QueriesGrpc.getListBlockedMethod(), Access.SELF, BASELINE);
    public static final Operation<GetPeerKeysRequest, GetPeerKeysResponse> GET_PEER_KEYS =
            read(QueriesGrpc.getGetPeerKeysMethod(), Access.ANY_PEER, BASELINE);
    public static final Operation<ListGroupsRequest, ListGroupsResponse> LIST_FORMER_GROUPS =
            read(QueriesGrpc.getListFormerGroupsMethod(), Access.RECEIVE, VERSION_0_4);
    public static final Operation<ListFailureReasonsRequest, ListFailureReasonsResponse> LIST_FAILURE_REASONS =
            read(QueriesGrpc.getListFailureReasonsMethod(), Access.RECEIVE, VERSION_0_4);
    public static final Operation<ListInstanceLabelsRequest, ListInstanceLabelsResponse> LIST_INSTANCE_LABELS =
            read(QueriesGrpc.getListInstanceLabelsMethod(), Access.RECEIVE, VERSION_0_5);
    public static final Operation<ListOwnImportsRequest, ListOwnImportsResponse> LIST_OWN_IMPORTS =
            read(QueriesGrpc.getListOwnImportsMethod(), Access.RECEIVE, VERSION_0_6);

    public static final Operation<RotateKeyRequest, RotateKeyResponse> ROTATE_KEY =
            change(AccountsGrpc.getRotateKeyMethod(), Access.ANY_PEER, BASELINE);
    public static final Operation<RegisterRequest, CreateTokenResponse> REGISTER =
            change(AccountsGrpc.getRegisterMethod(), Access.ANYONE, TOKENS_AND_HEADERS);
    public static final Operation<GetSelfRequest, GetSelfResponse> GET_SELF =
            read(AccountsGrpc.getGetSelfMethod(), Access.ANY_PEER, BASELINE);
    public static final Operation<CreateTokenRequest, CreateTokenResponse> CREATE_TOKEN =
            change(AccountsGrpc.getCreateTokenMethod(), Access.MANAGE, TOKENS_AND_HEADERS);
    public static final Operation<ListTokensRequest, ListTokensResponse> LIST_TOKENS =
            read(AccountsGrpc.getListTokensMethod(), Access.MANAGE, BASELINE);
    public static final Operation<RevokeTokenRequest, RevokeTokenResponse> REVOKE_TOKEN =
            change(AccountsGrpc.getRevokeTokenMethod(), Access.MANAGE, TOKENS_AND_HEADERS);
    public static final Operation<EraseSelfRequest, EraseSelfResponse> ERASE_SELF =
            change(AccountsGrpc.getEraseSelfMethod(), Access.MANAGE, APPLICATIONS);
    public static final Operation<RevokeTokenRequest, RevokeTokenResponse> REVOKE_COMPROMISED_TOKEN =
            change(AccountsGrpc.getRevokeCompromisedTokenMethod(), Access.MANAGE, VERSION_0_4);

    public static final Operation<GetLeaderRequest, GetLeaderResponse> GET_LEADER =
            define(ClusterGrpc.getGetLeaderMethod(), Access.ANYONE, BASELINE, READ_ONLY);
    public static final Operation<GetRouterRequest, GetRouterResponse> GET_ROUTER =
            define(ClusterGrpc.getGetRouterMethod(), Access.OPERATOR, BASELINE, READ_ONLY);
    public static final Operation<IntroduceRequest, IntroduceResponse> INTRODUCE =
            define(ClusterGrpc.getIntroduceMethod(), Access.ANYONE, BASELINE, READ_ONLY);
    public static final Operation<GetStateHashRequest, GetStateHashResponse> GET_STATE_HASH =
            define(ClusterGrpc.getGetStateHashMethod(), Access.ANYONE, BASELINE, READ_ONLY);

    public static final Operation<GetChallengeRequest, GetChallengeResponse> GET_CHALLENGE =
            define(AdministrationGrpc.getGetChallengeMethod(), Access.ANYONE, BASELINE, READ_ONLY);
    public static final Operation<ChangeMembersRequest, ChangeMembersResponse> CHANGE_MEMBERS =
            change(AdministrationGrpc.getChangeMembersMethod(), Access.OPERATOR, BASELINE);
    public static final Operation<TransferLeadershipRequest, TransferLeadershipResponse> TRANSFER_LEADERSHIP =
            change(AdministrationGrpc.getTransferLeadershipMethod(), Access.OPERATOR, BASELINE);
    public static final Operation<CreateCheckpointRequest, CreateCheckpointResponse> CREATE_CHECKPOINT =
            define(AdministrationGrpc.getCreateCheckpointMethod(), Access.OPERATOR, BASELINE);
    public static final Operation<DrainSessionsRequest, DrainSessionsResponse> DRAIN_SESSIONS =
            define(AdministrationGrpc.getDrainSessionsMethod(), Access.OPERATOR, VERSION_0_4);
    public static final Operation<CreateInviteRequest, CreateInviteResponse> CREATE_INVITE =
            change(AdministrationGrpc.getCreateInviteMethod(), Access.OPERATOR, BASELINE);
    public static final Operation<ListInvitesRequest, ListInvitesResponse> LIST_INVITES =
            read(AdministrationGrpc.getListInvitesMethod(), Access.OPERATOR, BASELINE);
    public static final Operation<RevokeInviteRequest, RevokeInviteResponse> REVOKE_INVITE =
            change(AdministrationGrpc.getRevokeInviteMethod(), Access.OPERATOR, BASELINE);
    public static final Operation<LockPeerRequest, LockPeerResponse> LOCK_PEER =
            change(AdministrationGrpc.getLockPeerMethod(), Access.OPERATOR, BASELINE);
    public static final Operation<FreeNameRequest, FreeNameResponse> FREE_NAME =
            change(AdministrationGrpc.getFreeNameMethod(), Access.OPERATOR, APPLICATIONS);
    public static final Operation<AssignPeerRequest, AssignPeerResponse> ASSIGN_PEER =
            change(AdministrationGrpc.getAssignPeerMethod(), Access.OPERATOR, APPLICATIONS);
    public static final Operation<ErasePeerRequest, Erasure> ERASE_PEER =
            change(AdministrationGrpc.getErasePeerMethod(), Access.OPERATOR, APPLICATIONS);
    public static final Operation<GetErasureRequest, Erasure> GET_ERASURE =
            read(AdministrationGrpc.getGetErasureMethod(), Access.OPERATOR, BASELINE);
    public static final Operation<GrantBackEndRequest, GrantBackEndResponse> GRANT_BACK_END =
            change(AdministrationGrpc.getGrantBackEndMethod(), Access.OPERATOR, APPLICATIONS);

    public static final Operation<ListQueuesRequest, ListQueuesResponse> LIST_ALL_QUEUES =
            read(InspectionGrpc.getListAllQueuesMethod(), Access.OPERATOR, BASELINE);
    public static final Operation<ListDeadLettersRequest, ListDeadJobsResponse> LIST_DEAD_JOBS =
            read(InspectionGrpc.getListDeadJobsMethod(), Access.OPERATOR, BASELINE);
    public static final Operation<DeadLetterSelection, DeadLetterChange> RETRY_DEAD_JOBS =
            change(InspectionGrpc.getRetryDeadJobsMethod(), Access.OPERATOR, QUEUES_AND_CHAT);
    public static final Operation<DeadLetterSelection, DeadLetterChange> PURGE_DEAD_JOBS =
            change(InspectionGrpc.getPurgeDeadJobsMethod(), Access.OPERATOR, QUEUES_AND_CHAT);
    public static final Operation<GetStatusRequest, GetStatusResponse> TRACE_MESSAGE =
            read(InspectionGrpc.getTraceMessageMethod(), Access.OPERATOR, BASELINE);
    public static final Operation<ListPeersRequest, ListPeersResponse> LIST_PEERS =
            read(InspectionGrpc.getListPeersMethod(), Access.OPERATOR, BASELINE);
    public static final Operation<ListPendingRequest, ListPendingResponse> LIST_PEER_PENDING =
            read(InspectionGrpc.getListPeerPendingMethod(), Access.OPERATOR, BASELINE);
    public static final Operation<ListPeerTokensRequest, ListTokensResponse> LIST_PEER_TOKENS =
            read(InspectionGrpc.getListPeerTokensMethod(), Access.OPERATOR, BASELINE);
    public static final Operation<RevokePeerTokenRequest, RevokeTokenResponse> REVOKE_PEER_TOKEN =
            change(InspectionGrpc.getRevokePeerTokenMethod(), Access.OPERATOR, QUEUES_AND_CHAT);
    public static final Operation<UpdateQueueRequest, QueueInfo> UPDATE_ANY_QUEUE =
            change(InspectionGrpc.getUpdateAnyQueueMethod(), Access.OPERATOR, APPLICATIONS);
    public static final Operation<ListJobsRequest, ListJobsResponse> LIST_ANY_JOBS =
            read(InspectionGrpc.getListAnyJobsMethod(), Access.OPERATOR, APPLICATIONS);
    public static final Operation<PurgeJobsRequest, PurgeJobsResponse> PURGE_ANY_JOBS =
            change(InspectionGrpc.getPurgeAnyJobsMethod(), Access.OPERATOR, APPLICATIONS);
    public static final Operation<MessageSelection, GetStatusResponse> CANCEL_ANY_JOB =
            change(InspectionGrpc.getCancelAnyJobMethod(), Access.OPERATOR, APPLICATIONS);
    public static final Operation<ListWebhooksRequest, ListWebhooksResponse> LIST_WEBHOOKS =
            read(InspectionGrpc.getListWebhooksMethod(), Access.OPERATOR, BASELINE);
    public static final Operation<ListPeerSchedulesRequest, ListScheduledResponse> LIST_PEER_SCHEDULES =
            read(InspectionGrpc.getListPeerSchedulesMethod(), Access.OPERATOR, BASELINE);
    public static final Operation<HoldRequest, HoldState> GET_HOLD =
            read(InspectionGrpc.getGetHoldMethod(), Access.OPERATOR, BASELINE);
    public static final Operation<HoldRequest, HoldState> RELEASE_HOLD =
            change(InspectionGrpc.getReleaseHoldMethod(), Access.OPERATOR, VERSION_0_4);
    public static final Operation<ListScheduledRequest, ListScheduledResponse> LIST_ANY_SCHEDULED_JOBS =
            read(InspectionGrpc.getListAnyScheduledJobsMethod(), Access.OPERATOR, VERSION_0_4);
    public static final Operation<CancelPeerScheduleRequest, ScheduledMessage> CANCEL_PEER_SCHEDULE =
            change(InspectionGrpc.getCancelPeerScheduleMethod(), Access.OPERATOR, VERSION_0_4);
    public static final Operation<RemoveAnyWebhookRequest, RemoveWebhookResponse> REMOVE_ANY_WEBHOOK =
            change(InspectionGrpc.getRemoveAnyWebhookMethod(), Access.OPERATOR, VERSION_0_4);
    public static final Operation<AppointOwnerRequest, AppointOwnerResponse> APPOINT_OWNER =
            change(InspectionGrpc.getAppointOwnerMethod(), Access.OPERATOR, VERSION_0_4);
    public static final Operation<PutUserRequest, UserResponse> PUT_ANY_USER =
            change(InspectionGrpc.getPutAnyUserMethod(), Access.OPERATOR, VERSION_0_5);
    public static final Operation<EraseUserRequest, UserResponse> ERASE_ANY_USER =
            change(InspectionGrpc.getEraseAnyUserMethod(), Access.OPERATOR, VERSION_0_5);
    public static final Operation<SuspendPeerRequest, UserResponse> SUSPEND_PEER =
            change(InspectionGrpc.getSuspendPeerMethod(), Access.OPERATOR, VERSION_0_5);
    public static final Operation<PutGroupRequest, PutGroupResponse> PUT_ANY_GROUP =
            change(InspectionGrpc.getPutAnyGroupMethod(), Access.OPERATOR, VERSION_0_5);
    public static final Operation<ListManagedGroupsRequest, ListManagedGroupsResponse> LIST_ANY_MANAGED_GROUPS =
            read(InspectionGrpc.getListAnyManagedGroupsMethod(), Access.OPERATOR, VERSION_0_5);
    public static final Operation<ListMembersRequest, ListMembersResponse> LIST_ANY_MEMBERS =
            read(InspectionGrpc.getListAnyMembersMethod(), Access.OPERATOR, VERSION_0_5);
    public static final Operation<UpdateGroupRequest, GroupInfo> UPDATE_ANY_GROUP =
            change(InspectionGrpc.getUpdateAnyGroupMethod(), Access.OPERATOR, VERSION_0_5);
    public static final Operation<ChangeGroup, Done> CHANGE_ANY_GROUP =
            change(InspectionGrpc.getChangeAnyGroupMethod(), Access.OPERATOR, VERSION_0_5);
    public static final Operation<MessageSelection, GetStatusResponse> RETRACT_ANY_MESSAGE =
            change(InspectionGrpc.getRetractAnyMessageMethod(), Access.OPERATOR, VERSION_0_5);

    public static final Operation<MessageSelection, GetStatusResponse> CANCEL_MESSAGE =
            change(OutboxGrpc.getCancelMessageMethod(), Access.INTERACT_OR_MANAGE, APPLICATIONS);
    public static final Operation<MessageSelection, GetStatusResponse> RETRACT_MESSAGE =
            change(OutboxGrpc.getRetractMessageMethod(), Access.INTERACT_OR_MANAGE, APPLICATIONS);
    public static final Operation<ListScheduledRequest, ListScheduledResponse> LIST_SCHEDULED =
            read(OutboxGrpc.getListScheduledMethod(), Access.INTERACT, BASELINE);
    public static final Operation<ScheduleSelection, ScheduledMessage> GET_SCHEDULED =
            read(OutboxGrpc.getGetScheduledMethod(), Access.INTERACT, BASELINE);
    public static final Operation<ScheduleSelection, ScheduledMessage> CANCEL_SCHEDULED =
            change(OutboxGrpc.getCancelScheduledMethod(), Access.INTERACT, APPLICATIONS);
    public static final Operation<ListScheduledRequest, ListScheduledResponse> LIST_FAILED_SCHEDULES =
            read(OutboxGrpc.getListFailedSchedulesMethod(), Access.INTERACT, BASELINE);

    public static final Operation<GetGroupRequest, GroupInfo> GET_GROUP =
            read(GroupsGrpc.getGetGroupMethod(), Access.ANY_PEER, BASELINE);
    public static final Operation<ListPublicGroupsRequest, ListPublicGroupsResponse> LIST_PUBLIC_GROUPS =
            read(GroupsGrpc.getListPublicGroupsMethod(), Access.ANY_PEER, BASELINE);
    public static final Operation<UpdateGroupRequest, GroupInfo> UPDATE_GROUP =
            change(GroupsGrpc.getUpdateGroupMethod(), Access.MANAGE, APPLICATIONS);

    public static final Operation<PutUserRequest, UserResponse> PUT_USER =
            change(BackEndsGrpc.getPutUserMethod(), Access.MANAGE, APPLICATIONS);
    public static final Operation<EraseUserRequest, UserResponse> ERASE_USER =
            change(BackEndsGrpc.getEraseUserMethod(), Access.MANAGE, APPLICATIONS);
    public static final Operation<AddMembersRequest, AddMembersResponse> ADD_MEMBERS =
            change(BackEndsGrpc.getAddMembersMethod(), Access.MANAGE, APPLICATIONS);

    public static final Operation<PutGroupRequest, PutGroupResponse> PUT_GROUP =
            change(BackEndsGrpc.getPutGroupMethod(), Access.MANAGE, VERSION_0_5);
    public static final Operation<ListManagedGroupsRequest, ListManagedGroupsResponse> LIST_MANAGED_GROUPS =
            read(BackEndsGrpc.getListManagedGroupsMethod(), Access.RECEIVE_OR_MANAGE, VERSION_0_5);
    public static final Operation<GetUserRequest, GetUserResponse> GET_USER =
            read(BackEndsGrpc.getGetUserMethod(), Access.RECEIVE_OR_MANAGE, VERSION_0_6);
    public static final Operation<GetFeedRequest, GetFeedResponse> GET_FEED =
            read(BackEndsGrpc.getGetFeedMethod(), Access.RECEIVE, VERSION_0_6);
    public static final Operation<ImportMessagesRequest, ImportMessagesResponse> IMPORT_MESSAGES =
            change(BackEndsGrpc.getImportMessagesMethod(), Access.MANAGE, VERSION_0_6);
    public static final Operation<ListBansRequest, ListBansResponse> LIST_BANS =
            read(BackEndsGrpc.getListBansMethod(), Access.RECEIVE_OR_MANAGE, VERSION_0_7);
    public static final Operation<PutImportMarksRequest, PutImportMarksResponse> PUT_IMPORT_MARKS =
            change(BackEndsGrpc.getPutImportMarksMethod(), Access.MANAGE, VERSION_0_7);
    public static final Operation<GetImportMarksRequest, GetImportMarksResponse> GET_IMPORT_MARKS =
            read(BackEndsGrpc.getGetImportMarksMethod(), Access.RECEIVE_OR_MANAGE, VERSION_0_7);

    public static final Operation<SetWebhookRequest, WebhookSecret> SET_WEBHOOK =
            change(WebhooksGrpc.getSetWebhookMethod(), Access.MANAGE, APPLICATIONS);
    public static final Operation<WebhookSelection, WebhookInfo> GET_WEBHOOK =
            read(WebhooksGrpc.getGetWebhookMethod(), Access.MANAGE, APPLICATIONS);
    public static final Operation<WebhookSelection, WebhookSecret> ROTATE_WEBHOOK_SECRET =
            change(WebhooksGrpc.getRotateWebhookSecretMethod(), Access.MANAGE, APPLICATIONS);
    public static final Operation<WebhookSelection, WebhookTestResult> TEST_WEBHOOK =
            change(WebhooksGrpc.getTestWebhookMethod(), Access.MANAGE, APPLICATIONS);
    public static final Operation<WebhookSelection, RemoveWebhookResponse> REMOVE_WEBHOOK =
            change(WebhooksGrpc.getRemoveWebhookMethod(), Access.MANAGE, APPLICATIONS);

    private Operations() {}

    public static List<Operation<?, ?>> all() {
        return List.copyOf(BY_METHOD.values());
    }

    /** Finds an operation by its full gRPC method name. */
    public static Optional<Operation<?, ?>> named(String method) {
        return Optional.ofNullable(BY_METHOD.get(method));
    }

    private static <Q extends Message, R extends Message> Operation<Q, R> read(
            MethodDescriptor<Q, R> method, Access access, int format) {
        return define(method, access, format, executedBy(method, access), READ_ONLY);
    }

    private static <Q extends Message, R extends Message> Operation<Q, R> change(
            MethodDescriptor<Q, R> method, Access access, int format) {
        return define(method, access, format, executedBy(method, access));
    }

    private static <Q extends Message, R extends Message> Operation<Q, R> define(
            MethodDescriptor<Q, R> method, Access access, int format, Operation.Trait... traits) {
        Operation<Q, R> operation = new Operation<>(
                method.getFullMethodName(),
                prototype(method.getRequestMarshaller()),
                prototype(method.getResponseMarshaller()),
                access,
                format,
                Set.of(traits));
        BY_METHOD.put(operation.method(), operation);
        return operation;
    }

    /** The leader audits the operators' calls and holds the state of the webhooks. */
    private static Operation.Trait executedBy(MethodDescriptor<?, ?> method, Access access) {
        return access == Access.OPERATOR || WebhooksGrpc.SERVICE_NAME.equals(method.getServiceName())
                ? LEADER_ONLY
                : CURRENT_REPLICA;
    }

    private static <T> T prototype(MethodDescriptor.Marshaller<T> marshaller) {
        return Objects.requireNonNull(((MethodDescriptor.PrototypeMarshaller<T>) marshaller).getMessagePrototype());
    }
}
