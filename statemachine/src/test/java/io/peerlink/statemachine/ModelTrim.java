package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.ConversationTrim;
import io.peerlink.log.v1.PeerTrim;
import io.peerlink.log.v1.Trim;
import io.peerlink.statemachine.StateView.RecipientState;
import java.util.ArrayList;
import java.util.List;

/** The model's trimming. It does not plan: it checks the real planner's commands against its own states, and follows them. */
final class ModelTrim {
    private final Model model;
    private long applied;

    ModelTrim(Model model) {
        this.model = model;
    }

    Outcome apply(Trim command) {
        if (command.getNumber() != applied + 1) {
            return new Outcome.Trimmed(false);
        }
        applied++;
        command.getConversationsList().forEach(this::apply);
        return new Outcome.Trimmed(true);
    }

    private void apply(ConversationTrim trim) {
        Model.Conversation conversation = model.conversation(trim.getConversation());
        Model.Group group = model.groups.get(trim.getConversation());
        for (PeerTrim peer : trim.getPeersList()) {
            peer.getTenuresList().forEach(tenure -> {
                assertThat(tenure.getUntilSequence()).isLessThan(conversation.oldest);
                if (group != null) {
                    group.former.remove(peer.getPeer(), tenure.getUntilSequence());
                }
            });
        }
        runsOf(trim).forEach(run -> run.messages.forEach(message -> message.trimmed = true));
        assertThat(conversation.messages.subList(0, (int) trim.getFloor().getFirstSequence() - 1))
                .as("messages below the floor")
                .allMatch(message -> message.trimmed);
        conversation.oldest = trim.getFloor().getFirstSequence();
    }

    /** Asserts that a new plan deletes nothing early. */
    void assertDue(Trim plan, long cutoffMs) {
        for (ConversationTrim trim : plan.getConversationsList()) {
            for (ModelMessage.Run run : runsOf(trim)) {
                assertThat(finalAtMs(run))
                        .as("final time of the planned run %s/%d", run.conversation, run.firstSequence)
                        .isLessThanOrEqualTo(cutoffMs);
            }
        }
    }

    /** Asserts that a full pass has left nothing that was due. */
    void assertNothingDue(long cutoffMs) {
        model.conversations.forEach((id, conversation) -> conversation.messages.stream()
                .filter(message -> !message.trimmed)
                .forEach(message -> assertThat(finalAtMs(message.run))
                        .as("final time of the kept message %s/%d", id, message.sequence)
                        .isGreaterThan(cutoffMs)));
    }

    private List<ModelMessage.Run> runsOf(ConversationTrim trim) {
        List<ModelMessage.Run> runs = new ArrayList<>();
        long sequence = 0;
        for (long difference : trim.getRunsList()) {
            sequence += difference;
            ModelMessage.Run run =
                    model.conversation(trim.getConversation()).messages.get((int) sequence - 1).run;
            assertThat(run.firstSequence).isEqualTo(sequence);
            runs.add(run);
        }
        return runs;
    }

    /** Returns when the last message of the run was delivered or ended, or {@link Long#MAX_VALUE} if one is pending. */
    static long finalAtMs(ModelMessage.Run run) {
        long finalAtMs = run.messages.get(0).sentAtMs;
        for (ModelMessage message : run.messages) {
            for (ModelMessage.Recipient recipient : message.recipients.values()) {
                finalAtMs = Math.max(
                        finalAtMs, recipient.state == RecipientState.SENT ? Long.MAX_VALUE : recipient.finalAtMs);
            }
        }
        return finalAtMs;
    }
}
