package io.peerlink.server.edge.protocol;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.OperatorCommand;
import io.peerlink.protocol.v1.AppointOwnerRequest;
import io.peerlink.protocol.v1.AppointOwnerResponse;
import io.peerlink.protocol.v1.CancelPeerScheduleRequest;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.HoldState;
import io.peerlink.protocol.v1.RemoveAnyWebhookRequest;
import io.peerlink.protocol.v1.RemoveWebhookResponse;
import io.peerlink.protocol.v1.ScheduledMessage;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.WebhookView;
import java.util.concurrent.CompletableFuture;

/** Builds and submits an authenticated operator's changes to schedules, webhooks, ownership and the hold. Futures complete as in {@link AccessChanges}. */
public final class OperatorChanges {
    private final CommandBatcher batcher;
    private final FrameMapper mapper;
    private final ServerConfig.Limits limits;

    public OperatorChanges(CommandBatcher batcher, FrameMapper mapper, ServerConfig.Limits limits) {
        this.batcher = batcher;
        this.mapper = mapper;
        this.limits = limits;
    }

    public CompletableFuture<ScheduledMessage> cancelSchedule(CancelPeerScheduleRequest request) {
        OperatorCommand.Builder command = OperatorCommand.newBuilder();
        command.getCancelScheduleBuilder()
                .setSender(Names.require(request.getPeer()))
                .setSchedule(request.getSchedule());
        return submit(command, Outcome.ScheduleEnded.class)
                .thenApply(ended -> ScheduleMapper.scheduled(ended.schedule(), false));
    }

    public CompletableFuture<RemoveWebhookResponse> removeWebhook(RemoveAnyWebhookRequest request) {
        String owner = request.getOwner().startsWith(WebhookView.ISSUER_PREFIX)
                ? request.getOwner()
                : Names.require(request.getOwner());
        return submit(OperatorCommand.newBuilder().setRemoveWebhook(owner), Outcome.Done.class)
                .thenApply(done -> RemoveWebhookResponse.getDefaultInstance());
    }

    public CompletableFuture<AppointOwnerResponse> appointOwner(AppointOwnerRequest request) {
        OperatorCommand.Builder command = OperatorCommand.newBuilder();
        command.getAppointOwnerBuilder()
                .setPeer(Names.require(request.getPeer()))
                .setJoin(GroupChangeMapper.join(Names.require(request.getGroup()), limits));
        return submit(command, Outcome.Done.class).thenApply(done -> AppointOwnerResponse.getDefaultInstance());
    }

    public CompletableFuture<HoldState> releaseHold() {
        return submit(OperatorCommand.newBuilder().setHold(false), Outcome.Done.class)
                .thenApply(done -> HoldState.getDefaultInstance());
    }

    private <T extends Outcome> CompletableFuture<T> submit(OperatorCommand.Builder command, Class<T> outcome) {
        return new CommandFuture<>(outcome, this::error, "the request is safe to repeat")
                .submit(
                        batcher,
                        CommandBatcher.ROUTER,
                        Command.newBuilder().setOperatorCommand(command).build());
    }

    /** The usual text for an unknown schedule addresses its sender. */
    private Error error(Rejection rejection) {
        return rejection == Rejection.UNKNOWN_SCHEDULE
                ? ErrorMapper.error(
                        ErrorCode.UNKNOWN_SCHEDULE,
                        "the peer has no schedule with this id",
                        "list them with: peerlink admin schedules PEER")
                : mapper.error(rejection);
    }
}
