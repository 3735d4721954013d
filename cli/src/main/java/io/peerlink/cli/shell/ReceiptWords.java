package io.peerlink.cli.shell;

import io.peerlink.cli.output.OutputEvent.StateChanged;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.client.MessageId;
import io.peerlink.client.Receipt;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts a receipt to output events: one per message in JSON, and one per range in text where possible. */
final class ReceiptWords {
    private ReceiptWords() {}

    /**
     * Returns the events to print for a receipt.
     *
     * @param spanned this peer's messages in the receipt's range, ascending
     * @param concerned the subset to which the receipt applies
     * @param lastSent this shell's newest message, whose id is omitted in text output
     */
    static List<StateChanged> of(
            Receipt receipt,
            List<MessageId> spanned,
            List<MessageId> concerned,
            @Nullable MessageId lastSent,
            OutputFormat format) {
        boolean reached = receipt.kind() == Receipt.Kind.DELIVERED || receipt.kind() == Receipt.Kind.READ;
        if (format != OutputFormat.JSON && reached && concerned.size() > 1 && concerned.size() == spanned.size()) {
            MessageId last = concerned.getLast();
            return List.of(change(receipt, last, " up to " + name(receipt, last)));
        }
        return concerned.stream()
                .map(id -> change(receipt, id, id.equals(lastSent) ? "" : " (" + name(receipt, id) + ")"))
                .toList();
    }

    private static StateChanged change(Receipt receipt, MessageId id, String which) {
        return new StateChanged(
                id, receipt.kind(), receipt.peer(), receipt.at(), which, receipt.failure(), receipt.job());
    }

    /** Formats a message id for display. A direct conversation is named after the other peer. */
    private static String name(Receipt receipt, MessageId id) {
        return id.conversation().indexOf('~') < 0 ? id.toString() : receipt.peer() + "/" + id.sequence();
    }
}
