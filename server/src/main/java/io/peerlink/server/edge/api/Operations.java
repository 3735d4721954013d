// Generated from the services in client/src/main/proto by "python3 tests-integration/generate". Do not edit.
package io.peerlink.server.edge.api;

import io.peerlink.protocol.v1.*;
import java.util.List;
import java.util.Optional;

/** Every unary RPC of the public protocol. {@link LocalApi} binds each to its handler. */
public final class Operations {
    private static final OperationTable TABLE = new OperationTable();

    public static final Operation<RotateKeyRequest, RotateKeyResponse> ROTATE_KEY =
            TABLE.add(AccountsGrpc.getRotateKeyMethod());
    public static final Operation<RegisterRequest, CreateTokenResponse> REGISTER =
            TABLE.add(AccountsGrpc.getRegisterMethod());
    public static final Operation<GetSelfRequest, GetSelfResponse> GET_SELF =
            TABLE.add(AccountsGrpc.getGetSelfMethod());
    public static final Operation<CreateTokenRequest, CreateTokenResponse> CREATE_TOKEN =
            TABLE.add(AccountsGrpc.getCreateTokenMethod());
    public static final Operation<ListTokensRequest, ListTokensResponse> LIST_TOKENS =
            TABLE.add(AccountsGrpc.getListTokensMethod());
    public static final Operation<RevokeTokenRequest, RevokeTokenResponse> REVOKE_TOKEN =
            TABLE.add(AccountsGrpc.getRevokeTokenMethod());
    public static final Operation<RevokeTokenRequest, RevokeTokenResponse> REVOKE_COMPROMISED_TOKEN =
            TABLE.add(AccountsGrpc.getRevokeCompromisedTokenMethod());
    public static final Operation<EraseSelfRequest, EraseSelfResponse> ERASE_SELF =
            TABLE.add(AccountsGrpc.getEraseSelfMethod());
    public static final Operation<ListConversationsRequest, ListConversationsResponse> LIST_CONVERSATIONS =
            TABLE.add(ChatGrpc.getListConversationsMethod());
    public static final Operation<GetPresenceRequest, GetPresenceResponse> GET_PRESENCE =
            TABLE.add(ChatGrpc.getGetPresenceMethod());
    public static final Operation<SendTypingRequest, SendTypingResponse> SEND_TYPING =
            TABLE.add(ChatGrpc.getSendTypingMethod());
    public static final Operation<SearchPeersRequest, SearchPeersResponse> SEARCH_PEERS =
            TABLE.add(ChatGrpc.getSearchPeersMethod());
    public static final Operation<GetProfileRequest, GetProfileResponse> GET_PROFILE =
            TABLE.add(ChatGrpc.getGetProfileMethod());
    public static final Operation<GetProfilesRequest, GetProfilesResponse> GET_PROFILES =
            TABLE.add(ChatGrpc.getGetProfilesMethod());
    public static final Operation<ListChangesRequest, ListChangesResponse> LIST_CHANGES =
            TABLE.add(ChatGrpc.getListChangesMethod());
    public static final Operation<EditMessageRequest, EditMessageResponse> EDIT_MESSAGE =
            TABLE.add(ChatGrpc.getEditMessageMethod());
    public static final Operation<SetReactionRequest, SetReactionResponse> SET_REACTION =
            TABLE.add(ChatGrpc.getSetReactionMethod());
    public static final Operation<ClearReactionRequest, ClearReactionResponse> CLEAR_REACTION =
            TABLE.add(ChatGrpc.getClearReactionMethod());
    public static final Operation<ListOwnReactionsRequest, ListOwnReactionsResponse> LIST_OWN_REACTIONS =
            TABLE.add(ChatGrpc.getListOwnReactionsMethod());
    public static final Operation<SetMuteRequest, SetMuteResponse> SET_MUTE =
            TABLE.add(ChatGrpc.getSetMuteMethod());
    public static final Operation<ListThreadsRequest, ListThreadsResponse> LIST_THREADS =
            TABLE.add(ChatGrpc.getListThreadsMethod());
    public static final Operation<GetThreadRequest, ThreadSummary> GET_THREAD =
            TABLE.add(ChatGrpc.getGetThreadMethod());
    public static final Operation<SetFollowingRequest, SetFollowingResponse> SET_FOLLOWING =
            TABLE.add(ChatGrpc.getSetFollowingMethod());
    public static final Operation<GetLeaderRequest, GetLeaderResponse> GET_LEADER =
            TABLE.add(ClusterGrpc.getGetLeaderMethod());
    public static final Operation<GetRouterRequest, GetRouterResponse> GET_ROUTER =
            TABLE.add(ClusterGrpc.getGetRouterMethod());
    public static final Operation<IntroduceRequest, IntroduceResponse> INTRODUCE =
            TABLE.add(ClusterGrpc.getIntroduceMethod());
    public static final Operation<GetStateHashRequest, GetStateHashResponse> GET_STATE_HASH =
            TABLE.add(ClusterGrpc.getGetStateHashMethod());
    public static final Operation<GetChallengeRequest, GetChallengeResponse> GET_CHALLENGE =
            TABLE.add(AdministrationGrpc.getGetChallengeMethod());
    public static final Operation<ChangeMembersRequest, ChangeMembersResponse> CHANGE_MEMBERS =
            TABLE.add(AdministrationGrpc.getChangeMembersMethod());
    public static final Operation<TransferLeadershipRequest, TransferLeadershipResponse> TRANSFER_LEADERSHIP =
            TABLE.add(AdministrationGrpc.getTransferLeadershipMethod());
    public static final Operation<CreateCheckpointRequest, CreateCheckpointResponse> CREATE_CHECKPOINT =
            TABLE.add(AdministrationGrpc.getCreateCheckpointMethod());
    public static final Operation<DrainSessionsRequest, DrainSessionsResponse> DRAIN_SESSIONS =
            TABLE.add(AdministrationGrpc.getDrainSessionsMethod());
    public static final Operation<CreateInviteRequest, CreateInviteResponse> CREATE_INVITE =
            TABLE.add(AdministrationGrpc.getCreateInviteMethod());
    public static final Operation<ListInvitesRequest, ListInvitesResponse> LIST_INVITES =
            TABLE.add(AdministrationGrpc.getListInvitesMethod());
    public static final Operation<RevokeInviteRequest, RevokeInviteResponse> REVOKE_INVITE =
            TABLE.add(AdministrationGrpc.getRevokeInviteMethod());
    public static final Operation<LockPeerRequest, LockPeerResponse> LOCK_PEER =
            TABLE.add(AdministrationGrpc.getLockPeerMethod());
    public static final Operation<FreeNameRequest, FreeNameResponse> FREE_NAME =
            TABLE.add(AdministrationGrpc.getFreeNameMethod());
    public static final Operation<AssignPeerRequest, AssignPeerResponse> ASSIGN_PEER =
            TABLE.add(AdministrationGrpc.getAssignPeerMethod());
    public static final Operation<ErasePeerRequest, Erasure> ERASE_PEER =
            TABLE.add(AdministrationGrpc.getErasePeerMethod());
    public static final Operation<GetErasureRequest, Erasure> GET_ERASURE =
            TABLE.add(AdministrationGrpc.getGetErasureMethod());
    public static final Operation<GrantBackEndRequest, GrantBackEndResponse> GRANT_BACK_END =
            TABLE.add(AdministrationGrpc.getGrantBackEndMethod());
    public static final Operation<RequestBackupRequest, RequestBackupResponse> REQUEST_BACKUP =
            TABLE.add(BackupsGrpc.getRequestBackupMethod());
    public static final Operation<GetGroupRequest, GroupInfo> GET_GROUP =
            TABLE.add(GroupsGrpc.getGetGroupMethod());
    public static final Operation<ListPublicGroupsRequest, ListPublicGroupsResponse> LIST_PUBLIC_GROUPS =
            TABLE.add(GroupsGrpc.getListPublicGroupsMethod());
    public static final Operation<UpdateGroupRequest, GroupInfo> UPDATE_GROUP =
            TABLE.add(GroupsGrpc.getUpdateGroupMethod());
    public static final Operation<PutUserRequest, UserResponse> PUT_USER =
            TABLE.add(BackEndsGrpc.getPutUserMethod());
    public static final Operation<EraseUserRequest, UserResponse> ERASE_USER =
            TABLE.add(BackEndsGrpc.getEraseUserMethod());
    public static final Operation<AddMembersRequest, AddMembersResponse> ADD_MEMBERS =
            TABLE.add(BackEndsGrpc.getAddMembersMethod());
    public static final Operation<PutGroupRequest, PutGroupResponse> PUT_GROUP =
            TABLE.add(BackEndsGrpc.getPutGroupMethod());
    public static final Operation<ListManagedGroupsRequest, ListManagedGroupsResponse> LIST_MANAGED_GROUPS =
            TABLE.add(BackEndsGrpc.getListManagedGroupsMethod());
    public static final Operation<GetUserRequest, GetUserResponse> GET_USER =
            TABLE.add(BackEndsGrpc.getGetUserMethod());
    public static final Operation<GetFeedRequest, GetFeedResponse> GET_FEED =
            TABLE.add(BackEndsGrpc.getGetFeedMethod());
    public static final Operation<ImportMessagesRequest, ImportMessagesResponse> IMPORT_MESSAGES =
            TABLE.add(BackEndsGrpc.getImportMessagesMethod());
    public static final Operation<ListBansRequest, ListBansResponse> LIST_BANS =
            TABLE.add(BackEndsGrpc.getListBansMethod());
    public static final Operation<ListReactorsRequest, ListReactorsResponse> LIST_REACTORS =
            TABLE.add(BackEndsGrpc.getListReactorsMethod());
    public static final Operation<ImportBlocksRequest, ImportBlocksResponse> IMPORT_BLOCKS =
            TABLE.add(BackEndsGrpc.getImportBlocksMethod());
    public static final Operation<ListUserBlocksRequest, ListUserBlocksResponse> LIST_USER_BLOCKS =
            TABLE.add(BackEndsGrpc.getListUserBlocksMethod());
    public static final Operation<PutImportMarksRequest, PutImportMarksResponse> PUT_IMPORT_MARKS =
            TABLE.add(BackEndsGrpc.getPutImportMarksMethod());
    public static final Operation<GetImportMarksRequest, GetImportMarksResponse> GET_IMPORT_MARKS =
            TABLE.add(BackEndsGrpc.getGetImportMarksMethod());
    public static final Operation<ListUsersRequest, ListUsersResponse> LIST_USERS =
            TABLE.add(BackEndsGrpc.getListUsersMethod());
    public static final Operation<ListRestrictionsRequest, ListRestrictionsResponse> LIST_RESTRICTIONS =
            TABLE.add(BackEndsGrpc.getListRestrictionsMethod());
    public static final Operation<ImportRestrictionsRequest, ImportRestrictionsResponse> IMPORT_RESTRICTIONS =
            TABLE.add(BackEndsGrpc.getImportRestrictionsMethod());
    public static final Operation<GetNameSecretsRequest, NameSecrets> GET_NAME_SECRETS =
            TABLE.add(BackEndsGrpc.getGetNameSecretsMethod());
    public static final Operation<NameSecrets, ImportNameSecretsResponse> IMPORT_NAME_SECRETS =
            TABLE.add(BackEndsGrpc.getImportNameSecretsMethod());
    public static final Operation<ListQueuesRequest, ListQueuesResponse> LIST_ALL_QUEUES =
            TABLE.add(InspectionGrpc.getListAllQueuesMethod());
    public static final Operation<ListDeadLettersRequest, ListDeadJobsResponse> LIST_DEAD_JOBS =
            TABLE.add(InspectionGrpc.getListDeadJobsMethod());
    public static final Operation<DeadLetterSelection, DeadLetterChange> RETRY_DEAD_JOBS =
            TABLE.add(InspectionGrpc.getRetryDeadJobsMethod());
    public static final Operation<DeadLetterSelection, DeadLetterChange> PURGE_DEAD_JOBS =
            TABLE.add(InspectionGrpc.getPurgeDeadJobsMethod());
    public static final Operation<UpdateQueueRequest, QueueInfo> UPDATE_ANY_QUEUE =
            TABLE.add(InspectionGrpc.getUpdateAnyQueueMethod());
    public static final Operation<ListJobsRequest, ListJobsResponse> LIST_ANY_JOBS =
            TABLE.add(InspectionGrpc.getListAnyJobsMethod());
    public static final Operation<PurgeJobsRequest, PurgeJobsResponse> PURGE_ANY_JOBS =
            TABLE.add(InspectionGrpc.getPurgeAnyJobsMethod());
    public static final Operation<MessageSelection, GetStatusResponse> CANCEL_ANY_JOB =
            TABLE.add(InspectionGrpc.getCancelAnyJobMethod());
    public static final Operation<ListWebhooksRequest, ListWebhooksResponse> LIST_WEBHOOKS =
            TABLE.add(InspectionGrpc.getListWebhooksMethod());
    public static final Operation<GetStatusRequest, GetStatusResponse> TRACE_MESSAGE =
            TABLE.add(InspectionGrpc.getTraceMessageMethod());
    public static final Operation<ListPeersRequest, ListPeersResponse> LIST_PEERS =
            TABLE.add(InspectionGrpc.getListPeersMethod());
    public static final Operation<ListPendingRequest, ListPendingResponse> LIST_PEER_PENDING =
            TABLE.add(InspectionGrpc.getListPeerPendingMethod());
    public static final Operation<ListPeerTokensRequest, ListTokensResponse> LIST_PEER_TOKENS =
            TABLE.add(InspectionGrpc.getListPeerTokensMethod());
    public static final Operation<RevokePeerTokenRequest, RevokeTokenResponse> REVOKE_PEER_TOKEN =
            TABLE.add(InspectionGrpc.getRevokePeerTokenMethod());
    public static final Operation<ListPeerSchedulesRequest, ListScheduledResponse> LIST_PEER_SCHEDULES =
            TABLE.add(InspectionGrpc.getListPeerSchedulesMethod());
    public static final Operation<HoldRequest, HoldState> GET_HOLD =
            TABLE.add(InspectionGrpc.getGetHoldMethod());
    public static final Operation<HoldRequest, HoldState> RELEASE_HOLD =
            TABLE.add(InspectionGrpc.getReleaseHoldMethod());
    public static final Operation<ListScheduledRequest, ListScheduledResponse> LIST_ANY_SCHEDULED_JOBS =
            TABLE.add(InspectionGrpc.getListAnyScheduledJobsMethod());
    public static final Operation<CancelPeerScheduleRequest, ScheduledMessage> CANCEL_PEER_SCHEDULE =
            TABLE.add(InspectionGrpc.getCancelPeerScheduleMethod());
    public static final Operation<RemoveAnyWebhookRequest, RemoveWebhookResponse> REMOVE_ANY_WEBHOOK =
            TABLE.add(InspectionGrpc.getRemoveAnyWebhookMethod());
    public static final Operation<AppointOwnerRequest, AppointOwnerResponse> APPOINT_OWNER =
            TABLE.add(InspectionGrpc.getAppointOwnerMethod());
    public static final Operation<PutUserRequest, UserResponse> PUT_ANY_USER =
            TABLE.add(InspectionGrpc.getPutAnyUserMethod());
    public static final Operation<EraseUserRequest, UserResponse> ERASE_ANY_USER =
            TABLE.add(InspectionGrpc.getEraseAnyUserMethod());
    public static final Operation<SuspendPeerRequest, UserResponse> SUSPEND_PEER =
            TABLE.add(InspectionGrpc.getSuspendPeerMethod());
    public static final Operation<PutGroupRequest, PutGroupResponse> PUT_ANY_GROUP =
            TABLE.add(InspectionGrpc.getPutAnyGroupMethod());
    public static final Operation<ListManagedGroupsRequest, ListManagedGroupsResponse> LIST_ANY_MANAGED_GROUPS =
            TABLE.add(InspectionGrpc.getListAnyManagedGroupsMethod());
    public static final Operation<ListMembersRequest, ListMembersResponse> LIST_ANY_MEMBERS =
            TABLE.add(InspectionGrpc.getListAnyMembersMethod());
    public static final Operation<UpdateGroupRequest, GroupInfo> UPDATE_ANY_GROUP =
            TABLE.add(InspectionGrpc.getUpdateAnyGroupMethod());
    public static final Operation<ChangeGroup, Done> CHANGE_ANY_GROUP =
            TABLE.add(InspectionGrpc.getChangeAnyGroupMethod());
    public static final Operation<MessageSelection, GetStatusResponse> RETRACT_ANY_MESSAGE =
            TABLE.add(InspectionGrpc.getRetractAnyMessageMethod());
    public static final Operation<GetNotificationSettingsRequest, NotificationSettings> GET_NOTIFICATION_SETTINGS =
            TABLE.add(NotificationsGrpc.getGetNotificationSettingsMethod());
    public static final Operation<UpdateNotificationSettingsRequest, NotificationSettings> UPDATE_NOTIFICATION_SETTINGS =
            TABLE.add(NotificationsGrpc.getUpdateNotificationSettingsMethod());
    public static final Operation<SetChannelSubscriptionRequest, NotificationSettings> SET_CHANNEL_SUBSCRIPTION =
            TABLE.add(NotificationsGrpc.getSetChannelSubscriptionMethod());
    public static final Operation<SetPushSubscriptionRequest, NotificationSettings> SET_PUSH_SUBSCRIPTION =
            TABLE.add(NotificationsGrpc.getSetPushSubscriptionMethod());
    public static final Operation<TestPushRequest, TestPushResponse> TEST_PUSH =
            TABLE.add(NotificationsGrpc.getTestPushMethod());
    public static final Operation<ReportActivityRequest, ReportActivityResponse> REPORT_ACTIVITY =
            TABLE.add(NotificationsGrpc.getReportActivityMethod());
    public static final Operation<SetAddressRequest, NotificationSettings> SET_ADDRESS =
            TABLE.add(NotificationsGrpc.getSetAddressMethod());
    public static final Operation<RequestSignInMailRequest, RequestSignInMailResponse> REQUEST_SIGN_IN_MAIL =
            TABLE.add(NotificationsGrpc.getRequestSignInMailMethod());
    public static final Operation<UnsubscribeRequest, UnsubscribeResponse> UNSUBSCRIBE =
            TABLE.add(NotificationsGrpc.getUnsubscribeMethod());
    public static final Operation<MailSignInLinkRequest, MailSignInLinkResponse> MAIL_SIGN_IN_LINK =
            TABLE.add(NotificationsGrpc.getMailSignInLinkMethod());
    public static final Operation<MessageSelection, GetStatusResponse> CANCEL_MESSAGE =
            TABLE.add(OutboxGrpc.getCancelMessageMethod());
    public static final Operation<MessageSelection, GetStatusResponse> RETRACT_MESSAGE =
            TABLE.add(OutboxGrpc.getRetractMessageMethod());
    public static final Operation<ListScheduledRequest, ListScheduledResponse> LIST_SCHEDULED =
            TABLE.add(OutboxGrpc.getListScheduledMethod());
    public static final Operation<ScheduleSelection, ScheduledMessage> GET_SCHEDULED =
            TABLE.add(OutboxGrpc.getGetScheduledMethod());
    public static final Operation<ScheduleSelection, ScheduledMessage> CANCEL_SCHEDULED =
            TABLE.add(OutboxGrpc.getCancelScheduledMethod());
    public static final Operation<ListScheduledRequest, ListScheduledResponse> LIST_FAILED_SCHEDULES =
            TABLE.add(OutboxGrpc.getListFailedSchedulesMethod());
    public static final Operation<GetStatusRequest, GetStatusResponse> GET_STATUS =
            TABLE.add(QueriesGrpc.getGetStatusMethod());
    public static final Operation<ListPendingRequest, ListPendingResponse> LIST_PENDING =
            TABLE.add(QueriesGrpc.getListPendingMethod());
    public static final Operation<GetHistoryRequest, GetHistoryResponse> GET_HISTORY =
            TABLE.add(QueriesGrpc.getGetHistoryMethod());
    public static final Operation<ListGroupsRequest, ListGroupsResponse> LIST_GROUPS =
            TABLE.add(QueriesGrpc.getListGroupsMethod());
    public static final Operation<ListMembersRequest, ListMembersResponse> LIST_MEMBERS =
            TABLE.add(QueriesGrpc.getListMembersMethod());
    public static final Operation<ListInvitationsRequest, ListInvitationsResponse> LIST_INVITATIONS =
            TABLE.add(QueriesGrpc.getListInvitationsMethod());
    public static final Operation<ListBlockedRequest, ListBlockedResponse> LIST_BLOCKED =
            TABLE.add(QueriesGrpc.getListBlockedMethod());
    public static final Operation<GetPeerKeysRequest, GetPeerKeysResponse> GET_PEER_KEYS =
            TABLE.add(QueriesGrpc.getGetPeerKeysMethod());
    public static final Operation<ListGroupsRequest, ListGroupsResponse> LIST_FORMER_GROUPS =
            TABLE.add(QueriesGrpc.getListFormerGroupsMethod());
    public static final Operation<ListFailureReasonsRequest, ListFailureReasonsResponse> LIST_FAILURE_REASONS =
            TABLE.add(QueriesGrpc.getListFailureReasonsMethod());
    public static final Operation<ListInstanceLabelsRequest, ListInstanceLabelsResponse> LIST_INSTANCE_LABELS =
            TABLE.add(QueriesGrpc.getListInstanceLabelsMethod());
    public static final Operation<ListOwnImportsRequest, ListOwnImportsResponse> LIST_OWN_IMPORTS =
            TABLE.add(QueriesGrpc.getListOwnImportsMethod());
    public static final Operation<LeaseJobsRequest, LeaseJobsResponse> LEASE_JOBS =
            TABLE.add(QueuesGrpc.getLeaseJobsMethod());
    public static final Operation<ExtendLeaseRequest, ExtendLeaseResponse> EXTEND_LEASE =
            TABLE.add(QueuesGrpc.getExtendLeaseMethod());
    public static final Operation<SettleJobsRequest, SettleJobsResponse> SETTLE_JOBS =
            TABLE.add(QueuesGrpc.getSettleJobsMethod());
    public static final Operation<GetQueueRequest, QueueInfo> GET_QUEUE =
            TABLE.add(QueuesGrpc.getGetQueueMethod());
    public static final Operation<ListQueuesRequest, ListQueuesResponse> LIST_QUEUES =
            TABLE.add(QueuesGrpc.getListQueuesMethod());
    public static final Operation<ListDeadLettersRequest, ListDeadLettersResponse> LIST_DEAD_LETTERS =
            TABLE.add(QueuesGrpc.getListDeadLettersMethod());
    public static final Operation<DeadLetterSelection, DeadLetterChange> RETRY_DEAD_LETTERS =
            TABLE.add(QueuesGrpc.getRetryDeadLettersMethod());
    public static final Operation<DeadLetterSelection, DeadLetterChange> PURGE_DEAD_LETTERS =
            TABLE.add(QueuesGrpc.getPurgeDeadLettersMethod());
    public static final Operation<UpdateQueueRequest, QueueInfo> UPDATE_QUEUE =
            TABLE.add(QueuesGrpc.getUpdateQueueMethod());
    public static final Operation<ListJobsRequest, ListJobsResponse> LIST_JOBS =
            TABLE.add(QueuesGrpc.getListJobsMethod());
    public static final Operation<PurgeJobsRequest, PurgeJobsResponse> PURGE_JOBS =
            TABLE.add(QueuesGrpc.getPurgeJobsMethod());
    public static final Operation<ListScheduledRequest, ListScheduledResponse> LIST_SCHEDULED_JOBS =
            TABLE.add(QueuesGrpc.getListScheduledJobsMethod());
    public static final Operation<SearchMessagesRequest, SearchMessagesResponse> SEARCH_MESSAGES =
            TABLE.add(SearchGrpc.getSearchMessagesMethod());
    public static final Operation<SubmitRequest, SubmitResponse> SUBMIT =
            TABLE.add(RouterGrpc.getSubmitMethod());
    public static final Operation<ReceiveRequest, ReceiveResponse> RECEIVE =
            TABLE.add(RouterGrpc.getReceiveMethod());
    public static final Operation<AcknowledgeRequest, AcknowledgeResponse> ACKNOWLEDGE =
            TABLE.add(RouterGrpc.getAcknowledgeMethod());
    public static final Operation<RejectRequest, RejectResponse> REJECT =
            TABLE.add(RouterGrpc.getRejectMethod());
    public static final Operation<AwaitReplyRequest, AwaitReplyResponse> AWAIT_REPLY =
            TABLE.add(RouterGrpc.getAwaitReplyMethod());
    public static final Operation<AcknowledgeRequest, AcknowledgeResponse> ACKNOWLEDGE_REPLY =
            TABLE.add(RouterGrpc.getAcknowledgeReplyMethod());
    public static final Operation<ListSignInMethodsRequest, ListSignInMethodsResponse> LIST_SIGN_IN_METHODS =
            TABLE.add(SignInsGrpc.getListSignInMethodsMethod());
    public static final Operation<PreviewSignInLinkRequest, PreviewSignInLinkResponse> PREVIEW_SIGN_IN_LINK =
            TABLE.add(SignInsGrpc.getPreviewSignInLinkMethod());
    public static final Operation<StartSignInRequest, StartSignInResponse> START_SIGN_IN =
            TABLE.add(SignInsGrpc.getStartSignInMethod());
    public static final Operation<SignInRequest, SignInResponse> SIGN_IN =
            TABLE.add(SignInsGrpc.getSignInMethod());
    public static final Operation<SignOutRequest, EndSignInsResponse> SIGN_OUT =
            TABLE.add(SignInsGrpc.getSignOutMethod());
    public static final Operation<ListSignInsRequest, ListSignInsResponse> LIST_SIGN_INS =
            TABLE.add(SignInsGrpc.getListSignInsMethod());
    public static final Operation<EndSignInsRequest, EndSignInsResponse> END_SIGN_INS =
            TABLE.add(SignInsGrpc.getEndSignInsMethod());
    public static final Operation<LinkDeviceRequest, SignInLink> LINK_DEVICE =
            TABLE.add(SignInsGrpc.getLinkDeviceMethod());
    public static final Operation<CreateSignInLinksRequest, SignInLinkPage> CREATE_SIGN_IN_LINKS =
            TABLE.add(SignInsGrpc.getCreateSignInLinksMethod());
    public static final Operation<ListSignInLinksRequest, SignInLinkPage> LIST_SIGN_IN_LINKS =
            TABLE.add(SignInsGrpc.getListSignInLinksMethod());
    public static final Operation<RevokeSignInLinksRequest, EndSignInsResponse> REVOKE_SIGN_IN_LINKS =
            TABLE.add(SignInsGrpc.getRevokeSignInLinksMethod());
    public static final Operation<FindUsersRequest, FindUsersResponse> FIND_USERS =
            TABLE.add(SignInsGrpc.getFindUsersMethod());
    public static final Operation<ListPeerSignInsRequest, ListSignInsResponse> LIST_PEER_SIGN_INS =
            TABLE.add(SignInsGrpc.getListPeerSignInsMethod());
    public static final Operation<EndPeerSignInsRequest, EndSignInsResponse> END_PEER_SIGN_INS =
            TABLE.add(SignInsGrpc.getEndPeerSignInsMethod());
    public static final Operation<SetWebhookRequest, WebhookSecret> SET_WEBHOOK =
            TABLE.add(WebhooksGrpc.getSetWebhookMethod());
    public static final Operation<WebhookSelection, WebhookInfo> GET_WEBHOOK =
            TABLE.add(WebhooksGrpc.getGetWebhookMethod());
    public static final Operation<WebhookSelection, WebhookSecret> ROTATE_WEBHOOK_SECRET =
            TABLE.add(WebhooksGrpc.getRotateWebhookSecretMethod());
    public static final Operation<WebhookSelection, WebhookTestResult> TEST_WEBHOOK =
            TABLE.add(WebhooksGrpc.getTestWebhookMethod());
    public static final Operation<WebhookSelection, RemoveWebhookResponse> REMOVE_WEBHOOK =
            TABLE.add(WebhooksGrpc.getRemoveWebhookMethod());

    private Operations() {}

    public static List<Operation<?, ?>> all() {
        return TABLE.all();
    }

    /** Finds an operation by its full gRPC method name. */
    public static Optional<Operation<?, ?>> named(String method) {
        return TABLE.named(method);
    }
}
