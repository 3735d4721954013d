package io.peerlink.client.session;

import io.grpc.MethodDescriptor;
import io.peerlink.protocol.v1.AccountsGrpc;
import io.peerlink.protocol.v1.AcknowledgeRequest;
import io.peerlink.protocol.v1.AcknowledgeResponse;
import io.peerlink.protocol.v1.AddMembersRequest;
import io.peerlink.protocol.v1.AddMembersResponse;
import io.peerlink.protocol.v1.AwaitReplyRequest;
import io.peerlink.protocol.v1.AwaitReplyResponse;
import io.peerlink.protocol.v1.BackEndsGrpc;
import io.peerlink.protocol.v1.ChatGrpc;
import io.peerlink.protocol.v1.ClearReactionRequest;
import io.peerlink.protocol.v1.ClearReactionResponse;
import io.peerlink.protocol.v1.CreateTokenRequest;
import io.peerlink.protocol.v1.CreateTokenResponse;
import io.peerlink.protocol.v1.DeadLetterChange;
import io.peerlink.protocol.v1.DeadLetterSelection;
import io.peerlink.protocol.v1.EditMessageRequest;
import io.peerlink.protocol.v1.EditMessageResponse;
import io.peerlink.protocol.v1.EraseSelfRequest;
import io.peerlink.protocol.v1.EraseSelfResponse;
import io.peerlink.protocol.v1.EraseUserRequest;
import io.peerlink.protocol.v1.ExtendLeaseRequest;
import io.peerlink.protocol.v1.ExtendLeaseResponse;
import io.peerlink.protocol.v1.GetFeedRequest;
import io.peerlink.protocol.v1.GetFeedResponse;
import io.peerlink.protocol.v1.GetGroupRequest;
import io.peerlink.protocol.v1.GetHistoryRequest;
import io.peerlink.protocol.v1.GetHistoryResponse;
import io.peerlink.protocol.v1.GetImportMarksRequest;
import io.peerlink.protocol.v1.GetImportMarksResponse;
import io.peerlink.protocol.v1.GetPeerKeysRequest;
import io.peerlink.protocol.v1.GetPeerKeysResponse;
import io.peerlink.protocol.v1.GetPresenceRequest;
import io.peerlink.protocol.v1.GetPresenceResponse;
import io.peerlink.protocol.v1.GetProfileRequest;
import io.peerlink.protocol.v1.GetProfileResponse;
import io.peerlink.protocol.v1.GetQueueRequest;
import io.peerlink.protocol.v1.GetStatusRequest;
import io.peerlink.protocol.v1.GetStatusResponse;
import io.peerlink.protocol.v1.GetUserRequest;
import io.peerlink.protocol.v1.GetUserResponse;
import io.peerlink.protocol.v1.GroupInfo;
import io.peerlink.protocol.v1.GroupsGrpc;
import io.peerlink.protocol.v1.ImportMessagesRequest;
import io.peerlink.protocol.v1.ImportMessagesResponse;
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
import io.peerlink.protocol.v1.RemoveWebhookResponse;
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
import io.peerlink.protocol.v1.UpdateGroupRequest;
import io.peerlink.protocol.v1.UpdateQueueRequest;
import io.peerlink.protocol.v1.UserResponse;
import io.peerlink.protocol.v1.WebhookInfo;
import io.peerlink.protocol.v1.WebhookSecret;
import io.peerlink.protocol.v1.WebhookSelection;
import io.peerlink.protocol.v1.WebhookTestResult;
import io.peerlink.protocol.v1.WebhooksGrpc;
import java.util.regex.Pattern;

/**
 * A unary method of the protocol. Callers pass one of these constants to {@link Queries} or {@link LeaderCalls}, so they can name a method
 * without depending on gRPC.
 */
