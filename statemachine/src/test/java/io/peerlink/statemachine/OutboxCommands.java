package io.peerlink.statemachine;

import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.CancelSchedule;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.CompletePurge;
import io.peerlink.log.v1.EndDelivery;
import io.peerlink.log.v1.ErasePeer;
import io.peerlink.log.v1.OperatorCommand;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.Schedule;
import io.peerlink.log.v1.WebhookCommand;
import io.peerlink.log.v1.Withdraw;

/** Builds the commands that schedule, cancel, retract and erase. Callers are sessions with incarnation 1. */
final class OutboxCommands {
    private OutboxCommands() {}

    static Request delayed(Request send, long delayMs) {
        return scheduled(send, Schedule.newBuilder().setDelayMs(delayMs));
    }

    static Request scheduled(Request send, Schedule.Builder schedule) {
        Request.Builder request = send.toBuilder();
        request.getSendMessageBuilder().setSchedule(schedule);
        return request.build();
    }

    static Command cancelSchedule(String peer, String conversation, long id) {
        return Command.newBuilder()
                .setCancelSchedule(CancelSchedule.newBuilder()
                        .setCaller(TokenCommands.byKey(peer))
                        .setConversation(conversation)
                        .setSchedule(id))
                .build();
    }

    /** Returns a cancellation by a caller that has every scope. */
    static Withdraw.Builder withdrawal(String peer, String conversation, long sequence) {
        return Withdraw.newBuilder()
                .setCaller(TokenCommands.byKey(peer))
                .setConversation(conversation)
                .setSequence(sequence)
                .setAsSender(true)
                .setAsAdmin(true);
    }

    static Command command(Withdraw.Builder withdrawal) {
        return Command.newBuilder().setWithdraw(withdrawal).build();
    }

    static Command cancel(String peer, String conversation, long sequence) {
        return command(withdrawal(peer, conversation, sequence));
    }

    static Command retract(String peer, String conversation, long sequence) {
        return command(withdrawal(peer, conversation, sequence).setRetract(true));
    }

    static Command eraseSelf(String peer) {
        return Command.newBuilder()
                .setErasePeer(ErasePeer.newBuilder().setCaller(TokenCommands.byKey(peer)))
                .build();
    }

    static Command eraseByOperator(String peer, boolean purgeNow) {
        return Command.newBuilder()
                .setErasePeer(ErasePeer.newBuilder()
                        .setCaller(Caller.newBuilder().setPeer(peer))
                        .setOperator("olive")
                        .setPurgeNow(purgeNow))
                .build();
    }

    static Command completePurge(long index) {
        return Command.newBuilder()
                .setCompletePurge(CompletePurge.newBuilder().setIndex(index))
                .build();
    }

    static Command byOperator(OperatorCommand.Builder command) {
        return Command.newBuilder().setOperatorCommand(command).build();
    }

    static Command setWebhook(Caller caller) {
        return Command.newBuilder()
                .setWebhookCommand(WebhookCommand.newBuilder()
                        .setCaller(caller)
                        .setSet(WebhookCommand.Set.newBuilder().setUrl("https://example.com")))
                .build();
    }

    static Request reject(long inboxSequence, String reason) {
        return Request.newBuilder()
                .addChecksums(1)
                .setEndDelivery(EndDelivery.newBuilder()
                        .setInboxSequence(inboxSequence)
                        .setFailed(true)
                        .setReason(reason))
                .build();
    }
}
