package io.peerlink.statemachine.apply;

import io.peerlink.log.v1.Command;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.application.BackEndApplier;
import io.peerlink.statemachine.apply.application.WebhookApplier;
import io.peerlink.statemachine.apply.message.AdvanceCursorApplier;
import io.peerlink.statemachine.apply.message.ChatApplier;
import io.peerlink.statemachine.apply.message.ConversationListMigration;
import io.peerlink.statemachine.apply.message.ScheduleApplier;
import io.peerlink.statemachine.apply.peer.AccessApplier;
import io.peerlink.statemachine.apply.peer.CloseSessionApplier;
import io.peerlink.statemachine.apply.peer.ContactApplier;
import io.peerlink.statemachine.apply.peer.NameRecoveryApplier;
import io.peerlink.statemachine.apply.peer.OpenSessionApplier;
import io.peerlink.statemachine.apply.peer.RegisterPeerApplier;
import io.peerlink.statemachine.apply.peer.SignInApplier;
import io.peerlink.statemachine.apply.peer.TokenApplier;
import io.peerlink.statemachine.apply.queue.QueueApplier;
import io.peerlink.statemachine.apply.retention.TrimApplier;
import io.peerlink.statemachine.apply.withdraw.ErasureApplier;
import io.peerlink.statemachine.apply.withdraw.WithdrawApplier;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.LargestGroups;
import io.peerlink.statemachine.state.NameSecrets;
import io.peerlink.statemachine.state.Purges;
import io.peerlink.statemachine.state.RecordedRetentions;
import java.util.function.Supplier;

/**
 * Dispatches the commands of one log entry to their appliers. Each entry needs a new instance, because appliers cache their lookups. Apply
 * thread only.
 */
public final class CommandApplier {
    private final RegisterPeerApplier registerPeer;
    private final OpenSessionApplier openSession;
    private final CloseSessionApplier closeSession;
    private final SessionRequestsApplier sessionRequests;
    private final AdvanceCursorApplier advanceCursor;
    private final TickApplier tick;
    private final ScheduleApplier schedules;
    private final CompareStateApplier compareState;
    private final AccessApplier access;
    private final TokenApplier tokens;
    private final PeerRequestApplier peerRequest;
    private final QueueApplier queues;
    private final OperatorApplier operators;
    private final EntryState state;

    public CommandApplier(EntryState state) {
        registerPeer = new RegisterPeerApplier(state);
        openSession = new OpenSessionApplier(state);
        closeSession = new CloseSessionApplier(state);
        RequestApplier requests = new RequestApplier(state);
        sessionRequests = new SessionRequestsApplier(state, requests);
        peerRequest = new PeerRequestApplier(state, requests);
        tokens = new TokenApplier(state);
        advanceCursor = new AdvanceCursorApplier(state);
        schedules = requests.schedules();
        tick = new TickApplier(state, schedules);
        compareState = new CompareStateApplier(state);
        access = new AccessApplier(state);
        queues = new QueueApplier(state);
        operators = new OperatorApplier(state, requests.groupChanges());
        this.state = state;
    }

    /** Starts the migrations for the formats that this entry brings into force. */
    public void migrate(int formatBefore) {
        if (formatBefore < Formats.QUEUES_AND_CHAT && state.entry().reached(Formats.QUEUES_AND_CHAT)) {
            new ConversationListMigration(state).listAfter("");
        }
        if (formatBefore < Formats.VERSION_0_4 && state.entry().reached(Formats.VERSION_0_4)) {
            new IndexMigration(state).start();
        }
        if (formatBefore < Formats.VERSION_0_5 && state.entry().reached(Formats.VERSION_0_5)) {
            new TextMigration(state).start();
        }
        if (formatBefore < Formats.VERSION_0_9 && state.entry().reached(Formats.VERSION_0_9)) {
            LargestGroups.indexAfter(state, "");
        }
    }