public final class Rpc<Q, R> {
    public static final Rpc<GetStatusRequest, GetStatusResponse> GET_STATUS =
            new Rpc<>(QueriesGrpc.getGetStatusMethod());
    public static final Rpc<ListPendingRequest, ListPendingResponse> LIST_PENDING =
            new Rpc<>(QueriesGrpc.getListPendingMethod());
    public static final Rpc<GetHistoryRequest, GetHistoryResponse> GET_HISTORY =
            new Rpc<>(QueriesGrpc.getGetHistoryMethod());
    public static final Rpc<ListGroupsRequest, ListGroupsResponse> LIST_GROUPS =
            new Rpc<>(QueriesGrpc.getListGroupsMethod());
    public static final Rpc<ListMembersRequest, ListMembersResponse> LIST_MEMBERS =
            new Rpc<>(QueriesGrpc.getListMembersMethod());
    public static final Rpc<ListInvitationsRequest, ListInvitationsResponse> LIST_INVITATIONS =
            new Rpc<>(QueriesGrpc.getListInvitationsMethod());
    public static final Rpc<ListBlockedRequest, ListBlockedResponse> LIST_BLOCKED =
            new Rpc<>(QueriesGrpc.getListBlockedMethod());
    public static final Rpc<GetPeerKeysRequest, GetPeerKeysResponse> GET_PEER_KEYS =
            new Rpc<>(QueriesGrpc.getGetPeerKeysMethod());
    public static final Rpc<ListGroupsRequest, ListGroupsResponse> LIST_FORMER_GROUPS =
            new Rpc<>(QueriesGrpc.getListFormerGroupsMethod());
    public static final Rpc<ListFailureReasonsRequest, ListFailureReasonsResponse> LIST_FAILURE_REASONS =
            new Rpc<>(QueriesGrpc.getListFailureReasonsMethod());
    public static final Rpc<ListInstanceLabelsRequest, ListInstanceLabelsResponse> LIST_INSTANCE_LABELS =
            new Rpc<>(QueriesGrpc.getListInstanceLabelsMethod());
    public static final Rpc<ListOwnImportsRequest, ListOwnImportsResponse> LIST_OWN_IMPORTS =
            new Rpc<>(QueriesGrpc.getListOwnImportsMethod());

    public static final Rpc<RotateKeyRequest, RotateKeyResponse> ROTATE_KEY =
            new Rpc<>(AccountsGrpc.getRotateKeyMethod());
    /** A retry creates another token, because the secret in a lost response cannot be recovered. */
    public static final Rpc<CreateTokenRequest, CreateTokenResponse> CREATE_TOKEN =
            new Rpc<>(AccountsGrpc.getCreateTokenMethod());

    public static final Rpc<ListTokensRequest, ListTokensResponse> LIST_TOKENS =
            new Rpc<>(AccountsGrpc.getListTokensMethod());
    public static final Rpc<RevokeTokenRequest, RevokeTokenResponse> REVOKE_TOKEN =
            new Rpc<>(AccountsGrpc.getRevokeTokenMethod());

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
    public static final Rpc<ListChangesRequest, ListChangesResponse> LIST_CHANGES =
            new Rpc<>(ChatGrpc.getListChangesMethod());
    public static final Rpc<EditMessageRequest, EditMessageResponse> EDIT_MESSAGE =
            new Rpc<>(ChatGrpc.getEditMessageMethod());
    public static final Rpc<SetReactionRequest, SetReactionResponse> SET_REACTION =
            new Rpc<>(ChatGrpc.getSetReactionMethod());
    public static final Rpc<ClearReactionRequest, ClearReactionResponse> CLEAR_REACTION =
            new Rpc<>(ChatGrpc.getClearReactionMethod());
    public static final Rpc<ListOwnReactionsRequest, ListOwnReactionsResponse> LIST_OWN_REACTIONS =
            new Rpc<>(ChatGrpc.getListOwnReactionsMethod());
    public static final Rpc<SetMuteRequest, SetMuteResponse> SET_MUTE = new Rpc<>(ChatGrpc.getSetMuteMethod());

    public static final Rpc<MessageSelection, GetStatusResponse> CANCEL_MESSAGE =
            new Rpc<>(OutboxGrpc.getCancelMessageMethod());
    public static final Rpc<MessageSelection, GetStatusResponse> RETRACT_MESSAGE =
            new Rpc<>(OutboxGrpc.getRetractMessageMethod());
    public static final Rpc<ListScheduledRequest, ListScheduledResponse> LIST_SCHEDULED =
            new Rpc<>(OutboxGrpc.getListScheduledMethod());
    public static final Rpc<ScheduleSelection, ScheduledMessage> GET_SCHEDULED =
            new Rpc<>(OutboxGrpc.getGetScheduledMethod());
    public static final Rpc<ScheduleSelection, ScheduledMessage> CANCEL_SCHEDULED =
            new Rpc<>(OutboxGrpc.getCancelScheduledMethod());
    public static final Rpc<ListScheduledRequest, ListScheduledResponse> LIST_FAILED_SCHEDULES =
            new Rpc<>(OutboxGrpc.getListFailedSchedulesMethod());
    public static final Rpc<UpdateQueueRequest, QueueInfo> UPDATE_QUEUE = new Rpc<>(QueuesGrpc.getUpdateQueueMethod());
    public static final Rpc<ListJobsRequest, ListJobsResponse> LIST_JOBS = new Rpc<>(QueuesGrpc.getListJobsMethod());
    public static final Rpc<PurgeJobsRequest, PurgeJobsResponse> PURGE_JOBS =
            new Rpc<>(QueuesGrpc.getPurgeJobsMethod());
    public static final Rpc<ListScheduledRequest, ListScheduledResponse> LIST_SCHEDULED_JOBS =
            new Rpc<>(QueuesGrpc.getListScheduledJobsMethod());
    public static final Rpc<EraseSelfRequest, EraseSelfResponse> ERASE_SELF =
            new Rpc<>(AccountsGrpc.getEraseSelfMethod());
    public static final Rpc<RevokeTokenRequest, RevokeTokenResponse> REVOKE_COMPROMISED_TOKEN =
            new Rpc<>(AccountsGrpc.getRevokeCompromisedTokenMethod());

