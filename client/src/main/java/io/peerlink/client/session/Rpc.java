// Generated from the services in client/src/main/proto by "python3 tests-integration/generate". Do not edit.
package io.peerlink.client.session;

import io.grpc.MethodDescriptor;
import io.peerlink.protocol.v1.*;

/**
 * A unary method that a peer can call. Callers pass one of these constants to {@link Queries} or {@link LeaderCalls}, so
 * they can name a method without depending on gRPC.
 */
public final class Rpc<Q, R> {
    public static final Rpc<RotateKeyRequest, RotateKeyResponse> ROTATE_KEY =
            change(AccountsGrpc.getRotateKeyMethod());
    public static final Rpc<GetSelfRequest, GetSelfResponse> GET_SELF =
            read(AccountsGrpc.getGetSelfMethod());
    public static final Rpc<CreateTokenRequest, CreateTokenResponse> CREATE_TOKEN =
            change(AccountsGrpc.getCreateTokenMethod());
    public static final Rpc<ListTokensRequest, ListTokensResponse> LIST_TOKENS =
            read(AccountsGrpc.getListTokensMethod());
    public static final Rpc<RevokeTokenRequest, RevokeTokenResponse> REVOKE_TOKEN =
            change(AccountsGrpc.getRevokeTokenMethod());
    public static final Rpc<RevokeTokenRequest, RevokeTokenResponse> REVOKE_COMPROMISED_TOKEN =
            change(AccountsGrpc.getRevokeCompromisedTokenMethod());
    public static final Rpc<EraseSelfRequest, EraseSelfResponse> ERASE_SELF =
            change(AccountsGrpc.getEraseSelfMethod());
    public static final Rpc<ListConversationsRequest, ListConversationsResponse> LIST_CONVERSATIONS =
            read(ChatGrpc.getListConversationsMethod());
    public static final Rpc<GetPresenceRequest, GetPresenceResponse> GET_PRESENCE =
            read(ChatGrpc.getGetPresenceMethod());
    public static final Rpc<SendTypingRequest, SendTypingResponse> SEND_TYPING =
            read(ChatGrpc.getSendTypingMethod());
    public static final Rpc<SearchPeersRequest, SearchPeersResponse> SEARCH_PEERS =
            read(ChatGrpc.getSearchPeersMethod());
    public static final Rpc<GetProfileRequest, GetProfileResponse> GET_PROFILE =
            read(ChatGrpc.getGetProfileMethod());
    public static final Rpc<GetProfilesRequest, GetProfilesResponse> GET_PROFILES =
            read(ChatGrpc.getGetProfilesMethod());
    public static final Rpc<ListChangesRequest, ListChangesResponse> LIST_CHANGES =
            read(ChatGrpc.getListChangesMethod());
    public static final Rpc<EditMessageRequest, EditMessageResponse> EDIT_MESSAGE =
            change(ChatGrpc.getEditMessageMethod());
    public static final Rpc<SetReactionRequest, SetReactionResponse> SET_REACTION =
            change(ChatGrpc.getSetReactionMethod());
    public static final Rpc<ClearReactionRequest, ClearReactionResponse> CLEAR_REACTION =
            change(ChatGrpc.getClearReactionMethod());
    public static final Rpc<ListOwnReactionsRequest, ListOwnReactionsResponse> LIST_OWN_REACTIONS =
            read(ChatGrpc.getListOwnReactionsMethod());
    public static final Rpc<SetMuteRequest, SetMuteResponse> SET_MUTE =
            change(ChatGrpc.getSetMuteMethod());
    public static final Rpc<ListThreadsRequest, ListThreadsResponse> LIST_THREADS =
            read(ChatGrpc.getListThreadsMethod());
    public static final Rpc<GetThreadRequest, ThreadSummary> GET_THREAD =
            read(ChatGrpc.getGetThreadMethod());
    public static final Rpc<SetFollowingRequest, SetFollowingResponse> SET_FOLLOWING =
            change(ChatGrpc.getSetFollowingMethod());
    public static final Rpc<RequestBackupRequest, RequestBackupResponse> REQUEST_BACKUP =
            read(BackupsGrpc.getRequestBackupMethod());
    public static final Rpc<GetGroupRequest, GroupInfo> GET_GROUP =
            read(GroupsGrpc.getGetGroupMethod());
    public static final Rpc<ListPublicGroupsRequest, ListPublicGroupsResponse> LIST_PUBLIC_GROUPS =
            read(GroupsGrpc.getListPublicGroupsMethod());
    public static final Rpc<UpdateGroupRequest, GroupInfo> UPDATE_GROUP =
            change(GroupsGrpc.getUpdateGroupMethod());
    public static final Rpc<PutUserRequest, UserResponse> PUT_USER =
            change(BackEndsGrpc.getPutUserMethod());
    public static final Rpc<EraseUserRequest, UserResponse> ERASE_USER =
            change(BackEndsGrpc.getEraseUserMethod());
    public static final Rpc<AddMembersRequest, AddMembersResponse> ADD_MEMBERS =
            change(BackEndsGrpc.getAddMembersMethod());
    public static final Rpc<PutGroupRequest, PutGroupResponse> PUT_GROUP =
            change(BackEndsGrpc.getPutGroupMethod());
    public static final Rpc<ListManagedGroupsRequest, ListManagedGroupsResponse> LIST_MANAGED_GROUPS =
            read(BackEndsGrpc.getListManagedGroupsMethod());
    public static final Rpc<GetUserRequest, GetUserResponse> GET_USER =
            read(BackEndsGrpc.getGetUserMethod());
    public static final Rpc<GetFeedRequest, GetFeedResponse> GET_FEED =
            read(BackEndsGrpc.getGetFeedMethod());
    public static final Rpc<ImportMessagesRequest, ImportMessagesResponse> IMPORT_MESSAGES =
            change(BackEndsGrpc.getImportMessagesMethod());
    public static final Rpc<ListBansRequest, ListBansResponse> LIST_BANS =
            read(BackEndsGrpc.getListBansMethod());
    public static final Rpc<ListReactorsRequest, ListReactorsResponse> LIST_REACTORS =
            read(BackEndsGrpc.getListReactorsMethod());
    public static final Rpc<ImportBlocksRequest, ImportBlocksResponse> IMPORT_BLOCKS =
            change(BackEndsGrpc.getImportBlocksMethod());
    public static final Rpc<ListUserBlocksRequest, ListUserBlocksResponse> LIST_USER_BLOCKS =
            read(BackEndsGrpc.getListUserBlocksMethod());
    public static final Rpc<PutImportMarksRequest, PutImportMarksResponse> PUT_IMPORT_MARKS =
            change(BackEndsGrpc.getPutImportMarksMethod());
    public static final Rpc<GetImportMarksRequest, GetImportMarksResponse> GET_IMPORT_MARKS =
            read(BackEndsGrpc.getGetImportMarksMethod());
    public static final Rpc<ListUsersRequest, ListUsersResponse> LIST_USERS =
            read(BackEndsGrpc.getListUsersMethod());
    public static final Rpc<ListRestrictionsRequest, ListRestrictionsResponse> LIST_RESTRICTIONS =
            read(BackEndsGrpc.getListRestrictionsMethod());
    public static final Rpc<ImportRestrictionsRequest, ImportRestrictionsResponse> IMPORT_RESTRICTIONS =
            change(BackEndsGrpc.getImportRestrictionsMethod());
    public static final Rpc<GetNameSecretsRequest, NameSecrets> GET_NAME_SECRETS =
            read(BackEndsGrpc.getGetNameSecretsMethod());
    public static final Rpc<NameSecrets, ImportNameSecretsResponse> IMPORT_NAME_SECRETS =
            change(BackEndsGrpc.getImportNameSecretsMethod());
    public static final Rpc<GetNotificationSettingsRequest, NotificationSettings> GET_NOTIFICATION_SETTINGS =
            read(NotificationsGrpc.getGetNotificationSettingsMethod());
    public static final Rpc<UpdateNotificationSettingsRequest, NotificationSettings> UPDATE_NOTIFICATION_SETTINGS =
            change(NotificationsGrpc.getUpdateNotificationSettingsMethod());
    public static final Rpc<SetChannelSubscriptionRequest, NotificationSettings> SET_CHANNEL_SUBSCRIPTION =
            change(NotificationsGrpc.getSetChannelSubscriptionMethod());
    public static final Rpc<SetPushSubscriptionRequest, NotificationSettings> SET_PUSH_SUBSCRIPTION =
            change(NotificationsGrpc.getSetPushSubscriptionMethod());
    public static final Rpc<TestPushRequest, TestPushResponse> TEST_PUSH =
            change(NotificationsGrpc.getTestPushMethod());
    public static final Rpc<ReportActivityRequest, ReportActivityResponse> REPORT_ACTIVITY =
            read(NotificationsGrpc.getReportActivityMethod());
    public static final Rpc<SetAddressRequest, NotificationSettings> SET_ADDRESS =
            change(NotificationsGrpc.getSetAddressMethod());
    public static final Rpc<MessageSelection, GetStatusResponse> CANCEL_MESSAGE =
            change(OutboxGrpc.getCancelMessageMethod());
    public static final Rpc<MessageSelection, GetStatusResponse> RETRACT_MESSAGE =
            change(OutboxGrpc.getRetractMessageMethod());
    public static final Rpc<ListScheduledRequest, ListScheduledResponse> LIST_SCHEDULED =
            read(OutboxGrpc.getListScheduledMethod());
    public static final Rpc<ScheduleSelection, ScheduledMessage> GET_SCHEDULED =
            read(OutboxGrpc.getGetScheduledMethod());
    public static final Rpc<ScheduleSelection, ScheduledMessage> CANCEL_SCHEDULED =
            change(OutboxGrpc.getCancelScheduledMethod());
    public static final Rpc<ListScheduledRequest, ListScheduledResponse> LIST_FAILED_SCHEDULES =
            read(OutboxGrpc.getListFailedSchedulesMethod());
    public static final Rpc<GetStatusRequest, GetStatusResponse> GET_STATUS =
            read(QueriesGrpc.getGetStatusMethod());
    public static final Rpc<ListPendingRequest, ListPendingResponse> LIST_PENDING =
            read(QueriesGrpc.getListPendingMethod());
    public static final Rpc<GetHistoryRequest, GetHistoryResponse> GET_HISTORY =
            read(QueriesGrpc.getGetHistoryMethod());
    public static final Rpc<ListGroupsRequest, ListGroupsResponse> LIST_GROUPS =
            read(QueriesGrpc.getListGroupsMethod());
    public static final Rpc<ListMembersRequest, ListMembersResponse> LIST_MEMBERS =
            read(QueriesGrpc.getListMembersMethod());
    public static final Rpc<ListInvitationsRequest, ListInvitationsResponse> LIST_INVITATIONS =
            read(QueriesGrpc.getListInvitationsMethod());
    public static final Rpc<ListBlockedRequest, ListBlockedResponse> LIST_BLOCKED =
            read(QueriesGrpc.getListBlockedMethod());
    public static final Rpc<GetPeerKeysRequest, GetPeerKeysResponse> GET_PEER_KEYS =
            read(QueriesGrpc.getGetPeerKeysMethod());
    public static final Rpc<ListGroupsRequest, ListGroupsResponse> LIST_FORMER_GROUPS =
            read(QueriesGrpc.getListFormerGroupsMethod());
    public static final Rpc<ListFailureReasonsRequest, ListFailureReasonsResponse> LIST_FAILURE_REASONS =
            read(QueriesGrpc.getListFailureReasonsMethod());
    public static final Rpc<ListInstanceLabelsRequest, ListInstanceLabelsResponse> LIST_INSTANCE_LABELS =
            read(QueriesGrpc.getListInstanceLabelsMethod());
    public static final Rpc<ListOwnImportsRequest, ListOwnImportsResponse> LIST_OWN_IMPORTS =
            read(QueriesGrpc.getListOwnImportsMethod());
    public static final Rpc<LeaseJobsRequest, LeaseJobsResponse> LEASE_JOBS =
            change(QueuesGrpc.getLeaseJobsMethod());
    public static final Rpc<ExtendLeaseRequest, ExtendLeaseResponse> EXTEND_LEASE =
            change(QueuesGrpc.getExtendLeaseMethod());
    public static final Rpc<SettleJobsRequest, SettleJobsResponse> SETTLE_JOBS =
            change(QueuesGrpc.getSettleJobsMethod());
    public static final Rpc<GetQueueRequest, QueueInfo> GET_QUEUE =
            read(QueuesGrpc.getGetQueueMethod());
    public static final Rpc<ListQueuesRequest, ListQueuesResponse> LIST_QUEUES =
            read(QueuesGrpc.getListQueuesMethod());
    public static final Rpc<ListDeadLettersRequest, ListDeadLettersResponse> LIST_DEAD_LETTERS =
            read(QueuesGrpc.getListDeadLettersMethod());
    public static final Rpc<DeadLetterSelection, DeadLetterChange> RETRY_DEAD_LETTERS =
            change(QueuesGrpc.getRetryDeadLettersMethod());
    public static final Rpc<DeadLetterSelection, DeadLetterChange> PURGE_DEAD_LETTERS =
            change(QueuesGrpc.getPurgeDeadLettersMethod());
    public static final Rpc<UpdateQueueRequest, QueueInfo> UPDATE_QUEUE =
            change(QueuesGrpc.getUpdateQueueMethod());
    public static final Rpc<ListJobsRequest, ListJobsResponse> LIST_JOBS =
            read(QueuesGrpc.getListJobsMethod());
    public static final Rpc<PurgeJobsRequest, PurgeJobsResponse> PURGE_JOBS =
            change(QueuesGrpc.getPurgeJobsMethod());
    public static final Rpc<ListScheduledRequest, ListScheduledResponse> LIST_SCHEDULED_JOBS =
            read(QueuesGrpc.getListScheduledJobsMethod());
    public static final Rpc<SearchMessagesRequest, SearchMessagesResponse> SEARCH_MESSAGES =
            read(SearchGrpc.getSearchMessagesMethod());
    public static final Rpc<SubmitRequest, SubmitResponse> SUBMIT =
            change(RouterGrpc.getSubmitMethod());
    public static final Rpc<ReceiveRequest, ReceiveResponse> RECEIVE =
            read(RouterGrpc.getReceiveMethod());
    public static final Rpc<AcknowledgeRequest, AcknowledgeResponse> ACKNOWLEDGE =
            change(RouterGrpc.getAcknowledgeMethod());
    public static final Rpc<RejectRequest, RejectResponse> REJECT =
            change(RouterGrpc.getRejectMethod());
    public static final Rpc<AwaitReplyRequest, AwaitReplyResponse> AWAIT_REPLY =
            read(RouterGrpc.getAwaitReplyMethod());
    public static final Rpc<AcknowledgeRequest, AcknowledgeResponse> ACKNOWLEDGE_REPLY =
            change(RouterGrpc.getAcknowledgeReplyMethod());
    public static final Rpc<SignOutRequest, EndSignInsResponse> SIGN_OUT =
            change(SignInsGrpc.getSignOutMethod());
    public static final Rpc<ListSignInsRequest, ListSignInsResponse> LIST_SIGN_INS =
            read(SignInsGrpc.getListSignInsMethod());
    public static final Rpc<EndSignInsRequest, EndSignInsResponse> END_SIGN_INS =
            change(SignInsGrpc.getEndSignInsMethod());
    public static final Rpc<LinkDeviceRequest, SignInLink> LINK_DEVICE =
            change(SignInsGrpc.getLinkDeviceMethod());
    public static final Rpc<SetWebhookRequest, WebhookSecret> SET_WEBHOOK =
            change(WebhooksGrpc.getSetWebhookMethod());
    public static final Rpc<WebhookSelection, WebhookInfo> GET_WEBHOOK =
            read(WebhooksGrpc.getGetWebhookMethod());
    public static final Rpc<WebhookSelection, WebhookSecret> ROTATE_WEBHOOK_SECRET =
            change(WebhooksGrpc.getRotateWebhookSecretMethod());
    public static final Rpc<WebhookSelection, WebhookTestResult> TEST_WEBHOOK =
            change(WebhooksGrpc.getTestWebhookMethod());
    public static final Rpc<WebhookSelection, RemoveWebhookResponse> REMOVE_WEBHOOK =
            change(WebhooksGrpc.getRemoveWebhookMethod());

    private final MethodDescriptor<Q, R> method;
    private final boolean changesState;

    private Rpc(MethodDescriptor<Q, R> method, boolean changesState) {
        this.method = method;
        this.changesState = changesState;
    }

    private static <Q, R> Rpc<Q, R> read(MethodDescriptor<Q, R> method) {
        return new Rpc<>(method, false);
    }

    private static <Q, R> Rpc<Q, R> change(MethodDescriptor<Q, R> method) {
        return new Rpc<>(method, true);
    }

    MethodDescriptor<Q, R> method() {
        return method;
    }

    boolean changesState() {
        return changesState;
    }
}
