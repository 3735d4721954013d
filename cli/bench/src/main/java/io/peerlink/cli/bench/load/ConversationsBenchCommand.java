package io.peerlink.cli.bench.load;

import io.peerlink.client.Chat;
import io.peerlink.client.Conversation;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.Page;
import io.peerlink.client.PeerLinkClient;
import java.time.Duration;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code peerlink bench conversations}. */
@Command(
        name = "conversations",
        header = "Measure the latency of one page of the conversation list.",
        description = {
            "Starts a temporary three-router cluster unless --servers is given. Each of --count peers sends one",
            "message to a reader. The reader then requests the first page and a page from the middle in turn."
        })
public final class ConversationsBenchCommand extends MeasurementCommand {
    @Option(names = "--count", paramLabel = "N", description = "number of conversations (default: 1000)")
    private int count = 1_000;

    @Option(names = "--page-size", paramLabel = "N", description = "conversations per page (default: 20)")
    private int pageSize = 20;

    @Override
    void validate() {
        requireRange("--page-size", pageSize, 1, 1_000);
        requireRange("--count", count, 2L * pageSize, 1_000_000);
    }

    @Override
    Measurement measure(BenchPeers peers, Consumer<String> progress) {
        try (PeerLinkClient reader = peers.connect("reader")) {
            progress.accept("creating " + count + " conversations");
            peers.connectEach(count, sender -> {
                try (sender) {
                    sender.send(OutgoingMessage.text(reader.name(), "hello from " + sender.name()));
                }
            });
            Chat chat = reader.chat();
            String middle = "";
            String cursor = "";
            long listed = 0;
            do {
                Page<Conversation> page = chat.conversations(cursor, pageSize).join();
                listed += page.items().size();
                cursor = page.cursor();
                if (listed <= count / 2) {
                    middle = cursor;
                }
            } while (!cursor.isEmpty());

            progress.accept("requesting pages");
            LoadMeter first = new LoadMeter();
            LoadMeter later = new LoadMeter();
            long errors = request(chat, middle, warmUp, first, later);
            first.open();
            later.open();
            errors += request(chat, middle, duration, first, later);
            first.close();
            later.close();
            return new Measurement("conversations", listed == count && errors == 0)
                    .timing("first page", "", first)
                    .timing("middle page", "middle_", later)
                    .count("conversations", count)
                    .count("listed", listed)
                    .count("page_size", pageSize)
                    .count("errors", errors);
        }
    }

    /** Returns the number of pages that were not full. */
    private long request(Chat chat, String middle, Duration time, LoadMeter first, LoadMeter later) {
        long errors = 0;
        long end = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - end < 0) {
            errors += isFull(chat, "", first) ? 0 : 1;
            errors += isFull(chat, middle, later) ? 0 : 1;
        }
        return errors;
    }

    private boolean isFull(Chat chat, String cursor, LoadMeter meter) {
        long start = System.nanoTime();
        int size = chat.conversations(cursor, pageSize).join().items().size();
        meter.add(start);
        return size == pageSize;
    }
}
