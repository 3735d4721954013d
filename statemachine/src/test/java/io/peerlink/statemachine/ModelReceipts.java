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
    void tell(RecipientState state, String peer, Collection<ModelMessage> messages) {
        Map<String, Deque<ReceiptView>> receipts = new TreeMap<>();
        for (ModelMessage message : messages) {
            Deque<ReceiptView> told = receipts.computeIfAbsent(message.sender, any -> new ArrayDeque<>());
            boolean goesOn = !told.isEmpty() && !hasEndedBetween(told.getLast(), message);
            long from = goesOn ? told.removeLast().fromSequence() : message.sequence;
            told.add(new ReceiptView(state, peer, message.conversation, from, message.sequence, model.clockMs));
        }
        receipts.forEach((sender, told) ->
                told.forEach(receipt -> model.peer(sender).inbox.add(new Model.Entry(null, receipt))));
    }

    /** Returns true if a message between the receipt and {@code next} has ended. For READ receipts, any sender's message counts. */
    private boolean hasEndedBetween(ReceiptView told, ModelMessage next) {
        return model
                .conversation(next.conversation)
                .messages
                .subList((int) told.upToSequence(), (int) next.sequence - 1)
                .stream()
                .filter(message -> told.state() == RecipientState.READ || message.sender.equals(next.sender))
                .map(message -> message.recipients.get(told.peer()))
                .anyMatch(recipient -> recipient != null && recipient.hasEnded());
    }
}
