package io.peerlink.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.Theme;
import io.peerlink.client.MessageId;
import io.peerlink.client.Receipt;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;

final class ReceiptWordsTest {
    private static final MessageId LAST_SENT = new MessageId("alice~bob", 17);

    @Test
    void omitsTheIdOfTheLastSentMessage() {
        assertThat(lines(Receipt.Kind.DELIVERED, "alice~bob", OutputFormat.PLAIN, 17))
                .containsExactly("Delivered to bob");
        assertThat(lines(Receipt.Kind.DELIVERED, "alice~bob", OutputFormat.PLAIN, 16))
                .containsExactly("Delivered to bob (bob/16)");
        assertThat(lines(Receipt.Kind.READ, "team", OutputFormat.PLAIN, 5)).containsExactly("Read by bob (team/5)");
    }

    @Test
    void rangeIsOneLineInTextAndOnePerMessageInJson() {
        assertThat(lines(Receipt.Kind.READ, "alice~bob", OutputFormat.PLAIN, 13, 15, 17))
                .containsExactly("Read by bob up to bob/17");
        assertThat(lines(Receipt.Kind.READ, "alice~bob", OutputFormat.JSON, 13, 15, 17))
                .hasSize(3);
    }

    @Test
    void rangeExcludesUndeliveredMessages() {
        assertThat(lines(Receipt.Kind.EXPIRED, "alice~bob", OutputFormat.PLAIN, 13, 15))
                .containsExactly("Not delivered, expired: bob (bob/13)", "Not delivered, expired: bob (bob/15)");
        List<MessageId> spanned = ids("alice~bob", 13, 14, 15);
        assertThat(lines(Receipt.Kind.DELIVERED, spanned, ids("alice~bob", 13, 15), OutputFormat.PLAIN))
                .containsExactly("Delivered to bob (bob/13)", "Delivered to bob (bob/15)");
    }

    private static List<String> lines(Receipt.Kind kind, String conversation, OutputFormat format, long... sequences) {
        List<MessageId> ids = ids(conversation, sequences);
        return lines(kind, ids, ids, format);
    }

    private static List<String> lines(
            Receipt.Kind kind, List<MessageId> spanned, List<MessageId> concerned, OutputFormat format) {
        List<String> lines = new ArrayList<>();
        Printer printer = new Printer(format, true, new Theme(Ansi.OFF), lines::add);
        MessageId first = spanned.get(0);
        long last = spanned.get(spanned.size() - 1).sequence();
        Receipt receipt = new Receipt(
                kind, "bob", first.conversation(), first.sequence(), last, Instant.EPOCH, Optional.empty(), false);
        ReceiptWords.of(receipt, spanned, concerned, LAST_SENT, format).forEach(printer::print);
        return lines;
    }

    private static List<MessageId> ids(String conversation, long... sequences) {
        return LongStream.of(sequences)
                .mapToObj(sequence -> new MessageId(conversation, sequence))
                .toList();
    }
}