    public static final Rpc<GetGroupRequest, GroupInfo> GET_GROUP = new Rpc<>(GroupsGrpc.getGetGroupMethod());
    public static final Rpc<ListPublicGroupsRequest, ListPublicGroupsResponse> LIST_PUBLIC_GROUPS =
            new Rpc<>(GroupsGrpc.getListPublicGroupsMethod());
    public static final Rpc<UpdateGroupRequest, GroupInfo> UPDATE_GROUP = new Rpc<>(GroupsGrpc.getUpdateGroupMethod());
    public static final Rpc<PutUserRequest, UserResponse> PUT_USER = new Rpc<>(BackEndsGrpc.getPutUserMethod());
    public static final Rpc<EraseUserRequest, UserResponse> ERASE_USER = new Rpc<>(BackEndsGrpc.getEraseUserMethod());
    public static final Rpc<AddMembersRequest, AddMembersResponse> ADD_MEMBERS =
            new Rpc<>(BackEndsGrpc.getAddMembersMethod());
    public static final Rpc<PutGroupRequest, PutGroupResponse> PUT_GROUP = new Rpc<>(BackEndsGrpc.getPutGroupMethod());
    public static final Rpc<ListManagedGroupsRequest, ListManagedGroupsResponse> LIST_MANAGED_GROUPS =
            new Rpc<>(BackEndsGrpc.getListManagedGroupsMethod());
    public static final Rpc<GetUserRequest, GetUserResponse> GET_USER = new Rpc<>(BackEndsGrpc.getGetUserMethod());
    public static final Rpc<GetFeedRequest, GetFeedResponse> GET_FEED = new Rpc<>(BackEndsGrpc.getGetFeedMethod());
    public static final Rpc<ImportMessagesRequest, ImportMessagesResponse> IMPORT_MESSAGES =
            new Rpc<>(BackEndsGrpc.getImportMessagesMethod());
    public static final Rpc<ListBansRequest, ListBansResponse> LIST_BANS = new Rpc<>(BackEndsGrpc.getListBansMethod());
    public static final Rpc<PutImportMarksRequest, PutImportMarksResponse> PUT_IMPORT_MARKS =
            new Rpc<>(BackEndsGrpc.getPutImportMarksMethod());
    public static final Rpc<GetImportMarksRequest, GetImportMarksResponse> GET_IMPORT_MARKS =
            new Rpc<>(BackEndsGrpc.getGetImportMarksMethod());
    public static final Rpc<SetWebhookRequest, WebhookSecret> SET_WEBHOOK =
            new Rpc<>(WebhooksGrpc.getSetWebhookMethod());
    public static final Rpc<WebhookSelection, WebhookInfo> GET_WEBHOOK = new Rpc<>(WebhooksGrpc.getGetWebhookMethod());
    public static final Rpc<WebhookSelection, WebhookSecret> ROTATE_WEBHOOK_SECRET =
            new Rpc<>(WebhooksGrpc.getRotateWebhookSecretMethod());
    public static final Rpc<WebhookSelection, WebhookTestResult> TEST_WEBHOOK =
            new Rpc<>(WebhooksGrpc.getTestWebhookMethod());
    public static final Rpc<WebhookSelection, RemoveWebhookResponse> REMOVE_WEBHOOK =
            new Rpc<>(WebhooksGrpc.getRemoveWebhookMethod());

    private static final Pattern READS = Pattern.compile("/(Get|List|Search|Await|SendTyping)");

    private final MethodDescriptor<Q, R> method;

    private Rpc(MethodDescriptor<Q, R> method) {
        this.method = method;
    }

    MethodDescriptor<Q, R> method() {
        return method;
    }

    /** Returns true unless the method only reads or signals, so that a new method counts as a change by default. */
    boolean changesState() {
        return !READS.matcher(method.getFullMethodName()).find();
    }
}
