package io.peerlink.statemachine;

import io.peerlink.statemachine.StateView.ReceiptView;
import io.peerlink.statemachine.StateView.RecipientState;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;

/** Generates the model's receipts. */
final class ModelReceipts {
    private final Model model;

    ModelReceipts(Model model) {
        this.model = model;
    }

    /** Appends one receipt per sender for the listed messages. A message that has ended in between splits the receipt. */
    void append(RecipientState state, String peer, Collection<ModelMessage> messages) {
        Map<String, Deque<ReceiptView>> receipts = new TreeMap<>();
        for (ModelMessage message : messages) {
            Deque<ReceiptView> previous = receipts.computeIfAbsent(message.sender, any -> new ArrayDeque<>());
            boolean extendsPrevious = !previous.isEmpty() && !hasEndedBetween(previous.getLast(), message);
            long from = extendsPrevious ? previous.removeLast().fromSequence() : message.sequence;
            previous.add(new ReceiptView(state, peer, message.conversation, from, message.sequence, model.clockMs));
        }
        receipts.forEach((sender, previous) ->
                previous.forEach(receipt -> model.peer(sender).inbox.add(new Model.Entry(null, receipt))));
    }

    /** Returns true if a message between the receipt and {@code next} has ended. For READ receipts, any sender's message counts. */
    private boolean hasEndedBetween(ReceiptView previous, ModelMessage next) {
        return model
                .conversation(next.conversation)
                .messages
                .subList((int) previous.upToSequence(), (int) next.sequence - 1)
                .stream()
                .filter(message -> previous.state() == RecipientState.READ || message.sender.equals(next.sender))
                .map(message -> message.recipients.get(previous.peer()))
                .anyMatch(recipient -> recipient != null && recipient.hasEnded());
    }
}
