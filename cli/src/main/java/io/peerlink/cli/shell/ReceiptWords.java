package io.peerlink.cli.shell;

import io.peerlink.cli.output.OutputEvent.StateChanged;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.client.MessageId;
import io.peerlink.client.Receipt;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How a receipt is told: to programs message by message, to people at once for a whole range. */
final class ReceiptWords {
    private ReceiptWords() {}

    /**
     * What is printed of a receipt.
     *
     * @param spanned our messages in its range, ascending
     * @param concerned those of them that it is about
     * @param lastSent the newest message of this shell, which goes without saying
     */
    static List<StateChanged> of(
            Receipt receipt,
            List<MessageId> spanned,
            List<MessageId> concerned,
            @Nullable MessageId lastSent,
            OutputFormat format) {
        boolean reached = receipt.kind() == Receipt.Kind.DELIVERED || receipt.kind() == Receipt.Kind.READ;
        if (format != OutputFormat.JSON && reached && concerned.size() > 1 && concerned.size() == spanned.size()) {
            MessageId last = concerned.get(concerned.size() - 1);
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

    /** As people call it: what is between two peers goes by the other one's name. */
    private static String name(Receipt receipt, MessageId id) {
        return id.conversation().indexOf('~') < 0 ? id.toString() : receipt.peer() + "/" + id.sequence();
    }
}