    /** Stores the secrets that the entry offers to issuers without one. */
    public void adoptNameSecrets() {
        if (state.entry().reached(Formats.VERSION_0_9)) {
            state.entry().issuers().forEach(rules -> NameSecrets.adopt(state.transaction(), rules));
        }
    }

    /** @throws IllegalStateException if this version does not know the command, because skipping it would make the routers diverge */
    public Outcome apply(Command command) {
        return switch (command.getKindCase()) {
            case PROPOSAL -> new ProposalApplier(state, this).apply(command.getProposal());
            case REGISTER_PEER -> registerPeer.apply(command.getRegisterPeer());
            case OPEN_SESSION -> openSession.apply(command.getOpenSession());
            case CLOSE_SESSION -> closeSession.apply(command.getCloseSession());
            case SESSION_REQUESTS -> sessionRequests.apply(command.getSessionRequests());
            case ADVANCE_CURSOR -> advanceCursor.apply(command.getAdvanceCursor());
            case TICK -> tick.apply(command.getTick());
            case TRIM -> new TrimApplier(state).apply(command.getTrim());
            case COMPARE_STATE -> compareState.apply(command.getCompareState());
            case ROTATE_KEY -> access.rotate(command.getRotateKey());
            case CREATE_INVITE -> access.invite(command.getCreateInvite());
            case REVOKE_INVITE -> access.revoke(command.getRevokeInvite());
            case LOCK_PEER -> access.lock(command.getLockPeer());
            case FREE_NAME -> new NameRecoveryApplier(state).free(command.getFreeName());
            case ASSIGN_PEER -> new NameRecoveryApplier(state).assign(command.getAssignPeer());
            case CREATE_TOKEN -> tokens.create(command.getCreateToken());
            case REVOKE_TOKEN -> tokens.revoke(command.getRevokeToken());
            case PEER_REQUEST -> peerRequest.apply(command.getPeerRequest());
            case QUEUE_COMMAND -> queues.apply(command.getQueueCommand());
            case WITHDRAW -> sinceApplications(() -> new WithdrawApplier(state).apply(command.getWithdraw()));
            case CANCEL_SCHEDULE -> sinceApplications(() -> schedules.cancel(command.getCancelSchedule()));
            case ERASE_PEER -> sinceApplications(() -> new ErasureApplier(state).apply(command.getErasePeer()));
            case GRANT_BACK_END -> sinceApplications(() -> new BackEndApplier(state).grant(command.getGrantBackEnd()));
            case BACK_END_COMMAND ->
                sinceApplications(() -> new BackEndApplier(state).apply(command.getBackEndCommand()));
            case WEBHOOK_COMMAND ->
                sinceApplications(() -> new WebhookApplier(state).apply(command.getWebhookCommand()));
            case WEBHOOK_PROGRESS -> new WebhookApplier(state).progress(command.getWebhookProgress());
            case OPERATOR_COMMAND -> operators.apply(command.getOperatorCommand());
            case CHAT_COMMAND -> new ChatApplier(state, command.getChatCommand()).apply();
            case COMPLETE_PURGE -> {
                Purges.complete(state, command.getCompletePurge().getIndex());
                yield new Outcome.Done();
            }
            case RECORD_RETENTIONS -> {
                RecordedRetentions.record(state.transaction(), command.getRecordRetentions());
                yield new Outcome.Done();
            }
            case SIGN_IN_COMMAND -> new SignInApplier(state).apply(command.getSignInCommand());
            case CONTACT_COMMAND -> new ContactApplier(state, command.getContactCommand()).apply();
            case PADDING -> new Outcome.Done();
            // The format of the entry that carries the command is what raises the cluster format.
            case RAISE_FORMAT -> new Outcome.FormatRaised();
            case KIND_NOT_SET -> throw new IllegalStateException("unknown command in the log");
        };
    }

    private Outcome sinceApplications(Supplier<Outcome> command) {
        return state.entry().supports(Formats.APPLICATIONS)
                ? command.get()
                : new Outcome.Refused(Rejection.BAD_REQUEST);
    }
}
