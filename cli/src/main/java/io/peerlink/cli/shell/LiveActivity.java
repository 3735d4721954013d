package io.peerlink.cli.shell;

import io.peerlink.cli.output.OutputEvent;
import io.peerlink.client.ChatListener;
import io.peerlink.client.HistoryMessage;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Shows who is typing, and what this peer sends from its other devices. The client calls it on one thread at a time. */
final class LiveActivity implements ChatListener {
    /** A peer that keeps typing repeats its signal, which is shown again only after this pause. */
    private static final Duration TYPING_PAUSE = Duration.ofSeconds(10);

    private static final int TYPISTS_MAX = 1_000;

    private final String ownName;
    private final Consumer<String> lines;
    private final Map<String, Long> lastSignalNanos = new LinkedHashMap<>();

    /** {@code lines} must neutralise what it prints. */
    LiveActivity(String ownName, Consumer<String> lines) {
        this.ownName = ownName;
        this.lines = lines;
    }

    @Override
    public void onTyping(String conversation, String peer, boolean typing) {
        String line = peer + " is typing" + (conversation.contains("~") ? "" : " in " + conversation);
        Long previous = lastSignalNanos.remove(line);
        if (!typing) {
            return;
        }
        long now = System.nanoTime();
        lastSignalNanos.put(line, now);
        if (lastSignalNanos.size() > TYPISTS_MAX) {
            lastSignalNanos.remove(lastSignalNanos.keySet().iterator().next());
        }
        if (previous == null || now - previous > TYPING_PAUSE.toNanos()) {
            lines.accept(line);
        }
    }

    @Override
    public void onSent(HistoryMessage message) {
        String to = Arrays.stream(message.id().conversation().split("~", -1))
                .filter(name -> !name.equals(ownName))
                .findFirst()
                .orElse(ownName);
        String text = message.encryption().isReadable()
                ? OutputEvent.Received.of(message).body().text()
                : "[sealed, not opened]";
        lines.accept("Sent to " + to + " from another device : " + text);
    }
}
